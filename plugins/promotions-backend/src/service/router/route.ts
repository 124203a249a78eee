import { HttpAuthService } from '@backstage/backend-plugin-api';
import { JsonObject, JsonValue } from '@backstage/types';
import { Operation } from '@promotions/backstage-plugin-promotions-common/engine';
import { Request, Router } from 'express';
import { parseRequest } from '../../lib/http/parse';
import { Authorizer } from '../../permissions/Authorizer';
import type { OperationRunner } from './OperationRunner';
import { sendJson } from './sendJson';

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
        { request, meta: auditedFields(request) },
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

/** Converts an operation's path to Express syntax. */
export function expressPath(operation: Operation): string {
  return operation.path.replace(/\{(\w+)\}/g, ':$1');
}

/** Request fields to audit. Artifacts and documents are stored elsewhere. */
const AUDITED_FIELDS = [
  'alias',
  'assign',
  'autoPromotion',
  'autoRollback',
  'comment',
  'continues',
  'decision',
  'dryRun',
  'entities',
  'expiresAt',
  'freight',
  'gate',
  'labels',
  'maxAutoChange',
  'name',
  'next',
  'origin',
  'override',
  'overwriteOutsideChanges',
  'phase',
  'position',
  'reason',
  'rollback',
  'rollbackGracePeriod',
  'rollbackOn',
  'request',
  'selection',
  'stage',
  'stages',
  'status',
  'target',
  'ttl',
  'version',
  'windows',
];

function auditedFields(request: Request): JsonObject {
  const fields: Record<string, unknown> = {
    ...request.body,
    ...request.query,
  };
  const meta: JsonObject = { ...request.params };
  for (const field of AUDITED_FIELDS) {
    const value = fields[field];
    if (value !== undefined) {
      // The request was parsed from JSON and has a size limit.
      meta[field] = value as JsonValue;
    }
  }
  const gates = gateNames(fields.gates);
  if (gates.length > 0) {
    meta.gates = gates;
  }
  return meta;
}

/** Returns gate IDs (in overrides) or gate names (in policies). */
function gateNames(gates: unknown): string[] {
  return Array.isArray(gates)
    ? gates
        .map(gate => (typeof gate === 'string' ? gate : gate?.name))
        .filter(name => typeof name === 'string')
    : [];
}
