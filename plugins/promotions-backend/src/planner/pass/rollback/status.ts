import {
  mainOrigins,
  ENGINE_ACTOR,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  CurrentFreight,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { findCondition } from '../state/conditions';

/** The status of the `RolledBack` condition for each of its reasons. */
const STATUS = {
  GracePeriod: 'Unknown',
  Promoted: 'True',
  NotPossible: 'False',
  Over: 'False',
};

/** Returns the stored `RolledBack` condition of the entry's origin. */
export function rollbackStatus(
  snapshot: PipelineSnapshot,
  stage: Stage,
  entry: CurrentFreight,
): Condition | undefined {
  return findCondition(snapshot, {
    stage: stage.name,
    type: typeOf(stage, entry),
  });
}

/** Creates the `RolledBack` condition of the entry's origin. */
export function newRollbackStatus(options: {
  stage: Stage;
  entry: CurrentFreight;
  /** ID of the freight that failed. */
  freight: string | undefined;
  reason: keyof typeof STATUS;
  message: string;
  now: Date;
}): Condition {
  const { stage, entry, freight, reason, message } = options;
  const at = options.now.toISOString();
  return {
    type: typeOf(stage, entry),
    stage: stage.name,
    status: STATUS[reason],
    reason,
    message,
    source: ENGINE_ACTOR,
    freight,
    observedAt: at,
    lastTransitionAt: at,
  };
}

function typeOf(stage: Stage, { origin }: CurrentFreight): string {
  return mainOrigins(stage.freight).length > 1
    ? `RolledBack:${origin}`
    : 'RolledBack';
}
