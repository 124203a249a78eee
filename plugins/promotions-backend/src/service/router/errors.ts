import { LoggerService } from '@backstage/backend-plugin-api';
import { InputError, ServiceUnavailableError } from '@backstage/errors';
import { PromotionRefusedError } from '@promotions/backstage-plugin-promotions-common';
import { ErrorRequestHandler } from 'express';
import { isUnreachable } from '../../lib/lostConnections';

/**
 * Responds to a refused promotion with 409 and the decision, in Backstage's
 * standard error format.
 */
export function handleRefusedPromotions(): ErrorRequestHandler {
  return (error, request, response, next) => {
    if (!(error instanceof PromotionRefusedError)) {
      next(error);
      return;
    }
    response.status(409).json({
      error: { name: error.name, message: error.message },
      request: { method: request.method, url: request.url },
      response: { statusCode: 409 },
      decision: error.decision,
    });
  };
}

/**
 * Reports invalid JSON without echoing the body, as the parser's error would.
 */
export function handleInvalidJson(): ErrorRequestHandler {
  return (error, _request, _response, next) => {
    next(
      error?.type === 'entity.parse.failed'
        ? new InputError(
            `The request body is not valid JSON. ${firstLine(error)}`,
          )
        : error,
    );
  };
}

/**
 * Responds with 503 if another Backstage service, such as the catalog, is
 * unreachable, without revealing its address.
 */
export function handleConnectionErrors(
  logger?: Pick<LoggerService, 'warn'>,
): ErrorRequestHandler {
  return (error, { method, path }, _response, next) => {
    if (!isUnreachable(error)) {
      next(error);
      return;
    }
    logger?.warn(
      `${method} ${path} failed: a Backstage service is unreachable`,
      error,
    );
    next(
      new ServiceUnavailableError(
        'A Backstage service is unavailable. Try again shortly.',
      ),
    );
  };
}

function firstLine(error: Error): string {
  return error.message.split('\n', 1)[0].slice(0, 200);
}
