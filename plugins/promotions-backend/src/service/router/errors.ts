import { LoggerService } from '@backstage/backend-plugin-api';
import { InputError, ServiceUnavailableError } from '@backstage/errors';
import { PromotionRefusedError } from '@promotions/backstage-plugin-promotions-common';
import { ErrorRequestHandler, Request } from 'express';
import { CatalogMonitor } from '../../catalog/CatalogMonitor';
import { CatalogUnavailableError } from '../../lib/catalogOutage';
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
      ...toErrorBody(error, request, 409),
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
 * Responds with 503 during an outage of the catalog, instead of Backstage's
 * error handler, which would log every request. This includes failures of the
 * permission and auth plugins, which usually share the catalog's backend.
 */
export function handleCatalogOutages(
  monitor?: Pick<CatalogMonitor, 'confirmOutage'>,
): ErrorRequestHandler {
  return async (error, request, response, next) => {
    const isFromService =
      isUnreachable(error) || error?.name === 'ResponseError';
    const isOutage =
      error instanceof CatalogUnavailableError ||
      (isFromService && (await monitor?.confirmOutage()));
    if (!isOutage || response.headersSent) {
      next(error);
      return;
    }
    response
      .status(503)
      .json(toErrorBody(new CatalogUnavailableError(), request, 503));
  };
}

/**
 * Responds with 503 if another Backstage service is unreachable, without
 * revealing its address.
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

function toErrorBody(error: Error, request: Request, statusCode: number) {
  return {
    error: { name: error.name, message: error.message },
    request: { method: request.method, url: request.url },
    response: { statusCode },
  };
}

function firstLine(error: Error): string {
  return error.message.split('\n', 1)[0].slice(0, 200);
}
