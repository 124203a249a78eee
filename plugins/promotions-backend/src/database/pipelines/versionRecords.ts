import {
  allReports,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { keyIn } from '../sql/dialect';
import { toCurrent } from '../stageRuns/stays';
import { TABLES } from '../tables';
import { freight } from '../tables/freight';
import { Row } from '../tables/Table';
import { readDeclared } from './declared';

export type StoredVersions = Awaited<
  ReturnType<typeof readVersionRecords>
>[number];

/**
 * Reads which versions are promoted, in git and running, for any number of pipelines.
 *
 * @param extra - IDs of further freight to read
 */
export async function readVersionRecords(
  tx: Knex,
  ids: string[],
  extra: string[] = [],
) {
  const read = async (rows: Knex.QueryBuilder) => {
    const all: Row[] = await rows.where(keyIn(tx, 'pipeline_id', ids));
    return (id: string) => all.filter(row => row.pipeline_id === id);
  };
  const stays = await read(tx('stays').whereRaw('is_current'));
  const targets = await read(tx('target_states'));
  const observed = await read(tx('conditions').whereNotNull('workloads'));
  const desired = await read(tx('desired_states'));
  const runs = await read(tx('stage_runs').whereRaw("state = 'Progressing'"));
  const records = (await readDeclared(tx, ids)).map(({ id, pipeline }) => ({
    id,
    pipeline,
    current: toCurrent(stays(id)),
    targets: TABLES.targets.fromRows(targets(id)),
    conditions: TABLES.conditions.fromRows(observed(id)),
    desiredStates: TABLES.desiredStates.fromRows(desired(id)),
    openRuns: TABLES.runs.fromRows(runs(id)),
  }));
  const named = await read(
    tx('freight').where(
      keyIn(tx, 'id', [...extra, ...records.flatMap(listHeldFreight)]),
    ),
  );
  return records.map(it => ({
    ...it,
    freight: freight.fromRows(named(it.id)),
  }));
}

/** Lists the IDs of the freight that is promoted, in git or running. */
export function listHeldFreight({
  current,
  desiredStates,
  targets,
}: Pick<PipelineSnapshot, 'current' | 'desiredStates' | 'targets'>): string[] {
  return [
    ...[...current, ...desiredStates].flatMap(it => it.freight),
    ...targets
      .flatMap(allReports)
      .flatMap(it => [it.running ?? [], it.freight ?? []].flat()),
  ];
}
