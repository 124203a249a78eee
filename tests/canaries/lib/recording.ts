import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Component, Moment } from './World';

/** The responses of Argo CD's API at one moment. */
export interface Recorded {
  moment: Moment;
  at: number;
  application: Manifest;
  /** The Rollouts and their ReplicaSets. */
  resources: Manifest[];
}

export interface Manifest {
  kind?: string;
  metadata: { name: string };
}

const NAME = '@NAME';
const REPOSITORY = '@REPOSITORY';

const fileOf = ({ recording }: Component) =>
  join(__dirname, '../recordings', `${recording}.jsonl`);

export function clearRecording(component: Component): void {
  rmSync(fileOf(component), { force: true });
}

export function appendRecording(component: Component, recorded: Recorded) {
  const text = JSON.stringify(recorded, (key, value) =>
    /^(managedFields|resourceVersion|uid|kubectl\.kubernetes\.io\/.*)$/.test(
      key,
    )
      ? undefined
      : value,
  )
    .replaceAll(component.remote.url, REPOSITORY)
    .replaceAll(component.name, NAME);
  appendFileSync(fileOf(component), `${text}\n`);
}

/** Plays the moments of a recording, with today's times and the component's commits. */
export class Player {
  readonly #lines: string[];
  /** A time or commit keeps its replacement in later moments. */
  readonly #replacements = new Map<string, string>();

  constructor(private readonly component: Component) {
    this.#lines = readFileSync(fileOf(component), 'utf8').trim().split('\n');
  }

  /** @param head - replaces the commit that the moment is the first to have */
  next(head: string): Recorded {
    const line = this.#lines.shift();
    if (!line) {
      throw new Error('The recording has ended. Record it again.');
    }
    const offset = Date.now() - (JSON.parse(line) as Recorded).at;
    const shift = (time: string) =>
      new Date(Date.parse(time) + offset).toISOString().replace(/\.\d+/, '');
    const text = line
      .replaceAll(REPOSITORY, this.component.remote.url)
      .replaceAll(NAME, this.component.name)
      .replace(/\b[0-9a-f]{40}\b/g, it => this.#replace(it, head))
      .replace(/\d{4}-\d\d-\d\dT[\d:]{8}Z/g, it =>
        this.#replace(it, shift(it)),
      );
    return JSON.parse(text);
  }

  #replace(recorded: string, replacement: string): string {
    const value = this.#replacements.get(recorded) ?? replacement;
    this.#replacements.set(recorded, value);
    return value;
  }
}
