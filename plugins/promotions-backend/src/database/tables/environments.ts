import { Environment } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { Selection, sortedBy } from '../sql/batchedReads';
import { fromJson } from '../sql/rows';

export interface EnvironmentRow {
  id: string;
  name: string;
  position: number;
  definition: string;
}

/** Selects all environments; there are only a few. */
export function selectEnvironments(tx: Knex): Selection<EnvironmentRow> {
  return {
    columns: ['id', 'name', 'position', 'definition'],
    rows: tx('environments'),
  };
}

/** Lists the stored environments, strictest last. */
export async function listEnvironments(tx: Knex): Promise<Environment[]> {
  return toEnvironments(await tx<EnvironmentRow>('environments'));
}

/** Converts rows and sorts them, strictest last. */
export function toEnvironments(rows: EnvironmentRow[]): Environment[] {
  return sortedBy(rows, ['position', 'id']).map(({ definition, ...row }) => ({
    ...fromJson<Omit<Environment, keyof EnvironmentRow>>(definition),
    ...row,
  }));
}
