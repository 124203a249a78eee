import { createHash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import pLimit from 'p-limit';
import { Basis, ProjectionStore } from '../../database/fleet/ProjectionStore';
import { Projected, RowSource } from '../../database/fleet/types';
import { listHeldFreight } from '../../database/pipelines/versionRecords';
import { VersionStore } from '../../database/versions/VersionStore';
import { PipelineAccess, queryPipeline } from '../../engine/changePipeline';
import {
  project,
  projectDocument,
  PROJECTION_VERSION,
  RowRules,
} from './project';

const MAX_CONCURRENT_READS = 4;

/**
 * Rebuilds stale rows, except those in which only the freezes are outdated.
 * Needs no change notifications, because every change increments the pipeline's
 * revision.
 *
 * @returns whether {@link projectFreezes} may have rows to rebuild
 */
export async function* projectChanges(
  access: PipelineAccess,
  readRules: () => Promise<RowRules>,
): AsyncGenerator<void, boolean> {
  const store = new ProjectionStore(access.store.database);
  const rules = await readRules();
  const basis = basisOf(rules);
  const build = (ids: string[]) => buildRows(access, ids, rules);
  yield* rebuild(store, store.changed(), basis, build);
  const outdated = await store.outdatedPart(basis);
  if (outdated === 'core') {
    yield* rebuild(store, store.outdated(basis, 'core'), basis, build);
  }
  return outdated !== undefined;
}

/** Rebuilds the rows that were built with other freezes. */
export async function* projectFreezes(
  access: PipelineAccess,
  readRules: () => Promise<RowRules>,
): AsyncGenerator<void> {
  const store = new ProjectionStore(access.store.database);
  const rules = await readRules();
  const basis = basisOf(rules);
  yield* rebuild(store, store.outdated(basis, 'freezes'), basis, ids =>
    buildRows(access, ids, rules, { reusesStages: true }),
  );
}

async function* rebuild(
  store: ProjectionStore,
  batches: AsyncIterable<string[]>,
  basis: Basis,
  build: (ids: string[]) => Promise<Projected[]>,
): AsyncGenerator<void> {
  for await (const ids of batches) {
    yield;
    await store.save(await build(ids), basis);
  }
}

function basisOf(rules: RowRules): Basis {
  // Windows are evaluated per request, so a row depends only on the scopes.
  const scopes = rules.freezes.map(
    ({ id, stages, labels, environments, entities, selection }) => [
      id,
      stages,
      labels,
      environments,
      entities,
      selection,
    ],
  );
  return {
    core: digest([PROJECTION_VERSION, rules.environments.all]),
    freezes: digest(scopes),
  };
}

function digest(value: unknown): string {
  return createHash('sha256')
    .update(JSON.stringify(value))
    .digest('base64url')
    .slice(0, 16);
}

/**
 * Builds rows from the snapshots that the board and the pass read, without
 * storing them. A snapshot can be newer than its row's revision, never older.
 */
export async function buildRows(
  access: PipelineAccess,
  ids: string[],
  { freezes }: RowRules,
  { reusesStages = false } = {},
): Promise<Projected[]> {
  const store = new ProjectionStore(access.store.database);
  // Setup checks call other systems, and no row shows their results.
  const load = ({ id, updatedAt }: RowSource) =>
    queryPipeline({ ...access, setup: undefined }, id, async snapshot =>
      projectDocument(
        snapshot,
        await store.countNewer(id, listHeldFreight(snapshot)),
        updatedAt,
      ),
    );
  const limit = pLimit(MAX_CONCURRENT_READS);
  const build = async (source: RowSource) => {
    // SQLite is synchronous, so yield to the event loop.
    await setImmediate();
    const isKnown =
      source.state === 'Archived' || (reusesStages && source.stored);
    return project(
      source,
      isKnown ? source.stored : await load(source),
      freezes,
    );
  };
  return Promise.all((await store.read(ids)).map(it => limit(build, it)));
}

/**
 * Indexes freight that replicas of the previous release keep adding during an
 * upgrade. Until then, snapshots of its pipeline cannot be partial.
 */
export async function* indexOldFreight(
  store: VersionStore,
): AsyncGenerator<void> {
  while (await store.indexMore()) {
    yield;
  }
}
