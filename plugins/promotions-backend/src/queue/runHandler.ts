import { LoggerService } from '@backstage/backend-plugin-api';
import { WorkHandler } from './WorkQueue';

/** Returns the next due time, if any. Never throws. */
export async function runHandler(
  options: { kind: string; handler: WorkHandler; logger: LoggerService },
  id: string,
): Promise<string | undefined> {
  try {
    return await options.handler.run(id);
  } catch (error) {
    // The work stays due in the store, so the next scan retries it.
    options.logger.error(
      `Failed to process ${options.kind} ${id}; retrying`,
      error as Error,
    );
    return undefined;
  }
}
