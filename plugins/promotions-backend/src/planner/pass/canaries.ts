import {
  listCanaries,
  listReleases,
  readStageRecords,
  PipelineSnapshot,
  isLiveRequest,
  isStoppable,
  listClosedGates,
  snapshotIndex,
  firstObjection,
  objectionsTo,
  stopReason,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Stage,
  BoardCanary,
} from '@promotions/backstage-plugin-promotions-common';

interface Options {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
}

/** Lists the unfinished Rollouts of a stage, each with its action and what stops that. */
export function listBoardCanaries(options: Options): BoardCanary[] {
  const { snapshot, stage } = options;

  const all = listCanaries({
    ...readStageRecords(snapshot, stage),
    external: Boolean(stage.external),
  });
  return all.map(it => {
    const { conditions, release, requiredAction, isOtherVersion, ...canary } =
      it;
    const blocker =
      isStoppable(canary.action) && findCanaryBlocker(options, canary.freight!);
    return blocker ? { ...canary, blocker } : canary;
  });
}

/** Explains why freight that has been released must get no more traffic now. */
export function findCanaryBlocker(
  { snapshot, stage, now }: Options,
  freight: string[],
): string | undefined {
  const records = readStageRecords(snapshot, stage);
  const { promotion } =
    listReleases(records).find(
      it => it.landing && it.subject.freight.some(id => freight.includes(id)),
    ) ?? {};
  const hasRollback = records.promotions.some(
    it =>
      it.id !== promotion?.id &&
      isRollbackPromotion(it) &&
      (it.phase === 'Running' || (it.phase === 'Pending' && isLiveRequest(it))),
  );
  if (hasRollback) {
    return `A rollback of ${stage.name} has been requested.`;
  }
  const objection = promotion
    ? firstObjection(snapshot, promotion)
    : freight
        .flatMap(id => snapshotIndex(snapshot).freight(id) ?? [])
        .flatMap(it => objectionsTo(snapshot, stage, it))
        .find(({ kind }) => kind === 'rejected');
  if (objection) {
    return stopReason(objection);
  }
  const release = promotion ?? { stage: stage.name, freight };
  const { blockers } = listClosedGates(snapshot, release, now);
  return blockers.map(it => it.message).join(' ') || undefined;
}
