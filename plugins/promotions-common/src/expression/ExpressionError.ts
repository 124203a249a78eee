import { recognizeAcrossCopies } from '../lib/packageCopies';

/**
 * Thrown when an expression or template cannot be parsed or evaluated, or is
 * too expensive. The message is written for the author of the document.
 */
export class ExpressionError extends Error {
  static {
    recognizeAcrossCopies(this, 'ExpressionError');
  }

  constructor(message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.name = 'ExpressionError';
  }
}
