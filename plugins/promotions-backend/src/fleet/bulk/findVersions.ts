import {
  Page,
  PipelineName,
  Stage,
  VersionHit,
  VersionPlace,
  VersionQuery,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fleetEnvironment,
  freightVersions,
  isControlFlow,
  isRunOf,
  readServing,
  readVersionFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { VersionSearch } from '../../planner/versions/search/VersionSearch';
import { Caller } from '../../permissions/Caller';
import { StoredVersions } from '../../database/pipelines/versionRecords';
import { Store } from '../../database/Store';
import { pageOfVisible } from '../../permissions/visibility/paging';
import { StoredPlace } from '../../database/versions/VersionStore';
import { Fleet } from '../scope';

const DEFAULT_PAGE_SIZE = 25;

/**
 * Maximum number of freight items shown per pipeline that are not currently in
 * any stage.
 */
const MAX_INACTIVE_FREIGHT = 10;

/**
 * Finds the stages where matching freight is running, has run or is waiting.
 *
 * @throws InputError
 */
export async function findVersions(
  { store, fleet }: { store: Pick<Store, 'readDeclared'>; fleet: Fleet },
  caller: Caller,
  query: VersionQuery,
): Promise<Page<VersionHit>> {
  const search = new VersionSearch(query.search);
  const entityRefs = await caller.readableEntities();
  const { versions } = fleet;
  const page = await pageOfVisible({
    limit: query.limit ?? DEFAULT_PAGE_SIZE,
    cursor: query.cursor,
    list: part => versions.pipelines(search, { ...part, entityRefs }),
    visible: items => caller.readable(items),
  });
  const seen = await withVisibleStages(store, caller, page.items);
  const ids = page.items.map(({ id }) => id);
  const found = await versions.findFreight(search, ids);
  const sources = await versions.sources(
    page.items.flatMap(it =>
      forPipeline(it, found).slice(0, MAX_INACTIVE_FREIGHT),
    ),
  );
  const stored = await versions.places(ids);
  const present = sources.flatMap(source =>
    (source.pipeline?.stages ?? []).flatMap(stage =>
      presentIn(source, stage, forPipeline(source, stored)),
    ),
  );
  const details = await versions.details(
    seen.flatMap(({ pipeline, stages }) => {
      const now = forPipeline(pipeline, present);
      return forPipeline(pipeline, found).filter(
        ({ freight }, index) =>
          index < MAX_INACTIVE_FREIGHT ||
          placesOf(freight, stages, now).length > 0,
      );
    }),
  );
  const known = [...present, ...details.places];
  const items = seen.map(({ pipeline, stages }) => {
    const visibleFreight = forPipeline(pipeline, details.freight);
    const names = freightVersions(visibleFreight);
    const places = forPipeline(pipeline, known);
    const rejections = forPipeline(pipeline, details.rejections).filter(
      ({ stage }) => !stage || stages.some(({ name }) => name === stage),
    );
    return {
      pipeline,
      total: forPipeline(pipeline, found).length,
      freight: visibleFreight.map((freight, index) => ({
        id: freight.id,
        version: names[index],
        artifacts: search.foundIn(freight),
        places: placesOf(freight.id, stages, places),
        withdrawn: freight.withdrawn,
        rejections: rejections
          .filter(rejection => rejection.freight === freight.id)
          .map(({ stage, reason, by, at }) => ({ stage, reason, by, at })),
      })),
    };
  });
  return { ...page, items };
}

/** Lists what a stage runs or is deploying, followed by its stored places. */
function presentIn(
  source: StoredVersions,
  stage: Stage,
  stored: StoredPlace[],
) {
  const inStage = <T extends { stage: string }>(items: T[]) =>
    items.filter(item => item.stage === stage.name);
  const current = inStage(source.current);
  const place = (freight: string, state: StoredPlace['state']) => {
    const since = current.find(it => it.freight === freight)?.since;
    return { pipelineId: source.id, stage: stage.name, freight, state, since };
  };
  const facts = readVersionFacts(source, stage);
  const { overwritten } = facts;
  const isDeploying =
    inStage(source.openRuns).some(run =>
      current.some(it => isRunOf(run, it)),
    ) && !inStage(source.targets).some(it => it.drift && it.expected);

  const arriving = current.filter(
    it => isDeploying && !overwritten.includes(it.freight),
  );
  return [
    ...readServing(facts).freight.map(id => place(id, 'runs')),
    ...arriving.map(({ freight }) => place(freight, 'arrives')),
    ...inStage(stored).filter(
      it => it.state !== 'reported' || !overwritten.includes(it.freight),
    ),
  ];
}

function forPipeline<T extends { pipelineId: string }>(
  { id }: { id: string },
  all: T[],
) {
  return all.filter(({ pipelineId }) => pipelineId === id);
}

/**
 * Returns the first matching place in each stage. Nothing runs in a
 * control-flow stage.
 */
function placesOf(
  freight: string,
  stages: Stage[],
  known: StoredPlace[],
): VersionPlace[] {
  const own = known.filter(place => place.freight === freight);
  return stages.flatMap(stage => {
    const place = own.find(
      it =>
        it.stage === stage.name &&
        (!it.target || stage.targets.some(({ name }) => name === it.target)) &&
        (it.state === 'waits' || !isControlFlow(stage)),
    );
    return place
      ? {
          stage: stage.name,
          environment: fleetEnvironment(stage),
          state: place.state,
          since: place.since,
          rolledBackByHand: place.rolledBackByHand,
        }
      : [];
  });
}

/** Pairs each pipeline with the stages that the caller may read. */
export async function withVisibleStages(
  store: Pick<Store, 'readDeclared'>,
  caller: Caller,
  pipelines: PipelineName[],
) {
  const declared = await store.readDeclared(pipelines.map(({ id }) => id));
  return Promise.all(
    pipelines.map(async pipeline => {
      const document = declared.find(({ id }) => id === pipeline.id)?.pipeline;
      const all = await caller.stagesOf(pipeline, document);
      const view = await caller.stageView(pipeline, all);
      return { pipeline, stages: all.filter(({ name }) => view.sees(name)) };
    }),
  );
}
