import {
  withReport,
  PendingEvent,
  PipelineSnapshot,
  mainOrigins,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TargetState } from '@promotions/backstage-plugin-promotions-common';

/**
 * Age after which an unresolved report is dropped if a newer one has succeeded. Until
 * then it is retried, because its commit may become readable sooner than the latest one.
 */
const MAX_OVERTAKEN_MS = 10 * 60_000;

/**
 * Whether an accepted failure is about to become an event. A pass that ignored
 * it could verify or promote the failed version.
 *
 * @param stage - Optional. Defaults to any stage.
 */
export function hasNewFailure(
  { unresolvedFailures }: PipelineSnapshot,
  stage?: string,
): boolean {
  return unresolvedFailures.some(
    it => !it.isDeferred && it.stage === (stage ?? it.stage),
  );
}

/**
 * Whether an event is outdated whichever version it turns out to have. A failure
 * matters even then, unless the newer report repeats it.
 */
export function isSuperseded(
  { pipeline, targets, freight }: PipelineSnapshot,
  event: PendingEvent,
  ageMs: number,
): boolean {
  const stage = pipeline.stages.find(({ name }) => name === event.stage);
  const known = targets.find(
    it => it.stage === event.stage && it.target === event.target,
  );
  if (!stage || !known) {
    return false;
  }
  const report = { ...event, drift: false };
  const origins = mainOrigins(stage.freight);
  // Drop an old report that a newer success has overtaken. Otherwise, an outage
  // would leave a report to retry for each commit and target.
  const isOvertaken =
    ageMs > MAX_OVERTAKEN_MS &&
    origins.length === 1 &&
    known.phase === 'Succeeded' &&
    known.at > event.at;
  return event.phase === 'Failed'
    ? known.phase === 'Failed' &&
        known.revision === event.revision &&
        known.at > event.at
    : isOvertaken ||
        origins.every(
          origin => !withReport({ stage, freight, known, report, origin }),
        );
}

/** Whether the backend will retry the report of the target's failure. */
export function awaitsRetry(
  { unresolvedFailures }: PipelineSnapshot,
  { stage, target, phase, at }: TargetState,
): boolean {
  return (
    phase === 'Failed' &&
    unresolvedFailures.some(
      it =>
        it.isDeferred &&
        it.stage === stage &&
        it.target === target &&
        it.at === at,
    )
  );
}
