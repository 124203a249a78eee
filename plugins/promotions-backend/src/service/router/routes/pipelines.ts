import { NotAllowedError } from '@backstage/errors';
import {
  ArchivedRecord,
  environmentManagePermission,
  PipelineSummary,
  PromotionChanges,
  promotionCreatePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  resolveFreight,
  withFreightIds,
} from '../../../engine/queries/resolveFreight';
import {
  changesBetweenIds,
  freightChanges,
} from '../../../integrations/comparison/freightChanges';
import { canonicalRef } from '../../../lib/entityRef';
import { mapInSlices, runInSlices } from '../../../lib/timeSlices';
import { Caller } from '../../../permissions/Caller';
import {
  boardDecisions,
  VisiblePipeline,
} from '../../../permissions/visibility';
import { pageOfVisible } from '../../../permissions/visibility/paging';
import { DEFAULT_PAGE_SIZE, Handlers } from '../handlers';
import { historyQuery } from '../historyQuery';
import { RouterStore } from '../store';
import { HandlerSources } from '../HandlerSources';

const DEFAULT_BOARD_FREIGHT = 50;

export function pipelineHandlers({
  engine,
  store,
  changes,
  validator,
  readiness,
  grantAudit,
  lookup,
}: HandlerSources): Handlers {
  return {
    async listPipelines({ caller, query }) {
      const { state, limit = DEFAULT_PAGE_SIZE, cursor } = query;
      const entityRef =
        query.entityRef && canonicalRef(query.entityRef, 'query.entityRef');
      // One entity has few pipelines. Otherwise, restrict the query to readable
      // entities if they are known.
      const entityRefs = entityRef
        ? undefined
        : await caller.readableEntities();
      const readPage = () =>
        pageOfVisible({
          limit,
          cursor,
          list: part =>
            store.listPipelines({ ...part, entityRef, entityRefs, state }),
          visible: items => caller.readable(items),
        });
      let page = await readPage();
      const isUnfiltered = state === undefined && cursor === undefined;
      if (
        entityRef &&
        isUnfiltered &&
        page.items.every(it => it.state === 'Archived')
      ) {
        await lookup?.lookUp(entityRef);
        page = await readPage();
      }
      const items = await Promise.all(
        page.items.map(pipeline => narrowedSummary(store, caller, pipeline)),
      );
      return { ...page, items };
    },

    getPipeline: async ({ pipeline }) =>
      (await pipeline.narrowing()).summary(pipeline.summary),

    async getBoard({ caller, pipeline, query }) {
      const { freightLimit = DEFAULT_BOARD_FREIGHT, freightCursor } = query;
      const board = await engine.board(
        pipeline.id,
        { freightLimit, freightCursor },
        await caller.permissionsIn(pipeline.summary, pipeline.allStages),
        {
          ...caller.actor,
          hidden: await pipeline.hiddenNames(),
          seesStage: (id, stage) => pipeline.seesStage(id, stage),
        },
      );
      return (await pipeline.narrowing(boardDecisions(board))).board(board);
    },

    async refreshPipeline({ pipeline }) {
      const refreshed = await engine.refresh(pipeline.id);
      return (await pipeline.narrowing()).summary(refreshed);
    },

    async validateDocument({ entity, body: { document } }) {
      const validation = await validator.validate(entity, document);
      return validation.errors.length > 0
        ? validation
        : {
            ...validation,
            errors: await readiness.listAccessErrors(entity, document),
          };
    },

    checkDocumentReadiness: ({ entity, body }) =>
      readiness.checkDocument(entity, body.document),

    getStageReadiness({ pipeline, params }) {
      const { name } = pipeline.stageFromPath(params.stage);
      // Its messages quote the document, and can name other stages.
      if (!pipeline.view.everything) {
        throw new NotAllowedError(
          `Permission denied: requires ${stageReadPermission.name} in all stages.`,
        );
      }
      return readiness.checkStage(pipeline.id, name);
    },

    async getDocumentWarnings({ caller, pipeline: { view, summary } }) {
      const isAdministrator = await caller.may(environmentManagePermission);
      const ofGrants = isAdministrator && (await grantAudit?.of(summary.id));
      // Warnings quote the document, which names all stages.
      const own = view.everything ? await validator.warningsOf(summary) : [];
      return { warnings: [...own, ...(ofGrants || [])] };
    },

    async getDecisions({ pipeline, actor, query }) {
      if (query.stage !== undefined) {
        pipeline.stageFromPath(query.stage);
      }
      const { limit = query.cursor ? DEFAULT_PAGE_SIZE : undefined } = query;
      const { items, ...page } = await engine.decisions(
        pipeline.id,
        await withFreightIds(store, pipeline.id, { ...query, limit }),
        actor,
      );
      const visible = items.filter(({ stage }) => pipeline.view.sees(stage));
      const narrow = await pipeline.narrowing(visible);
      const narrowed = await runInSlices(
        mapInSlices(visible, each => narrow.decision(each)),
      );
      return { ...page, items: narrowed };
    },

    async getChanges({ pipeline, query }) {
      pipeline.stageFromPath(query.stage);
      const request = await withFreightIds(store, pipeline.id, query);
      return freightChanges(changes, pipeline.id, request);
    },

    async compareFreight({ pipeline: { id }, query }) {
      const from = (await resolveFreight(store, id, query.from)).id;
      const to = (await resolveFreight(store, id, query.to)).id;
      return changesBetweenIds(changes, id, { from, to });
    },

    async listTimeline({ pipeline, query }) {
      const page = await store.listTimeline(
        pipeline.id,
        await historyQuery(store, pipeline, query),
      );
      const narrow = await pipeline.narrowing(page.items);
      return { ...page, items: page.items.map(each => narrow.entry(each)) };
    },

    async listArchive({ caller, pipeline, query }) {
      const page = await store.listArchive(
        pipeline.id,
        await historyQuery(store, pipeline, query),
      );
      const narrow = await pipeline.narrowing(page.items);
      const items = await Promise.all(
        page.items.map(each =>
          withPermittedDiffs(caller, pipeline, narrow.archived(each)),
        ),
      );
      return { ...page, items };
    },
  };
}

async function narrowedSummary(
  store: RouterStore,
  caller: Caller,
  summary: PipelineSummary,
): Promise<PipelineSummary> {
  if (await caller.seesEverything(summary)) {
    return summary;
  }
  const pipeline = await VisiblePipeline.of(store, caller, summary);
  return (await pipeline.narrowing()).summary(summary);
}

/** Removes the diffs of an archived promotion, unless the caller may promote. */
async function withPermittedDiffs(
  caller: Caller,
  pipeline: VisiblePipeline,
  archived: ArchivedRecord,
): Promise<ArchivedRecord> {
  const { record, stage: name = '' } = archived;
  const changes = record.changes as PromotionChanges | undefined;
  const stage = pipeline.findStage(name);
  return !changes ||
    (stage &&
      (await caller.mayInStage(
        promotionCreatePermission,
        pipeline.summary,
        stage,
      )))
    ? archived
    : {
        ...archived,
        record: { ...record, changes: { source: changes.source } },
      };
}
