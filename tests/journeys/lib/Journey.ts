import { setTimeout as sleep } from 'node:timers/promises';
import { check, ExpectedStage } from './check';
import { StageName, STAGES } from './manifests';
import { Notifications } from './Notifications';
import { FIRST_VERSION } from './Service';
import { Target } from './Target';
import { World, WorldOptions } from './World';

const STEP_TIMEOUT_MS = 240_000;
const MAX_PAUSE_MS = 2000;

export const JOURNEY_TIMEOUT_MS = 900_000;

/** The result of a step. A stage that is not listed must stay as it was. */
export interface Outcome extends Partial<Record<StageName, ExpectedStage>> {
  /** Patterns of `<role> <kind>: <text>`. Any other notification fails the step. */
  notified?: RegExp[];
}

export const verified = (runs: string) => ({ runs, label: 'Verified' });

/** The patterns of a notification to both members of the owning team. */
export const toTeam = (kind: string, text: RegExp) =>
  ['developer', 'owner'].map(
    role => new RegExp(`^${role} ${kind}: .*${text.source}`, 's'),
  );

/** The notifications of a pull request that waits for its merge. */
export const waitsForMerge = (version: string) =>
  toTeam('approval-wanted', new RegExp(`${version} enters prod.*and merge`));

/** A sequence of steps, each followed by the shared check. */
export class Journey<T extends Target = Target> {
  readonly #notifications: Notifications;
  readonly #expected: Record<StageName, ExpectedStage>;

  constructor(readonly world: World<T>) {
    const initial = { runs: FIRST_VERSION, label: 'Not promoted' };
    this.#expected = { dev: initial, staging: initial, prod: initial };
    this.#notifications = new Notifications(world.backend.baseUrl);
  }

  /** Runs the action, and waits until the backend is idle and the check passes. */
  async step(
    title: string,
    action: () => unknown,
    outcome: Outcome = {},
  ): Promise<void> {
    const { world } = this;
    const { notified = [], ...stages } = outcome;
    const expected = Object.assign(this.#expected, stages);
    const earlierPulls = world.git.github.repo.pulls.length;
    const received: string[] = [];
    await action();
    await world.pollGit();
    const start = Date.now();
    for (;;) {
      const elapsedMs = Date.now() - start;
      const isLastTry = elapsedMs > STEP_TIMEOUT_MS;
      if ((await this.#hasSettled()) || isLastTry) {
        received.push(...(await this.#notifications.takeNew()));
        const problems = await check(world, {
          expected,
          notified,
          received,
          earlierPulls,
        });
        if (problems.length === 0) {
          return;
        }
        if (isLastTry) {
          throw new Error(
            [`After "${title}":`, ...problems, await this.#describe()].join(
              '\n',
            ),
          );
        }
        await world.pollGit();
      }
      await sleep(Math.min(MAX_PAUSE_MS, 250 + elapsedMs / 10));
    }
  }

  /** Publishes a version, which the policy promotes to dev and staging. */
  publish(version: string, subjects?: string[]): Promise<void> {
    return this.step(
      `CI publishes ${version}`,
      () => this.world.publish(version, subjects),
      {
        dev: verified(version),
        staging: verified(version),
      },
    );
  }

  /** Requests and approves a promotion to prod, which opens its pull request. */
  async propose(version: string): Promise<void> {
    const { world } = this;
    await this.step(
      `The developer requests ${version} for prod`,
      () => world.cli('promote', 'prod', version, '--request'),
      { notified: [new RegExp(`^approver approval-wanted: .*${version}`)] },
    );
    const { label } = this.#expected.prod;
    const isAtRest = ['Verified', 'Not promoted'].includes(label);
    await this.step(`The approver approves ${version}`, () => world.approve(), {
      prod: {
        ...this.#expected.prod,
        // A problem of the stage stays first until the pull request is merged.
        label: isAtRest ? 'Waiting for merge' : label,
        says: undefined,
        wayBack: undefined,
      },
      notified: waitsForMerge(version),
    });
  }

  /** Promotes a version to prod through an approved pull request. */
  async release(version: string): Promise<void> {
    await this.propose(version);
    await this.step(
      `A reviewer merges ${version}`,
      () => this.world.git.merge(),
      {
        prod: verified(version),
        notified: [new RegExp(`^developer promotion-ended: .*${version}`)],
      },
    );
  }

  /** A cheap test of whether the whole check is worth running. */
  async #hasSettled(): Promise<boolean> {
    const { world } = this;
    await world.target.reconcile?.(world.backend);
    const status = await world.cli('status');
    const hasArrived = STAGES.every(stage => {
      const { runs, label, mayBeUnknown } = this.#expected[stage];
      const version = mayBeUnknown ? '.+' : runs;
      return new RegExp(`^${stage} +${version} +${label}`, 'm').test(status);
    });
    return hasArrived && world.isIdle();
  }

  async #describe(): Promise<string> {
    const { client, pipelineId } = this.world;
    const { items } = await client.listTimeline(pipelineId, { limit: 100 });
    return [
      await this.world.cli('status'),
      ...items.reverse().map(it => `${it.at} ${it.kind}: ${it.message}`),
    ].join('\n');
  }
}

/** Starts the systems of a journey, plays it, and stops them. */
export async function runJourney<T extends Target>(
  options: WorldOptions<T>,
  play: (journey: Journey<T>, world: World<T>) => Promise<void>,
): Promise<void> {
  const world = new World<T>();
  try {
    await world.start(options);
    await play(new Journey(world), world);
  } finally {
    await world.stop();
  }
}
