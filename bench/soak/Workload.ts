import { commitIn, git, untilPushed } from '@promotions/testkit/git';
import {
  checkOutcome,
  EFFECTS,
  finishJourney,
  Journey,
  Report,
  reportDeployment,
  startJourney,
  TestCluster,
  until,
  waitForPromotion,
} from '@promotions/tests/faults';
import { randomUUID } from 'node:crypto';

/** Several polls of the repository, and the takeover from a killed replica. */
const DETECTION_TIMEOUT_MS = 300_000;

/** Releases, reports and edits by hand, each in a pipeline that is otherwise idle. */
export class Workload {
  readonly #idle: string[];
  readonly #running = new Set<Promise<void>>();
  readonly #journeys: Journey[] = [];
  readonly #edits: string[] = [];
  readonly #problems: string[] = [];
  /** The latest release of each pipeline. */
  readonly #latest = new Map<string, Journey>();

  constructor(
    private readonly cluster: TestCluster,
    private readonly report: Report,
  ) {
    this.#idle = [...cluster.pipelines];
  }

  get releases(): number {
    return this.#journeys.length;
  }

  get edits(): number {
    return this.#edits.length;
  }

  startRelease() {
    this.#start(this.#idle[0], async pipeline => {
      const journey = await startJourney(this.cluster, pipeline);
      await waitForPromotion(this.cluster, journey, 'dev');
      journey.revision = await this.#head();
      await finishJourney(this.cluster, journey);
      this.#journeys.push(journey);
      this.#latest.set(pipeline, journey);
      return checkOutcome(this.cluster, this.report, journey);
    });
  }

  /** Reports the head for a target that it does not change, as a controller does after each push. */
  startReport() {
    const released = this.#idle.find(pipeline => this.#latest.has(pipeline));
    this.#start(released, async pipeline => {
      await reportDeployment(this.cluster, {
        ...this.#latest.get(pipeline)!,
        event: randomUUID(),
        revision: await this.#head(),
      });
      return [];
    });
  }

  /** Replaces a promoted version in git, and waits until that is recorded. */
  startEdit() {
    const released = this.#idle.find(pipeline => this.#latest.has(pipeline));
    this.#start(released, async pipeline => {
      const { pipelineId, version } = this.#latest.get(pipeline)!;
      this.#latest.delete(pipeline);
      const commit = await untilPushed(() =>
        commitIn(this.cluster.repository, {
          base: 'main',
          branch: 'main',
          files: { [`${pipeline}.yaml`]: `version: ${version}-by-hand\n` },
          message: `Edit ${pipeline} by hand`,
        }),
      );
      this.#edits.push(commit);
      await until(
        `the edit ${commit} to be recorded`,
        async () => (await this.#recordedEdits(pipelineId)).includes(commit),
        DETECTION_TIMEOUT_MS,
      );
      return [];
    });
  }

  /** Waits for the running work, and returns all problems. */
  async finish(): Promise<string[]> {
    await Promise.all(this.#running);
    return [
      ...this.#problems,
      ...(await this.#checkHistory()),
      ...this.#checkRequests(),
    ];
  }

  /** Requests that were sent again, because a replica was killed in their step. */
  repeated(): number {
    const { effects } = this.cluster.effects;
    return effects.length - new Set(effects.map(({ key }) => key)).size;
  }

  #start(
    pipeline: string | undefined,
    work: (pipeline: string) => Promise<string[]>,
  ) {
    if (!pipeline) {
      return;
    }
    this.#idle.splice(this.#idle.indexOf(pipeline), 1);
    const done = work(pipeline)
      .catch((error: Error) => [error.message])
      .then(problems => {
        for (const problem of problems) {
          console.log(`${new Date().toISOString()} ${pipeline}: ${problem}`);
          this.#problems.push(`${pipeline}: ${problem}`);
        }
        this.#idle.push(pipeline);
        this.#running.delete(done);
      });
    this.#running.add(done);
  }

  #head(): Promise<string> {
    return git(['rev-parse', 'main'], { cwd: this.cluster.repository }).then(
      it => it.trim(),
    );
  }

  async #recordedEdits(pipelineId?: string): Promise<string[]> {
    const data: string[] = await this.cluster
      .database('timeline')
      .where({ kind: 'stage.changedOutside' })
      .where(pipelineId ? { pipeline_id: pipelineId } : {})
      .pluck('data');
    return data.map(text => JSON.parse(text).commit);
  }

  /** The branch has each release and edit once, and only edits count as outside changes. */
  async #checkHistory(): Promise<string[]> {
    const commits = await this.cluster.gitLog('%H');
    const recorded = await this.#recordedEdits();
    const expected = 1 + this.releases + this.edits;
    return [
      ...(commits.length === expected
        ? []
        : [`the branch has ${commits.length} commits, expected ${expected}`]),
      ...this.#edits
        .filter(commit => !commits.includes(commit))
        .map(commit => `the edit ${commit} is no longer on the branch`),
      ...(recorded.length === this.edits
        ? []
        : [`${recorded.length} outside changes, expected ${this.edits}`]),
    ];
  }

  /** Each step of each release sent its request under exactly one idempotency key. */
  #checkRequests(): string[] {
    const keys = new Map<string, Set<string>>();
    for (const { version, name, key } of this.cluster.effects.effects) {
      const step = `${name} of ${version}`;
      keys.set(step, (keys.get(step) ?? new Set<string>()).add(key));
    }
    const names = Object.values(EFFECTS).flat();
    return this.#journeys
      .flatMap(({ version }) => names.map(name => `${name} of ${version}`))
      .filter(step => keys.get(step)?.size !== 1)
      .map(step => `${step} was sent with ${keys.get(step)?.size ?? 0} keys`);
  }
}
