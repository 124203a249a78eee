import { NotFoundError } from '@backstage/errors';
import {
  Board,
  Decision,
  FreightWithStatus,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isStale,
  promotionName,
  requireFreight,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { firstPageOf } from '../../database/freight/freight';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { Store } from '../../database/Store';
import { readAsks } from './boardAsks';
import { buildStage } from './boardStage';
import { queryPipeline } from '../changePipeline';
import { withSetupShown } from '../setup';
import { EngineSnapshot, Contacts } from '../administration/rules';
import { BoardPermissions, Viewer } from '../callers';
import { withApprovals } from './freightApprovals';
import { DiscoveryNotes, readDiscoveryNotes } from './discoveryNotes';
import { hideWriters } from './hideWriters';
import { namedFreight } from './namedFreight';
import { PipelineAccess } from '../PipelineAccess';

/** @throws NotFoundError */
export async function readBoard(
  access: PipelineAccess,
  pipelineId: string,
  query: { freightLimit: number; freightCursor?: string },
  permissions: BoardPermissions,
  /** Decisions are computed as if the viewer requested the promotion. */
  viewer: Viewer,
): Promise<Board> {
  const { store, now } = access;
  const { freightLimit: limit, freightCursor: cursor } = query;
  const build = async (snapshot: EngineSnapshot) => {
    const discovery = await readDiscoveryNotes(store, snapshot);
    return runInSlices(
      buildBoard({
        snapshot: {
          ...snapshot,
          // The text of a note can change while the snapshot stays cached.
          originNotes: discovery.originNotes ?? [],
          changeReadings: await hideWriters(
            store,
            snapshot.changeReadings,
            viewer,
          ),
        },
        freight: await readBoardFreight(store, snapshot, { limit, cursor }),
        discovery,
        asks: await readAsks(store, snapshot, now()),
        permissions,
        contacts: access.configured.contacts,
        now: now(),
        viewer,
      }),
    );
  };
  const show = async (snapshot: EngineSnapshot) =>
    build(await withSetupShown(access.setup, snapshot));
  const board = await queryPipeline(access, pipelineId, show, {
    recent: limit,
    forDisplay: true,
  });
  if (board) {
    return board;
  }
  const undeclared = await store.getPipeline(pipelineId);
  if (!undeclared) {
    throw new NotFoundError(`There is no pipeline ${pipelineId}.`);
  }
  return emptyBoard(undeclared, permissions, now());
}

/** The page of freight on a board. */
interface BoardFreight {
  items: FreightWithStatus[];
  total: number;
  nextCursor?: string;
}

/**
 * Reads a page of the pipeline's freight. Reuses the snapshot's freight where
 * possible, which saves a query and keeps it consistent with the decisions.
 */
async function readBoardFreight(
  store: Store,
  snapshot: EngineSnapshot,
  query: { limit: number; cursor?: string },
): Promise<BoardFreight> {
  const { pipelineId, freight, isWhole, gaps } = snapshot;
  const { freightTotal: total = freight.length } = snapshot;
  if ((isWhole || gaps) && query.cursor === undefined) {
    return { ...firstPageOf(freight, query.limit, total), total };
  }
  const page = await store.listFreightIds(pipelineId, query);
  requireFreight(snapshot, { freight: page.items });
  const byId = new Map(freight.map(item => [item.id, item]));
  const items = page.items.flatMap(id => byId.get(id) ?? []);
  return items.length === page.items.length
    ? { ...page, items, total }
    : { ...(await store.listFreight(pipelineId, query)), total };
}

/**
 * Builds the {@link Board} of a pipeline. Yields to the event loop after each
 * stage.
 */
export function* buildBoard(options: {
  snapshot: EngineSnapshot;
  freight: BoardFreight;
  discovery?: DiscoveryNotes;
  asks: Decision[];
  permissions: BoardPermissions;
  contacts?: Contacts;
  now: Date;
  viewer: Pick<Viewer, 'ref' | 'hidden'>;
}): Generator<void, Board> {
  const { snapshot, freight, discovery, permissions, now } = options;
  const createFreight =
    permissions.createFreight && !snapshot.pipeline.generated;
  const stages = yield* mapInSlices(snapshot.pipeline.stages, stage =>
    buildStage({ ...options, stage }),
  );
  const approvals = yield* mapInSlices(snapshot.approvals, approval =>
    isStale(snapshot, approval) ? { ...approval, stale: true } : approval,
  );
  return {
    ...emptyBoard(snapshot.summary, { ...permissions, createFreight }, now),
    ...(snapshot.pausedSince && { automationPaused: true }),
    origins: snapshot.pipeline.origins.map(origin => origin.name),
    ...discovery,
    stages,
    ...listStageless(snapshot),
    freight: withApprovals(freight.items, approvals),
    namedFreight: withApprovals(
      namedFreight(stages, freight.items, snapshot.freight),
      approvals,
    ),
    freightTotal: freight.total,
    nextFreightCursor: freight.nextCursor,
  };
}

/** Lists the promotions that are still open, although their stage is gone. */
function listStageless(
  snapshot: EngineSnapshot,
): Pick<Board, 'inRemovedStages'> {
  const inRemovedStages = snapshot.promotions
    .filter(
      it =>
        !it.finishedAt &&
        !snapshot.pipeline.stages.some(({ name }) => name === it.stage),
    )
    .map(it => ({
      promotionId: it.id,
      stage: it.stage,
      message: `${
        it.stage
      } was removed from the pipeline, but the ${promotionName(
        snapshot,
        it,
      )} has not ended.`,
    }));
  return inRemovedStages.length > 0 ? { inRemovedStages } : {};
}

/** The board of a pipeline whose document has never been valid. */
function emptyBoard(
  summary: PipelineSummary,
  permissions: BoardPermissions,
  now: Date,
): Board {
  return {
    pipeline: summary,
    at: now.toISOString(),
    origins: [],
    stages: [],
    freight: [],
    freightTotal: 0,
    permissions: {
      createFreight: permissions.createFreight,
      refresh: permissions.refresh,
      reject: permissions.reject,
    },
  };
}
