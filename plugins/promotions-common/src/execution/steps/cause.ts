import { Promotion, StepRecord } from '../../model';

/** Why a step did not succeed, such as `eu: HTTP 500`. */
export function stepCause(step: StepRecord): string {
  const { target, state, message = state } = step;
  return target ? `${target}: ${message}` : message;
}

/** Why a promotion or task did not succeed, without the names of its steps. */
export function failureCause({
  cause,
  message,
}: Pick<Promotion, 'cause' | 'message'>): string | undefined {
  return cause ?? message;
}
