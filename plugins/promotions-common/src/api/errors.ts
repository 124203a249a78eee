import { InputError } from '@backstage/errors';
import { recognizeAcrossCopies } from '../lib/packageCopies';
import { Decision, DocumentError } from '../model';

/**
 * Thrown when the freight cannot enter the stage now. `decision` gives the
 * reason.
 *
 * @public
 */
export class PromotionRefusedError extends Error {
  static {
    recognizeAcrossCopies(this, 'PromotionRefusedError');
  }

  override readonly name = 'PromotionRefusedError';
  /** HTTP status that Backstage's error handler responds with. */
  readonly statusCode = 409;

  constructor(
    message: string,
    readonly decision: Decision,
  ) {
    super(message);
  }
}

/**
 * Thrown when a request fails validation. Error paths are relative to the
 * request body, such as `gates[1].window.allow[0].schedule`.
 *
 * @public
 */
export class InvalidRequestError extends InputError {
  static {
    recognizeAcrossCopies(this, 'InvalidRequestError');
  }

  constructor(readonly errors: DocumentError[]) {
    super(
      `The request is not valid: ${errors
        .map(({ path, message }) => (path ? `${path}: ${message}` : message))
        .join('; ')}`,
    );
  }
}
