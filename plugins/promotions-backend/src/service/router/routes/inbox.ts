import {
  gateApprovePermission,
  gateOverridePermission,
  InboxItem,
  Page,
  StagePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import { OVERRIDE_WAIT } from '../../../planner/pass/requests';
import { Engine } from '../../../engine/createEngine';
import { Caller } from '../../../permissions/Caller';
import { WaitInStage } from '../../../database/Store';
import { RouterStore } from '../store';
import { pageOfVisible } from '../../../permissions/visibility/paging';
import { VisiblePipeline } from '../../../permissions/visibility';

/**
 * Maximum number of waits scanned for one page. Without it, a caller who may
 * approve everywhere but is named by no gate would load every pipeline.
 */
const MAX_WAITS = 200;

function keyOf(wait: {
  pipelineId: string;
  stage: string;
  freight: string;
  gate: string;
}): string {
  return [wait.pipelineId, wait.stage, wait.freight, wait.gate].join(' ');
}

/**
 * Filters waits to stages that the caller may see and act in, preserving
 * order. Opens no pipelines, and loads owners in one batch.
 */
async function approvable(
  { caller, store }: { caller: Caller; store: RouterStore },
  waits: WaitInStage[],
): Promise<WaitInStage[]> {
  const pipelines = new Map(
    waits.map(({ pipelineId: id, entityRef }) => [id, { id, entityRef }]),
  );
  const readable = await caller.readable([...pipelines.values()]);
  const readableById = new Map(
    readable.map(pipeline => [pipeline.id, pipeline]),
  );
  const environmentOf = await environmentsOf({ caller, store }, readableById);
  const allowed = await Promise.all(
    waits.map(async ({ pipelineId, stage: name, labels, gate }) => {
      const pipeline = readableById.get(pipelineId);
      if (!pipeline || !labels) {
        return false;
      }
      const environment = environmentOf(pipelineId, name);
      const stage = { name, labels, environment };
      const needed =
        gate === OVERRIDE_WAIT ? gateOverridePermission : gateApprovePermission;
      return (
        (await caller.mayInStage(stageReadPermission, pipeline, stage)) &&
        caller.mayInStage(needed, pipeline, stage)
      );
    }),
  );
  return waits.filter((_, index) => allowed[index]);
}

/**
 * Returns a lookup of stage environments. Reads documents only if environments
 * are declared.
 */
async function environmentsOf(
  { caller, store }: { caller: Caller; store: RouterStore },
  pipelines: ReadonlyMap<string, { id: string; entityRef: string }>,
): Promise<(pipelineId: string, stage: string) => string | undefined> {
  if (!(await caller.hasEnvironments())) {
    return () => undefined;
  }
  const found = new Map<string, string | undefined>();
  for (const { id, pipeline } of await store.readDeclared([
    ...pipelines.keys(),
  ])) {
    const stages = await caller.stagesOf(pipelines.get(id)!, pipeline);
    stages.forEach(({ name, environment }) =>
      found.set(`${id}/${name}`, environment),
    );
  }
  return (id, stage) => found.get(`${id}/${stage}`);
}

/** Request-scoped cache of the pipelines that have visible waits. */
class OpenPipelines {
  /** The value is undefined if the caller may no longer see the pipeline. */
  readonly #opened = new Map<string, VisiblePipeline | undefined>();

  constructor(
    private readonly sources: {
      engine: Engine;
      store: RouterStore;
      caller: Caller;
    },
  ) {}

  /**
   * Returns inbox items in the order of the waits. Each appears once, at the
   * wait of its first gate.
   */
  async itemsOf(waits: WaitInStage[]): Promise<InboxItem[]> {
    await this.#openAll(waits.map(({ pipelineId }) => pipelineId));
    const stages = new Map<string, Set<string>>();
    for (const { pipelineId, stage } of waits) {
      const before = stages.get(pipelineId) ?? new Set();
      stages.set(pipelineId, before.add(stage));
    }
    const items = new Map<string, InboxItem>();
    for (const [pipelineId, names] of stages) {
      for (const item of await this.#loadItems(pipelineId, [...names])) {
        const { stage, freight, gates } = item;
        const [gate = OVERRIDE_WAIT] = gates;
        items.set(
          keyOf({ pipelineId, stage, freight: freight.id, gate }),
          item,
        );
      }
    }
    return waits.flatMap(wait => items.get(keyOf(wait)) ?? []);
  }

  async #loadItems(pipelineId: string, stages: string[]): Promise<InboxItem[]> {
    const { engine, caller } = this.sources;
    const pipeline = this.#opened.get(pipelineId);
    const seen = stages.filter(stage => pipeline?.findStage(stage));
    if (!pipeline || seen.length === 0) {
      return [];
    }
    const stagesWith = async (permission: StagePermission) => {
      const may = await Promise.all(
        seen.map(name =>
          caller.mayInStage(permission, pipeline.summary, pipeline.stage(name)),
        ),
      );
      return seen.filter((_, index) => may[index]);
    };
    const items = await engine.inboxOf(
      pipelineId,
      await stagesWith(gateApprovePermission),
      await caller.asApprover(pipeline.summary, pipeline.allStages),
      await stagesWith(gateOverridePermission),
    );
    const narrow = await pipeline.narrowing(items);
    return items.map(item => narrow.inboxItem(item));
  }

  /** Opens the uncached pipelines with one catalog request. */
  async #openAll(ids: string[]): Promise<void> {
    const { store, caller } = this.sources;
    const missing = [...new Set(ids)].filter(id => !this.#opened.has(id));
    const found = await Promise.all(missing.map(id => store.getPipeline(id)));
    const readable = await caller.readable(
      found.filter(summary => summary !== undefined),
    );
    const opened = await Promise.all(
      readable.map(each => VisiblePipeline.of(store, caller, each)),
    );
    missing.forEach(id =>
      this.#opened.set(
        id,
        opened.find(pipeline => pipeline.id === id),
      ),
    );
  }
}

/**
 * Lists the approvals and overrides that the caller may give. Reads waits from
 * the store, filters them by permission, and gets the details from the engine.
 */
export async function listInbox(
  sources: { engine: Engine; store: RouterStore; caller: Caller },
  query: { limit: number; cursor?: string; pipeline?: string },
): Promise<Page<InboxItem>> {
  // Restrict the query to readable entities if they are known.
  const entityRefs = await sources.caller.readableEntities();
  const pipelines = new OpenPipelines(sources);
  const items: InboxItem[] = [];
  let { cursor } = query;
  for (let seen = 0; ;) {
    const page: Page<WaitInStage> = await pageOfVisible({
      limit: query.limit - items.length,
      cursor,
      list: each =>
        sources.store.listWaits({
          ...each,
          entityRefs,
          pipeline: query.pipeline,
          kind: 'approval',
        }),
      visible: waits => approvable(sources, waits),
    });
    items.push(...(await pipelines.itemsOf(page.items)));
    cursor = page.nextCursor;
    seen += page.items.length;
    if (
      cursor === undefined ||
      items.length >= query.limit ||
      seen >= MAX_WAITS
    ) {
      return { items, nextCursor: cursor };
    }
  }
}
