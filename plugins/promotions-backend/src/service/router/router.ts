import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import {
  Operation,
  operations,
  VERSION_HEADER,
} from '@promotions/backstage-plugin-promotions-common/internal';
import express, { Router } from 'express';
import PromiseRouter from 'express-promise-router';
import { CatalogMonitor } from '../../catalog/CatalogMonitor';
import { currentBuild } from '../../lib/build';
import { rejectUnsafeJson } from '../../lib/http/unsafeJson';
import {
  handleCatalogOutages,
  handleRefusedPromotions,
  handleConnectionErrors,
  handleInvalidJson,
} from './errors';
import { addRoute, RouteContext } from './route';
import { createEventRouter, EventRouterOptions } from './routes/events';
import { addPublicRoutes, PublicRouteSources } from './routes/service';

export interface RouterOptions extends RouteContext, PublicRouteSources {
  auditor: AuditorService;
  events: Pick<EventRouterOptions, 'senders' | 'receiver'>;
  /** Maximum request body size. Defaults to 256 KiB. */
  maxBodyBytes?: number;
  now?: () => Date;
  logger?: LoggerService;
  catalogMonitor?: CatalogMonitor;
}

/**
 * Creates the plugin's REST API. Errors are handled by Backstage's error
 * middleware. The paths in {@link authPolicies} must allow unauthenticated
 * requests.
 */
export function createRouter(options: RouterOptions): Router {
  const { now = () => new Date() } = options;
  const router = PromiseRouter();
  router.use((_request, response, next) => {
    response.set(VERSION_HEADER, currentBuild().version);
    next();
  });
  router.use(
    createEventRouter({ ...options.events, auditor: options.auditor, now }),
  );
  router.use(
    express.json({
      limit: options.maxBodyBytes ?? '256kb',
      reviver: rejectUnsafeJson,
    }),
  );
  router.use(handleInvalidJson());
  addPublicRoutes(router, options);
  Object.values<Operation>(operations)
    .filter(operation => operation.access === 'credentials')
    .forEach(operation => addRoute(router, options, operation));
  router.use(handleRefusedPromotions());
  router.use(handleCatalogOutages(options.catalogMonitor));
  router.use(handleConnectionErrors(options.logger));
  return router;
}

/**
 * Auth policies for routes that need no Backstage credentials, because they are
 * public or verify a signature.
 */
export const authPolicies = Object.values<Operation>(operations)
  .filter(operation => operation.access !== 'credentials')
  .map(operation => ({
    path: operation.path,
    allow: 'unauthenticated' as const,
  }));
