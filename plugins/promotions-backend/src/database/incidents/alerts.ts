import {
  Incident,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineChanges } from '../types';
import { Alert } from '../types/outboxMessages';
import { isEnding } from '../tables/promotions';

const ALERT_KINDS = {
  unhealthy: 'stage.unhealthy',
  drifted: 'stage.drifted',
  releaseUnhealthy: 'stage.unhealthy',
  releaseStalled: 'stage.stalled',
} as const;

/** Returns the notifications for the owners that no timeline entry stands for. */
export function alertsOf(
  { finalStages = [], promotions = [] }: PipelineChanges,
  opened: Incident[],
  now: Date,
): Alert[] {
  const at = now.toISOString();
  const incidents = opened
    .filter(it => it.kind !== 'unhealthy' || finalStages.includes(it.stage))
    .map(
      ({ kind, stage, freight, cause = '', release }): Alert => ({
        at,
        kind: ALERT_KINDS[kind],
        actor: 'promotions',
        stage,
        freight: freight[0],
        promotionId: release?.promotionId,
        message: cause,
      }),
    );
  const rollbacks = promotions
    .filter(isEnding)
    .flatMap(({ after }) => (after?.phase === 'Succeeded' ? after : []))
    // A policy's rollback is reported when it is requested.
    .filter(it => isRollbackPromotion(it) && it.rollbackOf === undefined)
    .map(
      ({ id, stage, freight, requestedBy }): Alert => ({
        at,
        kind: 'stage.rolledBack',
        actor: requestedBy,
        stage,
        freight: freight[0],
        promotionId: id,
        message: '',
      }),
    );
  return [...incidents, ...rollbacks];
}
