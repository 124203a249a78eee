import {
  PipelineSnapshot,
  snapshotIndex,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StageRun } from '@promotions/backstage-plugin-promotions-common';

/**
 * Whether the stage is external, or was when the run's version arrived. Such a
 * run can continue after a takeover.
 */
export function isExternalRun(
  snapshot: PipelineSnapshot,
  run: StageRun,
): boolean {
  return (
    snapshotIndex(snapshot).stage(run.stage)?.external !== undefined ||
    snapshot.current.some(
      it => it.stage === run.stage && it.freight === run.freight && it.external,
    )
  );
}
