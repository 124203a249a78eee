import { createHash } from 'node:crypto';
import { Environments } from '../../outbound/environments/Environments';
import { ProjectionStore } from '../../database/fleet/ProjectionStore';
import { Projected } from '../../database/fleet/types';
import { VersionStore } from '../../database/versions/VersionStore';
import { eachInTurn, inTurns } from '../../lib/inTurns';
import { project, PROJECTION_VERSION } from './project';

/** Nobody has to tell of a change: each raises the revision of its pipeline. */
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
    await store.save(await makeRows(store, ids, environments), basis);
  }
}

/** Of the pipelines as they are now. Stores nothing. */
export async function makeRows(
  store: ProjectionStore,
  ids: string[],
  environments: Environments,
): Promise<Projected[]> {
  const sources = await store.read(ids);
  return inTurns(eachInTurn(sources, source => project(source, environments)));
}

/** During an upgrade, replicas of the earlier release go on adding freight. */
export async function* indexOldFreight(
  store: VersionStore,
): AsyncGenerator<void> {
  while (await store.indexMore()) {
    yield;
  }
}
