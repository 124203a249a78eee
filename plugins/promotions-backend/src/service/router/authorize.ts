import { ConflictError } from '@backstage/errors';
import { isResourcePermission } from '@backstage/plugin-permission-common';
import {
  gateOverridePermission,
  pipelineReadPermission,
  promotionAbortPermission,
  promotionCreatePermission,
  RESOURCE_TYPE_PROMOTIONS_PIPELINE,
  Stage,
  StagePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Operation,
  PermissionCheck,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Actor } from '../../engine/callers';
import { boardPermissions, Caller } from '../../permissions/Caller';
import { PromotionsPermission } from '../../permissions/CallerSources';
import { VisiblePipeline } from '../../permissions/visibility';
import { Input, OpenedCall, openResource } from './openResource';
import { permissionChecks } from './permissionChecks';
import { HandlerSources } from './HandlerSources';

/**
 * Operations that refresh the pipeline's document before they run. Those that stop
 * something, such as an abort, are not listed, so that they never wait for the document's
 * host.
 */
const NEEDS_CURRENT_DOCUMENT = new Set<string>([
  'getBoard',
  'getDecisions',
  'createFreight',
  'createPromotion',
  'previewPromotion',
  'getStageReadiness',
  'retryPromotion',
  'rerun',
  'approve',
  'overrideGates',
]);

/** A request that has passed the checks that its operation declares. */
export type AuthorizedCall<O extends Operation> = OpenedCall<O> &
  CheckResult<O['check']> & {
    /** The caller for engine commands, with the stage that was authorized. */
    actor: Actor;
  };

type CheckResult<Name> = [Name] extends [undefined]
  ? unknown
  : Awaited<ReturnType<(typeof permissionChecks)[Name & PermissionCheck]>>;

/** Further permissions that an operation checks, or reports to enable buttons. */
const FURTHER_PERMISSIONS: Record<string, PromotionsPermission[]> = {
  getBoard: boardPermissions,
  listInbox: [gateOverridePermission, promotionCreatePermission],
  approve: [promotionCreatePermission],
  getRun: [promotionCreatePermission, promotionAbortPermission],
};

/**
 * Opens the resource in the path and enforces the operation's permission, in
 * that order, so that a 403 never reveals a hidden resource.
 *
 * @throws NotFoundError, NotAllowedError
 */
export async function authorize<O extends Operation>(
  sources: HandlerSources,
  operation: O,
  caller: Caller,
  input: Input<O>,
): Promise<AuthorizedCall<O>> {
  const { permission, check } = operation;
  caller.prepare(batchedPermissions(operation));
  const params = input.params as Record<string, string>;
  let resource = await openResource(sources.store, caller, params);
  // Before the checks, so that they apply to the document that will be used.
  if (
    resource.pipeline &&
    NEEDS_CURRENT_DOCUMENT.has(operation.id) &&
    (await sources.refresher?.refresh(resource.pipeline.summary, {
      registries: operation.id === 'createPromotion',
    }))
  ) {
    resource = await openResource(sources.store, caller, params);
  }
  const call = { ...input, ...resource, caller, actor: caller.actor };
  // The declaration of the operation determines which fields a call has.
  const checked = await (check
    ? permissionChecks[check](call as never, permission as never, sources)
    : permission && checkPermission(call as never, permission));
  return { ...call, ...checked } as AuthorizedCall<O>;
}

/** Checks a permission on the instance, the pipeline or the stage. */
async function checkPermission(
  call: {
    caller: Caller;
    pipeline: VisiblePipeline;
    stage?: Stage;
    query: { stage: string };
    body?: { stage: string };
  },
  permission: NonNullable<Operation['permission']>,
): Promise<{ actor: Actor } | void> {
  const { caller, pipeline, query, body } = call;
  if (!isResourcePermission(permission)) {
    return caller.assert(permission);
  }
  if (isResourcePermission(permission, RESOURCE_TYPE_PROMOTIONS_PIPELINE)) {
    return caller.assertInPipeline(permission, pipeline.summary);
  }
  const stage =
    'stage' in call ? call.stage : pipeline.stage((body ?? query).stage);
  if (!stage) {
    throw new ConflictError('The pipeline no longer has this stage.');
  }
  const actor = await caller.assertInStage(
    permission as StagePermission,
    pipeline.summary,
    stage,
  );
  return { actor };
}

/** Returns the resource permissions to request from the policy in one batch. */
function batchedPermissions({
  id,
  permission,
}: Operation): PromotionsPermission[] {
  if (permission && !isResourcePermission(permission)) {
    return [];
  }
  return [
    pipelineReadPermission,
    stageReadPermission,
    ...(permission ? [permission] : []),
    ...(FURTHER_PERMISSIONS[id] ?? []),
  ];
}
