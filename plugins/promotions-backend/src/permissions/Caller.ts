import { NotAllowedError, NotFoundError } from '@backstage/errors';
import {
  AuthorizeResult,
  BasicPermission,
  Permission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  conditionReportPermission,
  freightApprovePermission,
  freightCreatePermission,
  freightRejectPermission,
  gateApprovePermission,
  gateOverridePermission,
  holdManagePermission,
  Pipeline,
  PipelinePermission,
  pipelineReadPermission,
  pipelineRefreshPermission,
  PipelineSummary,
  promotionAbortPermission,
  promotionCreatePermission,
  Stage,
  StagePermission,
  StagePermissions,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import { Actor, BoardPermissions } from '../engine/callers';
import { evaluateForAnyStage } from './anyStage';
import {
  CallerSources,
  NamedStage,
  PromotionsPermission,
} from './CallerSources';
import { alwaysAllows } from './criteria';
import {
  Environments,
  describeMembership,
} from '../outbound/environments/Environments';
import { StageView } from './StageView';
import { PipelineResource } from './filters';

/** The permission behind each flag in the `permissions` of a board's stage. */
const STAGE_FLAGS: Record<
  Exclude<keyof StagePermissions, 'retract'>,
  StagePermission
> = {
  promote: promotionCreatePermission,
  abort: promotionAbortPermission,
  clear: freightApprovePermission,
  reject: freightRejectPermission,
  hold: holdManagePermission,
  approve: gateApprovePermission,
  override: gateOverridePermission,
  reportCondition: conditionReportPermission,
};

/** The permissions that {@link Caller.permissionsIn} checks. */
export const boardPermissions: PromotionsPermission[] = [
  freightCreatePermission,
  pipelineRefreshPermission,
  ...Object.values(STAGE_FLAGS),
];

export const PIPELINE_NOT_FOUND =
  'Pipeline not found, or you do not have access to it.';

/** The pipeline fields that permission checks need. */
type PipelineIdentity = Pick<PipelineSummary, 'id' | 'entityRef'> & {
  /**
   * Owners of an archived pipeline. Skips the check that the caller may read
   * the entity.
   */
  lastOwners?: string[];
};

/**
 * The user or service that makes a request, and their permissions. Scoped to
 * one request: it caches decisions and entities and applies conditions locally,
 * so a board with many stages needs only one permission request.
 */
export class Caller {
  readonly actor: Actor;
  /** The pipeline that a name in the request resolved to, for auditing. */
  resolvedPipelineId?: string;
  readonly #sources: CallerSources;
  readonly #pending = new Map<string, PromotionsPermission>();
  readonly #decisions = new Map<string, Promise<PolicyDecision>>();
  readonly #owners = new Map<string, string[] | undefined>();
  #cachedEnvironments?: Promise<Environments>;

  constructor(actor: Actor, sources: CallerSources) {
    this.actor = actor;
    this.#sources = sources;
  }

  get relations() {
    return this.#sources.relations;
  }

  /**
   * Registers permissions that will be needed, so that they are authorized in
   * one batch.
   */
  prepare(permissions: PromotionsPermission[]): void {
    for (const permission of permissions) {
      if (!this.#decisions.has(permission.name)) {
        this.#pending.set(permission.name, permission);
      }
    }
  }

  /** Filters pipelines to those that the caller may see, preserving order. */
  async readable<P extends PipelineIdentity>(pipelines: P[]): Promise<P[]> {
    this.prepare([pipelineReadPermission]);
    this.#decidePending();
    await this.#load(pipelines.map(pipeline => pipeline.entityRef));
    const may = await Promise.all(
      pipelines.map(pipeline =>
        this.#mayInPipeline(pipelineReadPermission, pipeline),
      ),
    );
    return pipelines.filter((_, index) => may[index]);
  }

  /**
   * Returns entity refs that cover all pipelines the caller may see, for
   * narrowing a query. Undefined means no restriction.
   */
  async readableEntities(): Promise<string[] | undefined> {
    const decision = await this.#decision(pipelineReadPermission);
    if (decision.result === AuthorizeResult.ALLOW) {
      return undefined;
    }
    return decision.result === AuthorizeResult.DENY
      ? []
      : this.#sources.entitiesOf(decision);
  }

  async hasEnvironments(): Promise<boolean> {
    return (await this.#environments()).all.length > 0;
  }

  /** Returns the stages of a document with their environments assigned. */
  async stagesOf(
    pipeline: PipelineIdentity,
    document: Pipeline | undefined,
  ): Promise<Stage[]> {
    const environments = await this.#environments();
    return document
      ? environments.assign(document, pipeline).pipeline.stages
      : [];
  }

  /**
   * Returns which stages the caller may see. `stages` must be all stages of the
   * pipeline.
   */
  async stageView(
    pipeline: PipelineIdentity,
    stages: NamedStage[],
  ): Promise<StageView> {
    const may = await this.#stageCheck(stageReadPermission, pipeline);
    return new StageView(
      stages.map(stage => ({ name: stage.name, visible: may(stage) })),
      await this.seesEverything(pipeline),
    );
  }

  /**
   * Whether the caller may see every past, present and future stage of the
   * pipeline.
   */
  async seesEverything(pipeline: PipelineIdentity): Promise<boolean> {
    const resource = await this.#resource(pipeline);
    const decision = await this.#decision(stageReadPermission);
    return (
      resource !== undefined &&
      alwaysAllows(decision, condition =>
        evaluateForAnyStage(condition, resource, this.#sources.appliesToStage),
      )
    );
  }

  /**
   * @throws NotFoundError if the pipeline does not exist or the caller may not
   * see it
   */
  async assertReadable(
    pipeline: PipelineSummary | undefined,
  ): Promise<PipelineSummary> {
    const [readable] = await this.readable(pipeline ? [pipeline] : []);
    if (!readable) {
      throw new NotFoundError(PIPELINE_NOT_FOUND);
    }
    return readable;
  }

  may(permission: BasicPermission): Promise<boolean> {
    return this.#sources.allows(permission);
  }

  /** @throws NotAllowedError */
  async assert(permission: BasicPermission): Promise<void> {
    if (!(await this.may(permission))) {
      throw this.denial(permission, '.');
    }
  }

  /** @throws NotAllowedError if any pipeline, stage or entity could be hidden */
  async assertReadsEverything(): Promise<void> {
    const refuse = (name: string) =>
      new NotAllowedError(
        `Permission denied: requires ${name} without conditions.`,
      );
    const needed = [pipelineReadPermission, stageReadPermission];
    this.prepare(needed);
    for (const permission of needed) {
      if ((await this.#decision(permission)).result !== AuthorizeResult.ALLOW) {
        throw refuse(permission.name);
      }
    }
    if (!(await this.#sources.readsAllEntities())) {
      throw refuse('catalog.entity.read');
    }
  }

  /** @throws NotAllowedError */
  async assertInPipeline(
    permission: PipelinePermission,
    pipeline: PipelineIdentity & { name: string },
  ): Promise<void> {
    if (!(await this.#mayInPipeline(permission, pipeline))) {
      throw this.denial(permission, ` in pipeline ${pipeline.name}.`);
    }
  }

  /**
   * @returns the actor for the engine, which checks that the stage is unchanged
   * @throws NotAllowedError
   */
  async assertInStage(
    permission: StagePermission,
    pipeline: PipelineSummary,
    stage: NamedStage,
  ): Promise<Actor> {
    if (!(await this.mayInStage(permission, pipeline, stage))) {
      const environments = await this.#environments();
      const environment = environments.find(stage.environment);
      const former = stage.formerNames?.join(', ');
      throw this.denial(
        permission,
        ` in stage ${stage.name}${
          former ? `, also as ${former}` : ''
        }.${environment ? ` ${describeMembership(environment)}` : ''}`,
      );
    }
    return { ...this.actor, permitted: { environment: stage.environment } };
  }

  async mayInStage(
    permission: StagePermission,
    pipeline: PipelineIdentity,
    stage: NamedStage,
  ): Promise<boolean> {
    const may = await this.#stageCheck(permission, pipeline);
    return may(stage);
  }

  /** Returns the actor for the engine's checks of approvals in these stages. */
  async asApprover(
    pipeline: PipelineIdentity,
    stages: NamedStage[],
  ): Promise<Actor> {
    const may = await this.#stageCheck(promotionCreatePermission, pipeline);
    const names = stages.filter(may).map(({ name }) => name);
    return { ...this.actor, mayPromote: stage => names.includes(stage) };
  }

  /** Whether the caller could have the permission in any stage. */
  async mayAnywhere(permission: StagePermission): Promise<boolean> {
    const { result } = await this.#decision(permission);
    return result !== AuthorizeResult.DENY;
  }

  /**
   * Returns the permissions that enable a board's buttons. `stages` must be all
   * stages of the pipeline.
   */
  async permissionsIn(
    pipeline: PipelineSummary,
    stages: NamedStage[],
  ): Promise<BoardPermissions> {
    this.prepare(boardPermissions);
    const [createFreight, refresh] = await Promise.all([
      this.#mayInPipeline(freightCreatePermission, pipeline),
      this.#mayInPipeline(pipelineRefreshPermission, pipeline),
    ]);
    const checks: Array<[string, (stage: NamedStage) => boolean]> = [];
    for (const [flag, permission] of Object.entries(STAGE_FLAGS)) {
      checks.push([flag, await this.#stageCheck(permission, pipeline)]);
    }
    const flagsOf = (stage: NamedStage) =>
      Object.fromEntries(
        checks.map(([flag, may]) => [flag, may(stage)]),
      ) as Record<keyof StagePermissions, boolean>;
    return {
      createFreight,
      refresh,
      reject: stages.length > 0 && stages.every(it => flagsOf(it).reject),
      stage: flagsOf,
    };
  }

  /** @param place - follows the name of the permission, and ends the sentence */
  denial(permission: Permission, place: string): NotAllowedError {
    const message = `Permission denied: requires ${permission.name}${place}`;
    const advice = this.#sources.explainDenial(permission);
    return new NotAllowedError(advice ? `${message} ${advice}` : message);
  }

  #environments(): Promise<Environments> {
    this.#cachedEnvironments ??= this.#sources.environments();
    return this.#cachedEnvironments;
  }

  async #mayInPipeline(
    permission: PipelinePermission,
    pipeline: PipelineIdentity,
  ): Promise<boolean> {
    const resource = await this.#resource(pipeline);
    const decision = await this.#decision(permission);
    return (
      resource !== undefined &&
      this.#sources.appliesToPipeline(decision, resource)
    );
  }

  async #stageCheck(
    permission: StagePermission,
    pipeline: PipelineIdentity,
  ): Promise<(stage: NamedStage) => boolean> {
    const resource = await this.#resource(pipeline);
    const decision = await this.#decision(permission);
    const environments = await this.#environments();
    // Otherwise, a user could rename a stage, act in it, and rename it back.
    return ({ name: current, formerNames = [], labels, environment }) =>
      resource !== undefined &&
      [current, ...formerNames].every(name =>
        this.#sources.appliesToStage(decision, {
          pipeline: resource,
          name,
          labels,
          environment: environments.find(environment),
        }),
      );
  }

  async #decision(permission: PromotionsPermission): Promise<PolicyDecision> {
    this.prepare([permission]);
    this.#decidePending();
    return this.#decisions.get(permission.name)!;
  }

  #decidePending(): void {
    const pending = [...this.#pending.values()];
    this.#pending.clear();
    if (pending.length > 0) {
      const all = this.#sources.decide(pending);
      pending.forEach(({ name }, index) => {
        const decision = all.then(decisions => decisions[index]);
        // Prevent an unhandled rejection if the decision is never awaited.
        decision.catch(() => {});
        this.#decisions.set(name, decision);
      });
    }
  }

  async #resource(
    pipeline: PipelineIdentity,
  ): Promise<PipelineResource | undefined> {
    const { id, entityRef } = pipeline;
    await this.#load([entityRef]);
    const owners = pipeline.lastOwners ?? this.#owners.get(entityRef);
    return owners && { id, entityRef, owners };
  }

  async #load(entityRefs: string[]): Promise<void> {
    const missing = [...new Set(entityRefs)].filter(
      ref => !this.#owners.has(ref),
    );
    if (missing.length > 0) {
      const found = await this.#sources.owners(missing);
      missing.forEach((ref, index) => this.#owners.set(ref, found[index]));
    }
  }
}
