import { CustomErrorBase } from '@backstage/errors';

/**
 * Rejects an event with an HTTP status for which Backstage has no error class.
 */
export class EventRefusedError extends CustomErrorBase {
  override readonly name = 'EventRefusedError';

  constructor(
    message: string,
    readonly statusCode: number,
  ) {
    super(message);
  }
}
