import { PermissionsService } from '@backstage/backend-plugin-api';
import { catalogEntityReadPermission } from '@backstage/plugin-catalog-common/alpha';
import {
  AuthorizeResult,
  createPermission,
  isPermission,
  Permission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  pipelineReadPermission,
  stageReadPermission,
  stageResourceRef,
} from '@promotions/backstage-plugin-promotions-common';

const RESOURCE_TYPE = 'promotions-search-document';

/**
 * Permission to read a search document. Search checks only one permission per
 * document, so this one expands to all those that the API checks. It is never
 * sent to the policy.
 */
export const documentReadPermission = createPermission({
  name: 'promotions.search.document.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE,
});

/** Returns a document's resource ref for {@link documentReadPermission}. */
export function documentResourceRef(
  entityRef: string,
  pipelineId: string,
  stage?: string,
): string {
  return [entityRef, pipelineId, ...(stage ? [stage] : [])].join(' ');
}

/**
 * Patches the search plugin's permissions service to expand the document
 * permission. A plugin shares one service with its modules, so other plugins
 * are unaffected.
 */
export function installDocumentAuthorization(
  permissions: PermissionsService,
): void {
  const authorize = permissions.authorize.bind(permissions);
  const authorizeConditional =
    permissions.authorizeConditional.bind(permissions);

  permissions.authorize = (requests, options) =>
    authorizeBatched(requests, {
      parts: ({ resourceRef }) => requiredPermissions(resourceRef!),
      decide: parts => authorize(parts, options),
      join: decisions => ({
        result: decisions.every(isAllowed)
          ? AuthorizeResult.ALLOW
          : AuthorizeResult.DENY,
      }),
    });
  permissions.authorizeConditional = (requests, options) =>
    authorizeBatched(requests, {
      parts: () => [
        { permission: catalogEntityReadPermission },
        { permission: pipelineReadPermission },
        { permission: stageReadPermission },
      ],
      decide: parts => authorizeConditional(parts, options),
      join: combineConditional,
    });
}

/**
 * The same checks as in the API: the entity, the pipeline, and the stage if
 * there is one.
 */
function requiredPermissions(resourceRef: string) {
  const [entityRef, pipelineId, stage] = resourceRef.split(' ');
  return [
    { permission: catalogEntityReadPermission, resourceRef: entityRef },
    { permission: pipelineReadPermission, resourceRef: pipelineId },
    ...(stage
      ? [
          {
            permission: stageReadPermission,
            resourceRef: stageResourceRef(pipelineId, stage),
          },
        ]
      : []),
  ];
}

/**
 * Decides whether all documents are visible, none are, or each must be checked.
 */
function combineConditional(decisions: PolicyDecision[]): PolicyDecision {
  const [entity, pipeline] = decisions;
  if (decisions.every(isAllowed)) {
    return { result: AuthorizeResult.ALLOW };
  }
  if (
    [entity, pipeline].some(({ result }) => result === AuthorizeResult.DENY)
  ) {
    return { result: AuthorizeResult.DENY };
  }
  return {
    result: AuthorizeResult.CONDITIONAL,
    pluginId: 'promotions',
    resourceType: RESOURCE_TYPE,
    conditions: { rule: 'MAY_SEE_ALL', resourceType: RESOURCE_TYPE },
  };
}

function isAllowed({ result }: { result: AuthorizeResult }): boolean {
  return result === AuthorizeResult.ALLOW;
}

/**
 * Authorizes all requests in one batch. Requests for other permissions pass
 * through unchanged.
 */
async function authorizeBatched<R extends { permission: Permission }, D>(
  requests: R[],
  strategy: {
    parts(request: R): R[];
    decide(parts: R[]): Promise<D[]>;
    join(decisions: D[]): D;
  },
): Promise<D[]> {
  const groups = requests.map(request =>
    isPermission(request.permission, documentReadPermission)
      ? { parts: strategy.parts(request), join: strategy.join }
      : { parts: [request], join: ([decision]: D[]) => decision },
  );
  const decisions = await strategy.decide(groups.flatMap(({ parts }) => parts));
  let next = 0;
  return groups.map(({ parts, join }) =>
    join(decisions.slice(next, (next += parts.length))),
  );
}
