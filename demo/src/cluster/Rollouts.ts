import { randomUUID } from 'node:crypto';
import { parse } from 'yaml';
import { z } from 'zod';
import { DemoComponent, DemoTarget } from '../components';
import { ValuesFile } from './GitPoller';
import { ClusterEvent, ClusterState, TargetState } from './state';

const valuesSchema = z.object({
  replicas: z.number().int().min(1, 'replicas must be 1 or more').default(1),
  release: z.object({ commit: z.string(), version: z.string() }),
});

const REVISION = /^[0-9a-f]{40}$/;

export const FAILING_MESSAGE =
  'Deployments to this target are set to fail in the simulated cluster.';

/**
 * Simulates rollouts: the release in a values file is reported as running a few
 * seconds later.
 */
export class Rollouts {
  constructor(
    private readonly options: {
      state: ClusterState;
      /** URL of the cluster's status page. */
      pageUrl: string;
      now: () => Date;
      /** Duration of the next rollout in milliseconds. */
      duration: () => number;
    },
  ) {}

  /**
   * Starts a rollout for each values file that changed.
   *
   * @returns whether the state changed
   */
  applyValues(component: DemoComponent, files: ValuesFile[]): boolean {
    return component.targets
      .map(target => {
        const file = files.find(({ target: name }) => name === target.name);
        return file?.content !== undefined
          ? this.applyFile(component, target, file.content, file.commit)
          : false;
      })
      .includes(true);
  }

  /**
   * Completes the rollouts that are due.
   *
   * @returns whether there were any
   */
  completeDueRollouts(component: DemoComponent): boolean {
    const now = this.options.now();
    return component.targets
      .map(target => {
        const state = this.options.state.target(component.name, target);
        const { rollout } = state;
        if (!rollout || Date.parse(rollout.until) > now.getTime()) {
          return false;
        }
        state.rollout = undefined;
        if (rollout.problem) {
          state.failed = rollout.reported;
          this.report(component, target, rollout, 'Failed', rollout.problem);
        } else {
          state.running = {
            revision: rollout.revision,
            version: rollout.version,
            since: now.toISOString(),
          };
          state.broken ||= state.breaksOnRollout ?? false;
          state.breaksOnRollout = undefined;
          this.report(component, target, rollout, 'Succeeded');
        }
        return true;
      })
      .includes(true);
  }

  /** @param reported - the revision that its events name */
  start(
    component: DemoComponent,
    target: DemoTarget,
    desired: DesiredRelease,
    reported = '',
  ): void {
    const state = this.options.state.target(component.name, target);
    const until = new Date(
      this.options.now().getTime() + this.options.duration(),
    );
    state.failed = undefined;
    state.rollout = {
      ...desired,
      reported,
      problem: desired.problem ?? (state.failing ? FAILING_MESSAGE : undefined),
      until: until.toISOString(),
    };
    this.report(component, target, state.rollout, 'Started');
  }

  /** Repeats a failed rollout, as a user would in a deployment tool. */
  retry(component: DemoComponent, target: DemoTarget): void {
    const { seen = '', failed } = this.options.state.target(
      component.name,
      target,
    );
    const desired = readValues(seen);
    if (failed && desired) {
      this.start(component, target, desired, failed);
    }
  }

  private applyFile(
    component: DemoComponent,
    target: DemoTarget,
    content: string,
    commit: string,
  ): boolean {
    const state = this.options.state.target(component.name, target);
    if (state.seen === content) {
      return false;
    }
    const before = readValues(state.seen ?? '');
    state.seen = content;
    const desired = readValues(content);
    // Report a rollback after a failed rollout, even though the old version is
    // still running.
    const revisionChanged = before && before.revision !== desired?.revision;
    if (!desired || (!revisionChanged && isUpToDate(state, desired))) {
      return true;
    }
    this.start(component, target, desired, `main@sha1:${commit}`);
    return true;
  }

  private report(
    component: DemoComponent,
    target: DemoTarget,
    release: { reported: string; version: string },
    phase: ClusterEvent['body']['phase'],
    problem?: string,
  ): void {
    // Promotions reads the state of these targets from their Applications.
    if (component.isRecipe) {
      return;
    }
    const { reported, version } = release;
    const message = {
      Started: `The simulated cluster is deploying ${version} to ${target.name}.`,
      Succeeded: `${version} is running in ${target.name} of the simulated cluster.`,
      Failed: `The simulated cluster could not deploy ${version} to ${target.name}: ${problem}`,
    }[phase];
    this.options.state.addEvent({
      component: component.name,
      body: {
        id: randomUUID(),
        at: this.options.now().toISOString(),
        entityRef: component.entityRef,
        stage: target.stage,
        target: target.name,
        revision: reported,
        phase,
        url: `${this.options.pageUrl}/#${component.name}`,
        message,
      },
      attempts: 0,
      state: 'waiting',
    });
  }
}

interface DesiredRelease {
  revision: string;
  version: string;
  problem?: string;
}

/** Returns undefined if the file names no release to deploy. */
function readValues(content: string): DesiredRelease | undefined {
  let values: unknown;
  try {
    values = parse(content);
  } catch {
    return undefined;
  }
  const { data, error } = valuesSchema.safeParse(values);
  const release = valuesSchema.shape.release.safeParse(
    (values as { release?: unknown } | null)?.release,
  ).data;
  if (!release || !REVISION.test(release.commit)) {
    return undefined;
  }
  return {
    revision: release.commit,
    version: release.version || release.commit.slice(0, 8),
    problem: data ? undefined : error?.issues[0].message,
  };
}

function isUpToDate(
  { running, rollout }: TargetState,
  desired: DesiredRelease,
): boolean {
  const last = rollout ?? running;
  return last?.revision === desired.revision && !desired.problem;
}
