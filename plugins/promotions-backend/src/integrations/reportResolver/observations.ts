import {
  allReports,
  commitOf,
  splitImage,
  PendingEvent,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { LatestReport } from '../../database/Store';

/** A target's deployment, as a poll or a watch returned it. */
type Observation = Pick<
  PendingEvent,
  'phase' | 'imageMatch' | 'expected' | 'applied' | 'diagnosis'
> & {
  revision?: string;
  unhealthySince?: string;
};

/**
 * Whether an observation must be reported. Polls and watches see a state again
 * and again, where a sender reports each change once.
 *
 * @param all - all that was seen on the target at the same time
 * @param wereReported - whether the caller has reported exactly these, if it knows
 */
export function isNews(
  seen: Observation,
  all: Observation[],
  stored: LatestReport | undefined,
  wereReported?: boolean,
): boolean {
  if (!stored) {
    return true;
  }
  // Argo CD forgets a failed smoke test after a selective sync, which has not rerun it.
  if (
    stored.phase === 'Failed' &&
    stored.diagnosis?.hooks === 'failed' &&
    seen.diagnosis?.hooks === 'skipped' &&
    seen.revision === stored.revision
  ) {
    return false;
  }
  // A target's state cannot store every revision that was reported together. If
  // the stored one matches any of them, treat all of them as unchanged.
  if (
    (wereReported ?? !stored.reports) &&
    all.some(it => it.phase === stored.phase && matches(it, stored))
  ) {
    return false;
  }
  // The same image is news if another version is expected now: the target has
  // kept its old image through one more release.
  const { expected = stored.expected } = seen;
  if (wereReported === false && expected !== stored.expected) {
    return true;
  }
  // The stored report of each origin is kept while the target runs an unknown revision. When the
  // target leaves that revision, the observation is news even though it matches those reports.
  const isCurrent =
    all.some(it => matches(it, stored)) ||
    stored.reports?.some(({ revision }) => revision === stored.revision);
  return !isCurrent || !allReports(stored).some(it => matches(seen, it));
}

/** See `PendingEvent.isManifestCommit`. */
export function isManifestCommit(revision = '', images: string[] = []) {
  const commit = commitOf(revision);
  return (
    commit !== undefined && !images.some(it => splitImage(it).tag === commit)
  );
}

/** Whether an observation adds nothing to a report. */
export function matches(seen: Observation, report: Observation): boolean {
  const { revision, phase, imageMatch } = report;
  // Images that have not been compared yet may confirm the version by now.
  const hasSameImages = seen.imageMatch
    ? seen.imageMatch === imageMatch
    : phase !== 'Succeeded' || imageMatch !== 'unconfirmed';
  const causeOf = ({ applied, unhealthySince, diagnosis }: Observation) =>
    [applied || unhealthySince, diagnosis?.notApplied, diagnosis?.restored]
      .map(Boolean)
      .join();
  const hasSameCause = phase !== 'Failed' || causeOf(seen) === causeOf(report);
  return (
    revision === seen.revision &&
    ((phase === seen.phase && hasSameImages && hasSameCause) ||
      // `Started` adds nothing to a success. After a failure, it is a new attempt.
      (seen.phase === 'Started' && phase !== 'Failed'))
  );
}
