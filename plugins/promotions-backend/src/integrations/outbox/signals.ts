import { LoggerService } from '@backstage/backend-plugin-api';
import { SignalsService } from '@backstage/plugin-signals-node';
import { signalsChannel } from '@promotions/backstage-plugin-promotions-common';

/**
 * Broadcasts that a pipeline has changed. The signal carries only the ID;
 * clients fetch the change from the API, where permissions apply.
 */
export async function signalChange(
  signals: SignalsService,
  pipelineId: string,
): Promise<void> {
  await signals.publish({
    recipients: { type: 'broadcast' },
    channel: signalsChannel(pipelineId),
    message: { pipelineId },
  });
}

/**
 * Best-effort variant of {@link signalChange} for frequent changes, such as the
 * steps of a running promotion.
 */
export function announce(
  signals: SignalsService,
  logger: LoggerService,
  pipelineId: string,
): void {
  signalChange(signals, pipelineId).catch(error => {
    // The frontend also polls, so a lost signal only causes a short delay.
    logger.debug(
      `Failed to send the change signal of pipeline ${pipelineId}`,
      error,
    );
  });
}
