import { createHash } from 'node:crypto';
import { ProjectionStore } from '../../database/fleet/ProjectionStore';
import { Projected } from '../../database/fleet/types';
import { VersionStore } from '../../database/versions/VersionStore';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { project, PROJECTION_VERSION, RowRules } from './project';

/**
 * Rebuilds stale rows. Needs no change notifications, because every change
 * increments the pipeline's revision.
 */
export async function* projectChanges(
  store: ProjectionStore,
  readRules: () => Promise<RowRules>,
): AsyncGenerator<void> {
  const rules = await readRules();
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
  const basis = createHash('sha256')
    .update(
      JSON.stringify([PROJECTION_VERSION, rules.environments.all, scopes]),
    )
    .digest('base64url')
    .slice(0, 16);
  for await (const ids of store.stale(basis)) {
    yield;
    await store.save(await buildRows(store, ids, rules), basis);
  }
}

/** Builds rows from the current state of the pipelines without storing them. */
export async function buildRows(
  store: ProjectionStore,
  ids: string[],
  rules: RowRules,
): Promise<Projected[]> {
  const sources = await store.read(ids);
  return runInSlices(mapInSlices(sources, source => project(source, rules)));
}

/**
 * Indexes freight that replicas of the previous release keep adding during an
 * upgrade.
 */
export async function* indexOldFreight(
  store: VersionStore,
): AsyncGenerator<void> {
  while (await store.indexMore()) {
    yield;
  }
}
