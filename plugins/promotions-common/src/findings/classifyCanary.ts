import { StageCanary } from '../execution/releases';
import { FindingKind } from '../model';

/** Returns the kind of finding for a Rollout, or undefined if another check reports it. */
export function classifyCanary({
  state,
  requiredAction: action,
  release,
}: StageCanary): FindingKind | undefined {
  if (state === 'aborted') {
    return 'canaryAborted';
  }
  if (action === 'finish' || action === 'continue') {
    return action === 'finish' ? 'rollbackPaused' : 'canaryPaused';
  }
  return action || release?.isRollback ? undefined : 'canaryRunning';
}
