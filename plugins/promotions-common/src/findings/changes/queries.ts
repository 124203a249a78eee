import {
  APPLIED,
  Failure,
  findAlertDelay,
  isApplyFailure,
} from '../../execution/releases';
import { toMillis } from '../../lib/time/instant';
import { AppliedChange } from '../../model';
import { StageFacts } from '../stageFacts';
import { listHistories, usesGit } from './arrivals';

/** How long after an error git is read again. */
export const REREAD_MS = 60_000;

/** One change whose commits and writers the backend must read. */
export interface ChangeQuery extends AppliedChange {
  key: string;
  target?: string;
  /** When the change before it was applied. */
  after?: string;
  /** Requests the commits since the last release that git has, applied or not. */
  isPending?: boolean;
  /** The promotion that does not count as that release, because it has failed too. */
  failed?: string;
  /** Requests the workloads that use none of these images, instead of commits. */
  images?: string[];
}

/**
 * Whether the failures justify reading git for their cause. Pods are briefly not ready
 * during every rollout, so that state counts only after the alert delay.
 */
export function needsInvestigation(
  facts: StageFacts,
  failures: Failure[],
  now: Date,
): boolean {
  return failures.some(
    ({ state, since }) =>
      state !== 'notReady' ||
      toMillis(since) + findAlertDelay(facts) <= now.getTime(),
  );
}

/** Lists the changes whose details the backend must read for the stage's `ChangeReading`. */
export function listChangeQueries(
  facts: StageFacts,
  failures: Failure[],
): ChangeQuery[] {
  const applied = listHistories(facts).flatMap(({ target, arrivals }) =>
    arrivals
      .map((it, n) => ({ ...it, target, after: arrivals[n - 1]?.at }))
      .filter(it => usesGit(facts) || it.promotionId),
  );
  const key = findPendingKey(facts, failures);
  const failed = failures.find(followsApplyFailure)?.release.promotion?.id;
  return [
    ...applied,
    ...(key ? [{ key, from: [], to: [], isPending: true, failed }] : []),
    ...failures.flatMap(it => listWorkloadQueries(facts, it)),
  ];
}

/**
 * Lists the queries that find out from git whether a failing workload uses the
 * release's images. Flux names a workload that fails, but not its images.
 */
export function listWorkloadQueries(
  facts: StageFacts,
  { release, checks }: Failure,
): ChangeQuery[] {
  const { freight } = release.subject;
  const artifacts = facts.freight
    .filter(({ id }) => freight.includes(id))
    .flatMap(it => it.artifacts);
  const images = artifacts.flatMap(it =>
    it.kind === 'image' ? it.repository : [],
  );
  // A chart or a commit can change any workload.
  const isOnlyImages = images.length > 0 && images.length === artifacts.length;
  return checks
    .filter(
      it => it.resource && it.unhealthySince && isOnlyImages && usesGit(facts),
    )
    .map(({ target }) => {
      const key = JSON.stringify([target, freight]);
      return { key, target, from: [], to: [], images };
    });
}

/** The key of the commits that the deployment tool cannot apply, if there are any. */
export function findPendingKey(facts: StageFacts, failures: Failure[]) {
  const blocked = failures.find(
    it => isApplyFailure(it) || followsApplyFailure(it),
  );
  return blocked && usesGit(facts)
    ? JSON.stringify([blocked.message, facts.desired.map(it => it.commit)])
    : undefined;
}

/** Whether a release has failed to deploy after git could not be applied before it. */
function followsApplyFailure({ release, triggers }: Failure): boolean {
  return (
    triggers.includes('deployment') &&
    release.landing!.failing.some(({ type }) => type === APPLIED)
  );
}
