import {
  administrationPermissions,
  EngineHealth,
  openApiDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { Router } from 'express';
import { DocumentValidator } from '../../validation/DocumentValidator';
import { Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';
import { expressPath } from '../expressPath';

export function serviceHandlers({ baseUrl }: HandlerSources): Handlers {
  // Generated on the first request, because that is slow and rarely needed.
  let openApi: Record<string, unknown> | undefined;
  return {
    async listPermissions({ caller }) {
      const allowed = await Promise.all(
        administrationPermissions.map(it => caller.may(it)),
      );
      const granted = administrationPermissions.filter((_, at) => allowed[at]);
      return { permissions: granted.map(({ name }) => name) };
    },
    getOpenApi: async () => (openApi ??= openApiDocument({ url: baseUrl })),
  };
}

export interface PublicRouteSources {
  validator: DocumentValidator;
  /** Reports the engine's backlog. */
  health(): Promise<EngineHealth>;
}

/** Adds the routes that need no credentials. */
export function addPublicRoutes(
  router: Router,
  context: PublicRouteSources,
): void {
  router.get(
    expressPath(operations.getPipelineSchema),
    async (_request, response) => {
      response.json(context.validator.jsonSchema());
    },
  );

  const health = withShortCache(context.health);
  router.get(expressPath(operations.getHealth), async (_request, response) => {
    const result = await health();
    const hasFailed = ['down', 'misconfigured'].includes(result.status);
    response.status(hasFailed ? 503 : 200).json(result);
  });
}

/** How long the result of the unauthenticated health check is cached. */
const CACHE_TTL_MS = 1_000;

/**
 * Calls the function at most once per second, and shares the result between
 * callers.
 */
function withShortCache<T>(load: () => Promise<T>): () => Promise<T> {
  let cached: { result: Promise<T>; expiresAt: number } | undefined;
  return () => {
    if (!cached || performance.now() >= cached.expiresAt) {
      cached = { result: load(), expiresAt: performance.now() + CACHE_TTL_MS };
    }
    return cached.result;
  };
}
