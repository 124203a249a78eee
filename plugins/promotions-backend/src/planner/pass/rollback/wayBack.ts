import {
  MAX_RELEASE_AGE_MS,
  listReleases,
  readStageRecords,
  own,
  instantName,
  personName,
  toMillis,
  isLiveRequest,
  NoWayBack,
  PipelineSnapshot,
  baselineIn,
  decideTogether,
  snapshotIndex,
  describeObjection,
  findEffect,
  ObjectionKind,
  objectionsTo,
  isByHand,
  displayVersion,
  versionsIn,
  describeForwardOnly,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  Decision,
  RollbackMark,
  Stage,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import { precedes } from './findWayBack';
import { suggestRollback } from './suggestRollback';
import { isWayBack } from './verifiedBefore';

const REMEDIES: Partial<Record<ObjectionKind, string>> = {
  rejected: 'withdraw the rejection',
  withdrawn:
    'restore it at its source. If the stage can still pull it, force a rollback to it',
};

type Options = Parameters<typeof suggestRollback>[0];

/** Returns the decision for a stage's Roll back, or why there is none. */
export function rollbackOffer(
  options: Options,
):
  | { rollback: Decision; noWayBack?: undefined }
  | { rollback?: undefined; noWayBack: NoWayBack } {
  const unfinished = repeatUnfinished(options);
  const rollback = unfinished ?? suggestRollback(options);
  const recent = !unfinished && describeRecentRollback(options, rollback);
  return rollback && !recent
    ? { rollback }
    : { noWayBack: recent || whyNoWayBack(options.snapshot, options.stage) };
}

/** A second responder joins a rollback that has not succeeded yet, or retries it. */
function repeatUnfinished({ snapshot, stage, now, actor }: Options) {
  const index = snapshotIndex(snapshot);
  const releases = listReleases(readStageRecords(snapshot, stage));
  const latest = releases.find(({ landing }) => landing);
  const { promotion } =
    releases.find(
      it =>
        it.isRollback &&
        !it.run &&
        (it.state === 'interrupted'
          ? it === latest
          : isLiveRequest(it.promotion!)),
    ) ?? {};
  const members = promotion?.freight.flatMap(id => index.freight(id) ?? []);
  return members?.every(it => isWayBack(snapshot, stage, it))
    ? decideTogether({ snapshot, stage, members, now, actor })
    : undefined;
}

/**
 * Explains why no further rollback is offered. For a day after a rollback, a user
 * must name a version to take the same origin further back.
 */
function describeRecentRollback(
  { snapshot, stage, now }: Options,
  further: Decision | undefined,
): NoWayBack | undefined {
  const index = snapshotIndex(snapshot);
  const next = further && index.freight(further.freight);
  const entries = snapshot.current.filter(it => it.stage === stage.name);
  const [recent] = entries
    .filter(
      it => !next || (it.origin === next.origin && it.freight !== next.id),
    )
    .flatMap(entry =>
      index.loaded(entry.origin).flatMap(from => {
        const mark = own(from.status.rolledBackFrom ?? {}, stage.name);
        const current = index.freight(entry.freight);
        const at = mark && current && findReturnTime(snapshot, entry, mark);
        return at &&
          (!isByHand(mark) || compareFreight(from, current) < 0) &&
          now.getTime() - toMillis(at) < MAX_RELEASE_AGE_MS
          ? { entry, from, mark, at }
          : [];
      }),
    );
  if (!recent) {
    return undefined;
  }
  const { entry, from, mark, at } = recent;
  const [bad, good] = versionsIn(snapshot, [from.id, entry.freight]);
  const who = { policy: 'a policy', cluster: 'hand' }[mark.kind as string];
  const example = next ? `, such as ${displayVersion(next)}` : '';
  return {
    message: `${
      stage.name
    } was rolled back from ${bad} to ${good} at ${instantName(at)}, by ${
      who ?? personName(mark.by)
    }. To go further back, name the version${example}.`,
    ...(next && { freight: next.id }),
    rollback: {
      ...(!isByHand(mark) && { promotionId: mark.promotionId }),
      by: mark.by,
      freight: entries
        .filter(it => it === entry || it.promotionId === entry.promotionId)
        .map(({ freight }) => freight),
    },
  };
}

/** Returns when the rollback of a mark brought or restored the current freight, if it did. */
function findReturnTime(
  { promotions }: PipelineSnapshot,
  entry: CurrentFreight,
  mark: RollbackMark,
): string | undefined {
  if (isByHand(mark)) {
    return mark.at <= entry.since ? mark.at : undefined;
  }
  // A rollback of a failed promotion returns to the freight that is still current,
  // so `entry.since` does not change. Use the time at which the rollback finished.
  const restoredAt = promotions.find(
    ({ id, phase, freight }) =>
      id === mark.promotionId &&
      phase === 'Succeeded' &&
      freight.includes(entry.freight),
  )?.finishedAt;
  if (restoredAt && restoredAt >= entry.since) {
    return restoredAt;
  }
  return mark.promotionId === entry.promotionId ? entry.since : undefined;
}

/** Names the newest version that would be the way back, and what rules it out. */
function whyNoWayBack(snapshot: PipelineSnapshot, stage: Stage): NoWayBack {
  const { name } = stage;
  if (stage.promotion.forwardOnly) {
    return { message: describeForwardOnly(stage) };
  }
  const [earlier] = snapshot.current
    .filter(entry => entry.stage === name)
    .flatMap(entry =>
      snapshotIndex(snapshot)
        .loaded(entry.origin)
        .filter(it => own(it.status.verifiedIn, name) ?? baselineIn(stage, it))
        .filter(it => precedes(snapshot, it, entry)),
    );
  if (!earlier) {
    return {
      message: `${name} has no earlier good version. Specify the version to roll back to.`,
    };
  }
  const all = objectionsTo(snapshot, stage, earlier);
  const objection = findEffect(all, 'wayBack', 'no');
  const cause = objection
    ? describeObjection(earlier, objection, [name])
    : `${displayVersion(earlier)} failed in ${name}.`;
  const remedy =
    (objection?.retractedBy
      ? 'create that version again'
      : objection && REMEDIES[objection.kind]) ??
    'specify the version to roll back to';
  return {
    freight: earlier.id,
    message: `${name} has no earlier good version: ${cause} Release a fixed version, or ${remedy}.`,
  };
}
