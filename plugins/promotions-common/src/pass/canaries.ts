import {
  findLatestRelease,
  listCanaries,
  readStageRecords,
} from '../execution/releases';
import { CompleteSnapshot, isLiveRequest, Stage } from '../model';
import { BoardCanary } from '../model/canary';
import { listClosedGates } from '../rules/decision';
import { firstObjection, stopReason } from '../rules/objections';
import { isRollbackPromotion } from '../rules/rollbackMarks';

interface Options {
  snapshot: CompleteSnapshot;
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
  const isStoppable = ({ action }: BoardCanary) =>
    action !== undefined && action !== 'finish';
  const blocker = all.some(isStoppable) && findCanaryBlocker(options);
  return all.map(({ conditions, release, awaits, ...canary }) =>
    blocker && isStoppable(canary) ? { ...canary, blocker } : canary,
  );
}

/** Explains why the latest release of a stage must get no more traffic now. */
export function findCanaryBlocker(options: Options): string | undefined {
  const { snapshot, stage, now } = options;
  const records = readStageRecords(snapshot, stage);
  const { promotion } = findLatestRelease(records) ?? {};
  const hasRollback = records.promotions.some(
    it =>
      it.id !== promotion?.id &&
      isRollbackPromotion(it) &&
      (it.phase === 'Running' || (it.phase === 'Pending' && isLiveRequest(it))),
  );
  if (hasRollback) {
    return `A rollback of ${stage.name} has been requested.`;
  }
  if (!promotion) {
    return undefined;
  }
  const objection = firstObjection(snapshot, promotion);
  if (objection) {
    return stopReason(objection);
  }
  // The promotion has ended, so an override cannot be bound to it.
  const { blockers } = listClosedGates(snapshot, promotion, now, () => true);
  return blockers.map(it => it.message).join(' ') || undefined;
}
