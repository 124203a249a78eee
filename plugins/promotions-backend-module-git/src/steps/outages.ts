import { declaredTasks } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isTerminal,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { isOutage } from '../git/remote';

/** How long a step waits for a host that is down. */
export const MAX_OUTAGE_MS = 10 * 60_000;

/** With the engine's backoff, these attempts last about `MAX_OUTAGE_MS`. */
export const OUTAGE_DEFAULTS = { errorThreshold: 16 };

/**
 * Reserves the attempts of `OUTAGE_DEFAULTS` for an outage of the git host, by
 * making every other error terminal. A threshold that the document sets applies
 * to all errors.
 */
export function retryingOnlyOutages<C extends StepContext<unknown>, R>(
  run: (context: C) => Promise<R>,
) {
  return (context: C) =>
    run(context).catch(error => {
      const shouldRethrow =
        isTerminal(error) ||
        isOutage(error) ||
        context.signal.aborted ||
        context.replay ||
        hasOwnThreshold(context);
      throw shouldRethrow
        ? error
        : new TerminalError(error.message, { cause: error });
    });
}

export function hasOwnThreshold({ stage, task, alias }: StepContext<unknown>) {
  const owner = task
    ? declaredTasks(stage, task.phase).find(({ id }) => id === task.name)
    : stage.promotion;
  const step = owner?.steps.find(({ id }) => id === alias);
  return step?.retry.errorThreshold !== undefined;
}
