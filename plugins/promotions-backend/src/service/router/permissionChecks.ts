import { NotAllowedError, NotFoundError } from '@backstage/errors';
import { BasicPermission } from '@backstage/plugin-permission-common';
import { stringifyEntityRef } from '@backstage/catalog-model';
import {
  gateOverridePermission,
  PipelinePermission,
  policyManagePermission,
  promotionCreatePermission,
  StagePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  operations,
  PermissionCheck,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { confirmationRefusal } from '../../catalog/identity/permissions';
import { withFreightIds } from '../../engine/queries/resolveFreight';
import { assertMayLift, assertMayReject } from '../../permissions/rejections';
import { fileAccess } from './fileAccess';
import { checkInvitations } from './checkInvitations';
import { OpenedCall } from './openResource';
import { HandlerSources } from './HandlerSources';

type Call<Id extends keyof typeof operations> = OpenedCall<
  (typeof operations)[Id]
>;

/**
 * The catalog plugin is recognized by its ref. Backstage issues plugin tokens
 * itself, so they cannot be configured with a permission.
 */
const CATALOG_PLUGIN = 'service:plugin:catalog';

async function andManagePolicies(
  { caller }: Pick<Call<'listTemplates'>, 'caller'>,
  permission: BasicPermission,
) {
  await caller.assert(permission);
  // Require the permission for policies too. Permission policies often allow permissions
  // that they do not know, which is too weak a guard here: a template runs with the grants
  // of every component that uses it.
  await caller.assert(policyManagePermission);
  return {};
}

/**
 * The checks that an operation can declare instead of the default one. Each
 * throws if the caller is not allowed. Its result is passed to the handler.
 */
export const permissionChecks = {
  andManagePolicies,

  /** Allows the catalog plugin, whose processor needs the assignments to give templated entities their tab. */
  async orCatalogPlugin(
    call: Call<'listTemplateAssignments'>,
    permission: BasicPermission,
  ) {
    return call.caller.actor.ref === CATALOG_PLUGIN
      ? {}
      : andManagePolicies(call, permission);
  },

  async andReadEverything(
    { caller }: Call<'listChangeLog'>,
    permission: BasicPermission,
  ) {
    await caller.assert(permission);
    // The log cannot be filtered by conditional permissions, because its rows outlive the
    // entities and stages that the conditions are evaluated on. A silently filtered log
    // would also mislead an auditor.
    await caller.assertReadsEverything();
    return {};
  },

  async andOverrideIfRequested(
    call: Call<'createPromotion'> | Call<'retryPromotion'>,
    permission: StagePermission,
  ) {
    const { caller, pipeline } = call;
    const { summary } = pipeline;
    // A retry is a new promotion, so the active document applies to it.
    const stage = pipeline.stage(
      'promotion' in call ? call.promotion.stage : call.body.stage,
    );
    const actor = await caller.assertInStage(permission, summary, stage);
    if (call.body.override) {
      await caller.assertInStage(gateOverridePermission, summary, stage);
    }
    return { actor };
  },

  async asApprover(
    { caller, pipeline, body }: Call<'approve'>,
    permission: StagePermission,
    sources: HandlerSources,
  ) {
    const { summary } = pipeline;
    const stage = pipeline.stage(body.stage);
    await checkInvitations(sources, caller, summary.id);
    const permitted = await caller.assertInStage(permission, summary, stage);
    const approver = await caller.asApprover(summary, [stage]);
    return { actor: { ...approver, ...permitted } };
  },

  async orPendingApproval(
    { caller, pipeline, body }: Call<'previewPromotion'>,
    permission: StagePermission,
    { engine, store }: HandlerSources,
  ) {
    const stage = pipeline.stage(body.stage);
    const request = await withFreightIds(store, pipeline.id, body);
    const { inbox } = await fileAccess(engine, caller, pipeline.summary, stage);
    const item = inbox.find(({ freight }) => freight.id === request.freight);
    if (!item) {
      await caller.assertInStage(permission, pipeline.summary, stage);
      return { request };
    }
    // An approver can only preview the set that was requested.
    const others = item.promotion?.freight.filter(id => id !== request.freight);
    return { request: { ...request, with: others } };
  },

  async orPromoteIfNotDeliberate(
    { caller, pipeline, params }: Call<'liftHold'>,
    permission: StagePermission,
  ) {
    const { summary } = pipeline;
    const stage = pipeline.stage(params.stage);
    const mayOnlyPromote =
      !(await caller.mayInStage(permission, summary, stage)) &&
      (await caller.mayInStage(promotionCreatePermission, summary, stage));
    if (!mayOnlyPromote) {
      await caller.assertInStage(permission, summary, stage);
    }
    return { mayOnlyPromote };
  },

  async inStageOfOverride(
    { caller, pipeline, params }: Call<'revokeOverride'>,
    permission: StagePermission,
    { store }: HandlerSources,
  ) {
    const override = await store.getOverride(pipeline.id, params.overrideId);
    if (!override || !pipeline.view.sees(override.stage)) {
      throw new NotFoundError('Override not found.');
    }
    // For a removed stage, the caller must be able to see all stages and have
    // the permission for the stage's name.
    const { stage: name } = override;
    const stage = pipeline.findStage(name) ?? { name, labels: {} };
    await caller.assertInStage(permission, pipeline.summary, stage);
    return {};
  },

  async inRejectedStages({ caller, pipeline, body }: Call<'rejectFreight'>) {
    await assertMayReject(caller, pipeline, body.stage);
    return {};
  },

  async inStagesOfRejection(
    { caller, pipeline, query }: Call<'liftRejection'>,
    _permission: StagePermission,
    { store }: HandlerSources,
  ) {
    const request = await withFreightIds(store, pipeline.id, query);
    const freight = await store.getFreight(pipeline.id, request.freight);
    const rejection = freight?.status.rejections.find(
      ({ stage }) => stage === query.stage,
    );
    await assertMayLift(caller, pipeline, query.stage, rejection);
    return { request };
  },

  async inBothPipelines(
    { caller, pipeline, body: { continues } }: Call<'confirmPipeline'>,
    _permission: StagePermission,
    { templates: { identities } }: HandlerSources,
  ) {
    const { current, predecessors } = await identities.withPredecessors(
      pipeline.id,
    );
    const selected =
      continues === null
        ? current
        : predecessors.find(({ summary }) => summary.id === continues);
    const refusal = await confirmationRefusal(
      caller,
      current,
      predecessors,
      selected ?? current,
    );
    if (refusal) {
      throw new NotAllowedError(refusal);
    }
    return { current, predecessors, selected };
  },

  /**
   * Errors in a document reveal which resources are granted, so the caller must
   * be allowed to reload the entity's documents and to see their errors.
   */
  async onEntity(
    { caller, body }: Call<'validateDocument'>,
    permission: PipelinePermission,
    { validator }: HandlerSources,
  ) {
    const entity = await validator.findEntity(body.entityRef);
    const pipeline = entity && {
      id: '',
      entityRef: stringifyEntityRef(entity),
      name: entity.metadata.name,
    };
    if (!pipeline || (await caller.readable([pipeline])).length === 0) {
      throw new NotFoundError(
        'Entity not found, or you do not have access to its pipelines.',
      );
    }
    await caller.assertInPipeline(permission, pipeline);
    if (!(await caller.seesEverything(pipeline))) {
      throw new NotAllowedError(
        `Permission denied: requires ${stageReadPermission.name} in all stages of ${pipeline.entityRef}.`,
      );
    }
    return { entity };
  },

  /** Only the handler knows which members a request affects. */
  async perMember() {
    return {};
  },

  /** Refuses nothing: the handler omits the items that lack the permission. */
  async perItem({ caller }: Call<'listInbox'>, permission: StagePermission) {
    return {
      isAllowedAnywhere:
        (await caller.mayAnywhere(permission)) ||
        (await caller.mayAnywhere(gateOverridePermission)),
    };
  },
} satisfies Record<
  PermissionCheck,
  (call: never, permission: never, sources: HandlerSources) => Promise<object>
>;
