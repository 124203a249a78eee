import { createHash } from 'node:crypto';
import { Environments } from '../../outbound/environments/Environments';
import { ProjectionStore } from '../../database/fleet/ProjectionStore';
import { Projected } from '../../database/fleet/types';
import { VersionStore } from '../../database/versions/VersionStore';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { project, PROJECTION_VERSION } from './project';

/**
 * Rebuilds stale rows. Needs no change notifications, because every change
 * increments the pipeline's revision.
 */
export async function* projectChanges(
  store: ProjectionStore,
  readEnvironments: () => Promise<Environments>,
): AsyncGenerator<void> {
  const environments = await readEnvironments();
  const basis = createHash('sha256')
    .update(JSON.stringify([PROJECTION_VERSION, environments.all]))
    .digest('base64url')
    .slice(0, 16);
  for await (const ids of store.stale(basis)) {
    yield;
    await store.save(await buildRows(store, ids, environments), basis);
  }
}

/** Builds rows from the current state of the pipelines without storing them. */
export async function buildRows(
  store: ProjectionStore,
  ids: string[],
  environments: Environments,
): Promise<Projected[]> {
  const sources = await store.read(ids);
  return runInSlices(
    mapInSlices(sources, source => project(source, environments)),
  );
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
