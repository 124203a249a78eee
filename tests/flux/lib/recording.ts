import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Manifest } from './Manifest';
import { applyPatch, createPatch } from '@promotions/testkit/kubernetes';

const FOLDER = join(__dirname, '../recordings');

/** The URL of the git repository in every recording. */
export const REPOSITORY = 'https://git.example.com/acme/gitops.git';

/** The body of a request from the notification controller. */
export interface FluxEvent {
  involvedObject: { kind: string; name: string };
  timestamp: string;
  reason: string;
  message: string;
  metadata?: Record<string, string>;
}

/** The cluster at one moment. */
export interface Frame {
  /** Flux's objects by `<kind>/<name>`. */
  objects: Record<string, Manifest>;
  /** The tag of prod's Deployment, and whether its rollout is complete. */
  workload?: { version: string; isReady: boolean };
}

/** One case of a scenario. All lists are oldest first. */
export interface Recording {
  /** Each commit, with the version that it gives prod. */
  commits: Array<{ hash: string; version: string }>;
  frames: Frame[];
  events: FluxEvent[];
}

/** Writes a line for each item. A frame is stored as a patch of the previous one. */
export function writeRecording(
  name: string,
  { commits, frames, events }: Recording,
): void {
  const lines = [
    ...commits.map(commit => ({ commit })),
    ...frames
      .map((frame, index) => ({ patch: createPatch(frames[index - 1], frame) }))
      .filter(({ patch }) => patch),
    ...events.map(event => ({ event })),
  ];
  writeFileSync(
    join(FOLDER, `${name}.jsonl`),
    lines.map(line => `${JSON.stringify(line)}\n`).join(''),
  );
}

export function readRecording(name: string): Recording {
  const recording: Recording = { commits: [], frames: [], events: [] };
  const text = readFileSync(join(FOLDER, `${name}.jsonl`), 'utf8');
  for (const line of text.trimEnd().split('\n')) {
    const { commit, patch, event } = JSON.parse(line);
    if (commit) {
      recording.commits.push(commit);
    } else if (event) {
      recording.events.push(event);
    } else {
      recording.frames.push(applyPatch(recording.frames.at(-1), patch));
    }
  }
  return recording;
}

export function listRecordings(): string[] {
  return readdirSync(FOLDER).map(file => basename(file, '.jsonl'));
}
