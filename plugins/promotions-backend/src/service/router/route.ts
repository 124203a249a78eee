import { HttpAuthService } from '@backstage/backend-plugin-api';
import { Operation } from '@promotions/backstage-plugin-promotions-common/internal';
import { Request, Router } from 'express';
import { parseRequest } from '../../lib/http/parse';
import { Authorizer } from '../../permissions/Authorizer';
import type { OperationRunner } from './OperationRunner';
import { sendJson } from './sendJson';
import { expressPath } from './expressPath';

/** Dependencies of every route. */
export interface RouteContext {
  httpAuth: HttpAuthService;
  authorizer: Authorizer;
  runner: OperationRunner;
}

/** Adds the route of an operation that requires credentials. */
export function addRoute(
  router: Router,
  { httpAuth, authorizer, runner }: RouteContext,
  operation: Operation,
): void {
  router[operation.method](
    expressPath(operation),
    async (request, response) => {
      const credentials = await httpAuth.credentials(request, {
        allow: ['user', 'service'],
      });
      const input = await parseAndAudit(runner, operation, request);
      const { status, body } = await runner.run(
        operation,
        authorizer.for(credentials),
        input,
        { request, sent: request },
      );
      response.status(status);
      if (operation.result) {
        await sendJson(response, body as object);
      } else {
        response.end();
      }
    },
  );
}

/**
 * Parses a request. An invalid write request is audited too, but without its
 * unvalidated content.
 */
async function parseAndAudit(
  runner: OperationRunner,
  operation: Operation,
  request: Request,
) {
  try {
    return parseRequest(operation, request);
  } catch (error) {
    const details = { request, meta: { ...request.params } };
    return runner.audited<never>(operation, details, () =>
      Promise.reject(error),
    );
  }
}
