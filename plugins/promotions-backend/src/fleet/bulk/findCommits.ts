import {
  CommitHit,
  CommitQuery,
  Page,
  Stage,
  apiLimits,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fleetEnvironment,
  isControlFlow,
  overwrittenFreight,
  readVersionFacts,
  toServingView,
  versionIn,
  versionsIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { VersionSearch } from '../../planner/versions/search/VersionSearch';
import { CommitStore, FoundCommit } from '../../database/versions/CommitStore';
import { readSnapshot, querySnapshot } from '../../engine/changePipeline';
import { ChangesAccess } from '../../integrations/comparison/freightChanges';
import { commitsIn } from '../../integrations/comparison/indexCommits';
import { Caller } from '../../permissions/Caller';
import { pageOfVisible } from '../../permissions/visibility/paging';
import { withVisibleStages } from './findVersions';
import { EngineSnapshot } from '../../engine/administration/rules';

/** Titles have no index, so only recent commits are scanned. */
const TITLE_SEARCH_MS = 365 * 86_400_000;
const MAX_WORDS = 20;

type State = CommitHit['stages'][number]['state'];

/**
 * Finds commits by hash or title, with the first version that contains each and
 * the stages that run it.
 *
 * @throws InputError
 */
export async function findCommits(
  changes: ChangesAccess,
  caller: Caller,
  query: CommitQuery,
): Promise<Page<CommitHit>> {
  const { store, now } = changes.access;
  const filter = {
    hash: new VersionSearch(query.search).hash,
    words: query.search.trim().toLowerCase().split(/\s+/, MAX_WORDS),
    wordsSince: now().getTime() - TITLE_SEARCH_MS,
  };
  const commits = new CommitStore(store.database);
  const entityRefs = await caller.readableEntities();
  const page = await pageOfVisible({
    limit: query.limit ?? apiLimits.commitHits,
    cursor: query.cursor,
    list: part => commits.find(filter, { ...part, entityRefs }),
    visible: async items => {
      const readable = await caller.readable(items.map(it => it.pipeline));
      return items.filter(({ pipeline }) => readable.includes(pipeline));
    },
  });
  const visible = await withVisibleStages(
    store,
    caller,
    page.items.map(({ pipeline }) => pipeline),
  );
  const snapshots = new Map<string, Promise<EngineSnapshot>>();
  const snapshotOf = (id: string) => {
    const snapshot =
      snapshots.get(id) ??
      readSnapshot(changes.access, id, {
        partial: true,
        freight: page.items.flatMap(it =>
          it.pipeline.id === id ? it.freight : [],
        ),
        forDisplay: true,
      });
    snapshots.set(id, snapshot);
    return snapshot;
  };
  const items = await Promise.all(
    page.items.map(async (found, index) =>
      querySnapshot(changes.access, await snapshotOf(found.pipeline.id), it =>
        toHit(changes, it, found, visible[index].stages),
      ),
    ),
  );
  return { ...page, items };
}

async function toHit(
  { comparer }: ChangesAccess,
  snapshot: EngineSnapshot,
  { freight: first, ...found }: FoundCommit,
  stages: Stage[],
): Promise<CommitHit> {
  const { repository, commit } = found;
  const freightOf = (id: string) => snapshot.freight.find(it => it.id === id);
  const origin = freightOf(first)?.origin;
  // Picks the stage's version of the commit's origin. A version of another origin
  // deploys other artifacts, so it is relevant only if it has overwritten that one.
  const relevantOf = (stage: Stage, ids: string[]) => {
    const overwritten = overwrittenFreight(stage, snapshot.current, freightOf);
    const isOwn = (id: string) => (freightOf(id)?.origin ?? origin) === origin;
    return overwritten.some(isOwn) ? ids.at(0) : ids.find(isOwn);
  };

  // Git decides, not the order of versions: a newer hotfix may lack the commit.
  const stateOfVersion = async (id: string): Promise<State> => {
    if (id === first) {
      return 'included';
    }
    const freight = freightOf(id);
    const [head] = freight ? commitsIn(freight, repository) : [];
    if (!head) {
      return 'unknown';
    }
    const comparison = await comparer.compare({
      snapshot,
      repository,
      from: commit,
      to: head.commit,
      limit: 1,
    });
    if ('message' in comparison) {
      return 'unknown';
    }
    return comparison.direction === 'forward' ? 'included' : 'missing';
  };

  const places = stages
    .filter(stage => !isControlFlow(stage))
    .filter(stage => stage.freight.some(it => it.origin === origin))
    .map(stage => {
      const serving = toServingView(readVersionFacts(snapshot, stage));
      const held = serving?.targets ?? [serving];
      const targets = held.map(it => ({
        id: it && relevantOf(stage, it.freight),
        value: it?.value,
        isKnown: it && !it.value,
      }));
      return { stage, targets };
    });
  const states = new Map(
    await Promise.all(
      distinct(places.flatMap(it => it.targets.map(({ id }) => id))).map(
        async id => [id, await stateOfVersion(id)] as const,
      ),
    ),
  );
  return {
    ...found,
    first: { id: first, version: versionIn(snapshot, first) },
    stages: places.map(({ stage, targets }) => ({
      stage: stage.name,
      environment: fleetEnvironment(stage),
      state: combine(
        targets.map(({ id, isKnown }) => {
          const withoutVersion = isKnown ? 'missing' : 'unknown';
          return id ? states.get(id)! : withoutVersion;
        }),
      ),
      versions: [
        ...versionsIn(snapshot, distinct(targets.map(({ id }) => id))),
        ...distinct(targets.map(({ value }) => value)),
      ],
    })),
  };
}

function combine(states: State[]): State {
  if (states.includes('unknown')) {
    return 'unknown';
  }
  return new Set(states).size > 1 ? 'partial' : states[0];
}

function distinct(values: Array<string | undefined>): string[] {
  return [...new Set(values.flatMap(value => value ?? []))];
}
