import { snapshotIndex } from './lookup/SnapshotIndex';
import { compareFreight, versionsIn } from '../versions';
import { setNameIn } from '../versions/name';
import { Freight, PipelineSnapshot, Promotion } from '../model';
import { rolledBackBy } from '../versions/rollbackPromotion';
import { compareInstants } from '../lib/time/instant';

/** Whether the steps of a promotion ended without success. */
export function isRetryable({ phase }: Pick<Promotion, 'phase'>): boolean {
  return phase === 'Failed' || phase === 'Errored' || phase === 'Aborted';
}

/**
 * Explains why a promotion cannot be retried, whatever the decision. A retry
 * repeats an old intent, so it must not undo what has happened since.
 */
export function whyNotRetryable(
  snapshot: PipelineSnapshot,
  failed: Promotion,
): string | undefined {
  if (!isRetryable(failed)) {
    return failed.phase === 'Succeeded'
      ? 'The steps of this promotion succeeded.'
      : 'This promotion has not ended.';
  }
  const index = snapshotIndex(snapshot);
  for (const member of failed.freight.flatMap(id => index.freight(id) ?? [])) {
    const newer = supersedingFreight(snapshot, failed, member);
    if (newer) {
      const [version] = versionsIn(snapshot, [newer.id, member.id]);
      return `Superseded by ${version} in ${failed.stage}.`;
    }
  }
  const isDone = failed.freight.every(id =>
    snapshot.current.some(
      ({ stage, freight, promotionId, since }) =>
        stage === failed.stage &&
        freight === id &&
        // Only another promotion counts. A version that became current through a deployment
        // event may just be the result of the failed promotion's push.
        promotionId !== undefined &&
        compareInstants(since, failed.createdAt) > 0,
    ),
  );
  return isDone
    ? `${setNameIn(snapshot, failed.freight)} has been promoted to ${
        failed.stage
      } since.`
    : undefined;
}

/**
 * Finds a newer version that the stage has or is receiving. A rollback is
 * superseded by any version that it was not meant to replace, and by one that
 * was promoted again.
 */
function supersedingFreight(
  snapshot: PipelineSnapshot,
  failed: Promotion,
  member: Freight,
): Freight | undefined {
  const { stage, createdAt, finishedAt = createdAt } = failed;
  const from = rolledBackBy(failed);
  const arrivals = [
    ...snapshot.current.filter(
      entry =>
        entry.stage === stage &&
        // A downgrade was meant to replace the newer version that the stage had when
        // it was requested. Only a version that arrived later supersedes it.
        (from.length > 0 || compareInstants(entry.since, createdAt) >= 0),
    ),
    ...snapshot.promotions
      .filter(other => other.stage === stage && other.phase === 'Running')
      .flatMap(other =>
        other.freight.map(freight => ({ freight, since: other.createdAt })),
      ),
  ];
  return arrivals.flatMap(({ freight, since }) => {
    const other = snapshotIndex(snapshot).freight(freight);
    if (other?.origin !== member.origin || other.id === member.id) {
      return [];
    }
    const isNewer = compareFreight(other, member) < 0;
    const isLater = compareInstants(since, finishedAt) > 0;
    const supersedes =
      from.length > 0
        ? isLater || (isNewer && !from.includes(other.id))
        : isNewer;
    return supersedes ? other : [];
  })[0];
}
