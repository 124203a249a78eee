import { PipelineSnapshot } from '../../model';

/**
 * Whether an accepted failure is about to become an event. A pass that ignored
 * it could verify or promote the failed version.
 *
 * @param stage - Optional. Defaults to any stage.
 */
export function hasNewFailure(
  { unresolvedFailures = [] }: PipelineSnapshot,
  stage?: string,
): boolean {
  return unresolvedFailures.some(
    it => !it.isDeferred && it.stage === (stage ?? it.stage),
  );
}
