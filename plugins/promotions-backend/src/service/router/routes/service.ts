import {
  EngineHealth,
  openApiDocument,
  pipelineJsonSchema,
} from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/engine';
import { Router } from 'express';
import { addRoute, expressPath, RouteContext } from '../route';

export function addServiceRoutes(
  router: Router,
  context: RouteContext & {
    baseUrl?: string;
    health(): Promise<EngineHealth>;
  },
): void {
  // Generated on the first request, because that is slow and rarely needed.
  let openApi: Record<string, unknown> | undefined;
  let pipelineSchema: Record<string, unknown> | undefined;

  addRoute(router, context, operations.getOpenApi, async () => ({
    status: 200,
    body: (openApi ??= openApiDocument({ url: context.baseUrl })),
  }));

  router.get(
    expressPath(operations.getPipelineSchema),
    async (_request, response) => {
      response.json((pipelineSchema ??= pipelineJsonSchema()));
    },
  );

  const health = rarely(context.health);
  router.get(expressPath(operations.getHealth), async (_request, response) => {
    const answer = await health();
    response.status(answer.status === 'down' ? 503 : 200).json(answer);
  });
}

/** How long the result of the unauthenticated health check is cached. */
const KEPT_MS = 1_000;

/**
 * Calls the function at most once per second, and shares the result between
 * callers.
 */
function rarely<T>(ask: () => Promise<T>): () => Promise<T> {
  let kept: { answer: Promise<T>; until: number } | undefined;
  return () => {
    if (!kept || performance.now() >= kept.until) {
      kept = { answer: ask(), until: performance.now() + KEPT_MS };
    }
    return kept.answer;
  };
}
