import { LoggerService } from '@backstage/backend-plugin-api';
import { WorkHandler } from './WorkQueue';

/** When it is to be looked at again, if it says so. Never throws. */
export async function runHandler(
  options: { kind: string; handler: WorkHandler; logger: LoggerService },
  id: string,
): Promise<string | undefined> {
  try {
    return await options.handler.run(id);
  } catch (error) {
    // It stays due in the store, so that the next scan finds it again.
    options.logger.error(
      `Looking at ${options.kind} ${id} failed; it is tried again`,
      error as Error,
    );
    return undefined;
  }
}
