/*
 * The ground truth of a simulated organization: what git says, what runs, and
 * whether it works. Versions are numbers, and times are epoch milliseconds.
 */

export const SECOND = 1_000;
export const GRACE_PERIOD = 60 * SECOND;
export const PROGRESS_DEADLINE = 120 * SECOND;
export const POLL_INTERVAL = 25 * SECOND;
export const MAX_REPORT_DELAY = 8 * SECOND;
/** A failure that lasts this long in a quiet stage must have been answered. */
export const RESPONSE_TIME = GRACE_PERIOD + 3 * POLL_INTERVAL;

/** How a version fails in a stage. */
export type Defect =
  | 'failsBeforePush'
  | 'failsAfterPush'
  | 'failsToSync'
  | 'failsVerification'
  | 'unhealthy'
  | 'hangsAfterPush'
  | 'hangsInVerification';

/** How health reaches the engine. `labeled` is pushed with `freight`. */
export type Monitoring = 'pushed' | 'labeled' | 'polled';

export interface Setup {
  targets: 1 | 2;
  requiredTargets: 'any' | 'all';
  monitoring: Monitoring;
  /** Stages that a policy promotes to. */
  automatic: string[];
  /** The grace period that the engine gets. Defaults to `GRACE_PERIOD`. */
  gracePeriod?: number;
}

export interface Commit {
  hash: string;
  version: number;
  at: number;
}

/** A result of the health monitor, with the version that really ran. */
export interface Sample {
  at: number;
  status: 'True' | 'False' | 'Unknown';
  version: number;
}

export class Target {
  running?: Commit;
  /** The last commit that the controller tried to apply. */
  attempted?: Commit;
  /** The version of the last successful deployment that the engine received. */
  reported?: number;
  /** When the engine received that `attempted` failed to sync. */
  syncFailedAt?: number;
  /** The controller cannot reach git, or leaves a manual change alone. */
  pausedUntil = 0;
  /** When the last report arrives. Reports arrive in order. */
  reportsUntil = 0;
  unknownUntil = 0;
  /** An outage of one version, or of all if it names none. */
  outage?: { until: number; version?: number };
  readonly samples: Sample[] = [];

  constructor(public name: string) {}

  /** Whether the version was unhealthy that long, and has not recovered since. */
  wasUnhealthyFor(version: number, duration: number, now: number): boolean {
    let since: number | undefined;
    let hasLasted = false;
    for (const sample of this.samples) {
      hasLasted ||= since !== undefined && sample.at - since >= duration;
      const isAbout = sample.version === version;
      const isBad = isAbout && sample.status === 'False';
      since = isBad ? since ?? sample.at : undefined;
      hasLasted &&= isBad || !isAbout;
    }
    return hasLasted || (since !== undefined && now - since >= duration);
  }

  /** Since when all samples say that this version is unhealthy. */
  unhealthySince(version: number): number | undefined {
    let since: number | undefined;
    for (const sample of this.samples) {
      const isBad = sample.status === 'False' && sample.version === version;
      since = isBad ? since ?? sample.at : undefined;
    }
    return since;
  }
}

export class Site {
  /** The history of the stage's branch. The last commit is the desired state. */
  readonly commits: Commit[] = [];
  readonly targets: Target[];
  /** The version of the last promotion that succeeded. */
  released?: number;
  readonly defects = new Map<number, Defect>();
  /** When a step or task failed after the version had been pushed. */
  readonly failedAt = new Map<number, number>();
  readonly verified = new Set<number>();
  readonly rejected = new Set<number>();
  /** When a notification last said that a target is down. */
  outageNotifiedAt?: number;

  constructor(readonly name: string, private readonly setup: Setup) {
    this.targets = ['eu', 'us']
      .slice(0, setup.targets)
      .map(target => new Target(target));
  }

  get desired(): Commit | undefined {
    return this.commits.at(-1);
  }

  get requiredTargets(): number {
    return this.setup.requiredTargets === 'all' ? this.targets.length : 1;
  }

  /** Returns undefined while nothing runs. */
  sample(target: Target, at: number): Sample | undefined {
    const { running, outage, unknownUntil } = target;
    if (!running) {
      return undefined;
    }
    const { version } = running;
    const isDown =
      this.defects.get(version) === 'unhealthy' ||
      (outage && at < outage.until && (outage.version ?? version) === version);
    const status = isDown ? 'False' : 'True';
    return { at, version, status: at < unknownUntil ? 'Unknown' : status };
  }
}
