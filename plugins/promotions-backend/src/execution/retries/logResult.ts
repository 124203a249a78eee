import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { AttemptOutcome, hasFailed } from '../stepContext/runAttempt';
import { WorkSession } from '../session/session';

/**
 * Copies the message of a result to the step's log, because the step record
 * keeps only the latest one. A repeated `Running` message is logged once.
 * Secrets are already masked.
 */
export function logResult(
  { ref, host }: WorkSession,
  step: StepRecord,
  outcome: AttemptOutcome,
): void {
  if (outcome.kind !== 'result') {
    return;
  }
  const { status, message } = outcome.result;
  if (!message || (status === 'Running' && message === step.message)) {
    return;
  }
  const stepLogger = host.logger.child({ [ref.kind]: ref.id, step: step.id });
  host.log
    .loggerFor(step, stepLogger)
    [hasFailed(outcome) ? 'error' : 'info'](message);
}
