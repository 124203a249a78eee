import { createHash } from 'node:crypto';
import { Basis, ProjectionStore } from '../../database/fleet/ProjectionStore';
import { Projected } from '../../database/fleet/types';
import { listHeldFreight } from '../../database/pipelines/versionRecords';
import { inBatches } from '../../database/sql/rows';
import { querySnapshot, readSnapshots } from '../../engine/changePipeline';
import {
  project,
  projectDocument,
  ProjectedDocument,
  PROJECTION_VERSION,
  RowRules,
} from './project';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** Pipelines per transaction. SQLite's only connection is occupied meanwhile. */
const READ_BATCH_SIZE = 20;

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
  const sources = await store.read(ids);
  const outdated = sources.filter(
    ({ state, stored }) => state !== 'Archived' && !(reusesStages && stored),
  );
  const documents = new Map<string, ProjectedDocument | undefined>(
    sources.map(it => [it.id, outdated.includes(it) ? undefined : it.stored]),
  );
  const reader = withoutSetup(access);
  for (const batch of inBatches(outdated, READ_BATCH_SIZE)) {
    const times = new Map(batch.map(it => [it.id, it.updatedAt]));
    const snapshots = await readSnapshots(reader, [...times.keys()]);
    const ranks = await store.countNewer(
      snapshots.flatMap(it =>
        [...new Set(listHeldFreight(it))].map<[string, string]>(id => [
          it.pipelineId,
          id,
        ]),
      ),
    );
    for (const snapshot of snapshots) {
      const { pipelineId: id } = snapshot;
      const document = await querySnapshot(reader, snapshot, it =>
        projectDocument(it, ranks.get(id) ?? new Map(), times.get(id)!),
      );
      documents.set(id, document);
    }
  }
  return sources.map(it => project(it, documents.get(it.id), freezes));
}

/** Only this replica knows the results of setup checks, so no row shows them. */
export function withoutSetup(access: PipelineAccess): PipelineAccess {
  return { ...access, setup: undefined };
}
