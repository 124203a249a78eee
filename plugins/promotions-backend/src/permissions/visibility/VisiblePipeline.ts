import { InputError, NotFoundError } from '@backstage/errors';
import {
  Pipeline,
  PipelineSummary,
  Stage,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  NamedStage,
  stagesOfRequirement,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Caller } from '../Caller';
import { StageView } from '../StageView';
import { Store } from '../../database/Store';
import { runInSlices } from '../../lib/timeSlices';
import { decisionsIn } from './decisions';
import { Narrowing } from './Narrowing';
import { PipelineNameStore, resolvePipeline } from './resolvePipeline';

type ExternalStage = Required<NamedStage>;

/** The store methods that visibility checks need. */
export type VisibilityStore = PipelineNameStore &
  Pick<
    Store,
    'getPipelineDocument' | 'listStageNames' | 'getPipelineWithDocument'
  >;

/**
 * A pipeline and the stages of it that a caller may see. Hidden stages are
 * treated as nonexistent, so routes must resolve stages only through this
 * class.
 */
export class VisiblePipeline {
  readonly #others = new Map<string, Promise<VisiblePipeline | undefined>>();

  private constructor(
    private readonly store: VisibilityStore,
    private readonly caller: Caller,
    /** Not redacted. Narrow it before including it in a response. */
    readonly summary: PipelineSummary,
    /** All stages, including hidden ones, for pipeline-wide checks. */
    readonly allStages: Stage[],
    readonly view: StageView,
  ) {}

  /**
   * Opens a pipeline by ID or name. See {@link resolvePipeline}.
   *
   * @throws NotFoundError if the pipeline does not exist or the caller may not
   * see it, or InputError if the name is ambiguous
   */
  static async open(
    store: VisibilityStore,
    caller: Caller,
    idOrName: string,
  ): Promise<VisiblePipeline> {
    const opened = await store.getPipelineWithDocument(idOrName);
    if (!opened) {
      const named = await resolvePipeline(store, caller, idOrName);
      return VisiblePipeline.of(store, caller, named);
    }
    const summary = await caller.assertReadable(opened.summary);
    return VisiblePipeline.#of(store, caller, summary, opened.pipeline);
  }

  /** Returns undefined if the ID is unknown or the caller may not see it. */
  static async find(
    store: VisibilityStore,
    caller: Caller,
    id: string,
  ): Promise<VisiblePipeline | undefined> {
    const summary = await store.getPipeline(id);
    const [readable] = await caller.readable(summary ? [summary] : []);
    return readable && VisiblePipeline.of(store, caller, readable);
  }

  /** Wraps a pipeline that the caller is already known to have access to. */
  static async of(
    store: VisibilityStore,
    caller: Caller,
    summary: PipelineSummary,
  ): Promise<VisiblePipeline> {
    const document = await store.getPipelineDocument(summary.id);
    return VisiblePipeline.#of(store, caller, summary, document?.pipeline);
  }

  static async #of(
    store: VisibilityStore,
    caller: Caller,
    summary: PipelineSummary,
    declared: Pipeline | undefined,
  ): Promise<VisiblePipeline> {
    const stages = await caller.stagesOf(summary, declared);
    const view = await caller.stageView(summary, stages);
    return new VisiblePipeline(store, caller, summary, stages, view);
  }

  get id(): string {
    return this.summary.id;
  }

  /** The stages of the active document that the caller may see. */
  get stages(): Stage[] {
    return this.allStages.filter(({ name }) => this.view.sees(name));
  }

  findStage(name: string): Stage | undefined {
    return this.stages.find(candidate => candidate.name === name);
  }

  /** @throws InputError listing the stages that the caller may see */
  stage(name: string): Stage {
    const stage = this.findStage(name);
    if (!stage) {
      const names = this.stages.map(candidate => candidate.name);
      throw new InputError(
        `stage: unknown stage ${name}. Available stages: ${
          names.join(', ') || 'none'
        }.${this.#permissionHint()}`,
      );
    }
    return stage;
  }

  /**
   * Like {@link stage}, for a stage name in the URL path.
   *
   * @throws NotFoundError
   */
  stageFromPath(name: string): Stage {
    const stage = this.findStage(name);
    if (!stage) {
      throw new NotFoundError(
        `Stage ${name} not found.${this.#permissionHint()}`,
      );
    }
    return stage;
  }

  /**
   * Stage names to restrict list queries to. Undefined if the caller may see
   * all past and present stages.
   */
  get stageFilter(): string[] | undefined {
    return this.view.everything ? undefined : this.view.visible;
  }

  /**
   * Returns a {@link Narrowing} that redacts a response for the caller.
   *
   * @param response - must contain every decision that will be narrowed
   */
  async narrowing(response?: unknown): Promise<Narrowing> {
    const [hidden, hiddenExternalStages] = await Promise.all([
      this.hiddenNames(),
      this.#hiddenExternalStages(response),
    ]);
    return new Narrowing(
      this.view,
      hidden.size + hiddenExternalStages.size > 0
        ? named =>
            isExternal(named)
              ? hiddenExternalStages.has(keyOf(named))
              : hidden.has(named.stage)
        : undefined,
    );
  }

  /**
   * Returns the names of current and removed stages that the caller may not
   * see.
   */
  async hiddenNames(): Promise<ReadonlySet<string>> {
    if (this.view.everything) {
      return new Set();
    }
    const names = [
      ...this.allStages.map(({ name }) => name),
      ...(await this.store.listStageNames(this.id)),
    ];
    return new Set(names.filter(name => !this.view.sees(name)));
  }

  /** Whether the caller may see a stage of this or another pipeline. */
  async seesStage(pipelineId: string, stage: string): Promise<boolean> {
    if (pipelineId === this.id) {
      return this.view.sees(stage);
    }
    const other =
      this.#others.get(pipelineId) ??
      VisiblePipeline.find(this.store, this.caller, pipelineId);
    this.#others.set(pipelineId, other);
    return (await other)?.view.sees(stage) ?? false;
  }

  /** Depends only on the caller's permissions, so it reveals no hidden stage. */
  #permissionHint(): string {
    return this.view.everything
      ? ''
      : ` Stages are hidden without the permission ${stageReadPermission.name}.`;
  }

  async #hiddenExternalStages(response: unknown): Promise<Set<string>> {
    const named = await runInSlices(externalStagesIn(response));
    const visible = await Promise.all(
      [...named.values()].map(it => this.seesStage(it.pipelineId, it.stage)),
    );
    return new Set([...named.keys()].filter((_, index) => !visible[index]));
  }
}

/** Collects the distinct stages of other pipelines that decisions reference. */
function* externalStagesIn(
  response: unknown,
): Generator<void, Map<string, ExternalStage>> {
  const named = new Map<string, ExternalStage>();
  for (const { requirements } of decisionsIn(response)) {
    for (const stage of requirements.flatMap(stagesOfRequirement)) {
      if (isExternal(stage)) {
        named.set(keyOf(stage), stage);
      }
    }
    yield;
  }
  return named;
}

function isExternal(stage: NamedStage): stage is ExternalStage {
  return stage.pipelineId !== undefined;
}

function keyOf({ pipelineId, stage }: ExternalStage): string {
  return `${pipelineId}/${stage}`;
}
