import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { MINUTE } from '../Backend';
import { isCommitted } from '../causes';
import { Sync } from '../controller';
import { listCommits, predictHash } from '../git';
import { World } from '../World';

export const DAY_MS = 24 * 60 * MINUTE;

/** Pods are not ready in every rollout. */
const NOT_READY_MS = 5 * MINUTE;

/** A version that a promotion has pushed to a stage. */
export interface Stay {
  version: string;
  promotion: Promotion;
  landedAt: number;
  /** The commit of each promotion. There are several if it was promoted again. */
  commits: string[];
  /** The last time at which its release was in progress. */
  releasedAt: number;
  /** When the present failure began, unless all its causes are older than the stay. */
  failedAt?: number;
  /** Whether the controller has started to retry its failed deployment. */
  isRetried?: boolean;
  /** Whether the stage had been healthy for a while before. */
  hadHealthyStart: boolean;
  /** Whether a failure began with it, or with an unverified version before it. */
  isSuspected?: boolean;
  /** The causes that were active when the next version landed. */
  leftWith?: string[];
}

/** The true history of one stage, derived without the product's rules. */
export class History {
  readonly stays: Stay[] = [];
  /** When each active cause began to show. */
  #active = new Map<string, number>();
  #lastFailureAt = 0;

  constructor(readonly world: World) {}

  get present(): Stay {
    return this.stays.at(-1)!;
  }

  /** The causes that make the stage fail now. */
  get failures(): string[] {
    const { now } = this.world.backend;
    return [...this.#active]
      .filter(
        ([cause, at]) =>
          !cause.startsWith('neverReady') || now - at >= NOT_READY_MS,
      )
      .map(([cause]) => cause);
  }

  /** The last stay of a version before the present one. */
  findEarlier(version: string): Stay | undefined {
    return this.stays.findLast(it => it.version === version && it.leftWith);
  }

  isVerified(version: string): boolean {
    const { backend, truth, stage } = this.world;
    return backend.snapshot.freight.some(
      ({ id, status }) =>
        id === truth.versions[version] && stage in status.verifiedIn,
    );
  }

  /** Lists the syncs that followed the one which deployed a commit. */
  listSyncsAfter(commit: string): Sync[] {
    const { commits, syncs } = this.world.truth;
    return syncs.filter(
      ({ from }) =>
        from &&
        listCommits(commits, { to: from }).some(it => it.hash === commit),
    );
  }

  /** Of those syncs, lists the ones in which a commit by others changed resources. */
  listChangesAfter(commit: string): Sync[] {
    const { commits, work } = this.world.truth;
    return this.listSyncsAfter(commit).filter(({ from, to }) =>
      listCommits(commits, { after: from, to }).some(
        ({ changesResources, writer = '' }) =>
          changesResources && !(writer in work),
      ),
    );
  }

  /** Lists the versions that landed on a healthy stage after `target`, and left it failing. */
  listFailedAfter(target: string): string[] {
    const { stays } = this;
    const start = stays.findLastIndex(
      it => it.version === target && it.leftWith,
    );
    return stays
      .filter(
        ({ leftWith }, n) =>
          n > start && leftWith?.length && !stays[n - 1]?.leftWith?.length,
      )
      .map(it => it.version);
  }

  land(promotion: Promotion) {
    this.observe();
    const { now } = this.world.backend;
    const version = this.world.versionOf(promotion);
    const before = this.stays.at(-1);
    const commit = predictHash(this.world.stage, this.world.truth.commits);
    if (before?.version === version) {
      before.commits.push(commit);
      before.releasedAt = now;
      return;
    }
    Object.assign(before ?? {}, { leftWith: this.failures });
    this.stays.push({
      version,
      promotion,
      landedAt: now,
      commits: [commit],
      releasedAt: now,
      hadHealthyStart: now - this.#lastFailureAt > 2 * MINUTE,
      isSuspected:
        this.#active.size > 0 &&
        before?.isSuspected &&
        !this.isVerified(before.version),
    });
  }

  /** Notes the causes that have begun or ended. */
  observe() {
    const { truth, backend, symptoms, stage } = this.world;
    const { defects } = truth.causes;
    const defect = defects[truth.running ?? ''];
    const causes = symptoms.map(it =>
      it === defect?.symptom ? `${it} since ${defect.since}` : it,
    );
    const stay = this.stays.at(-1);
    if (stay) {
      const begun = causes.filter(it => !this.#active.has(it));
      const isAfterChange = (cause: string) =>
        isCommitted(cause) &&
        this.listChangesAfter(stay.commits.at(-1)!).length > 0;
      const attempt =
        truth.attempt?.version === stay.version ? truth.attempt : undefined;
      const isRetrying = truth.retry && attempt !== undefined;
      stay.isSuspected ||=
        Boolean(isRetrying) ||
        attempt?.phase === 'Failed' ||
        (backend.now - stay.releasedAt < DAY_MS &&
          begun.some(it => !isAfterChange(it)));
      stay.isRetried ||= isRetrying && truth.attempt?.phase === 'Running';
      if (begun.length > 0) {
        stay.failedAt ??= backend.now;
      } else if (causes.length === 0) {
        stay.failedAt = undefined;
      }
      const { runs } = backend.snapshot;
      if (
        runs.some(it => it.stage === stage && it.state === 'Progressing') ||
        this.world.promotions('Running').some(it => it.id === stay.promotion.id)
      ) {
        stay.releasedAt = backend.now;
      }
    }
    this.#active = new Map(
      causes.map(it => [it, this.#active.get(it) ?? backend.now]),
    );
    this.#lastFailureAt = causes.length > 0 ? backend.now : this.#lastFailureAt;
  }
}
