import { NotFoundError } from '@backstage/errors';
import { Environment } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { environmentState, recordStoredRule } from '../changeLog/rules';
import { wakePipelines } from '../pipelines/pipelineLinks';
import { toJson } from '../sql/rows';
import { assertUnmodified, guardName, Precondition } from './conflicts';
import { EnvironmentRow, toEnvironments } from '../tables/environments';

/**
 * Creates or updates an environment. Wakes all pipelines, because any stage may
 * now belong to a different environment.
 *
 * @throws ConflictError if the name is taken or the precondition fails
 */
export async function saveEnvironment(
  tx: Knex,
  { expectedUpdatedAt, ...environment }: Environment & Precondition,
  now: Date,
): Promise<void> {
  const { id, name, position, ...definition } = environment;
  const stored = await lockEnvironment(tx, id);
  if (expectedUpdatedAt !== undefined) {
    if (!stored) {
      throw new NotFoundError(`Unknown environment ${id}.`);
    }
    assertUnmodified('environment', stored, expectedUpdatedAt);
  }
  const row = { id, name, position, definition: toJson(definition) };
  await guardName('environment', name, () =>
    tx<EnvironmentRow>('environments').insert(row).onConflict('id').merge(),
  );
  await recordStoredRule(
    tx,
    environmentState,
    { before: stored, after: environment },
    { actor: environment.updatedBy ?? environment.createdBy, now },
  );
  await wakePipelines(tx, now, undefined);
}

/**
 * Deletes an environment and wakes all pipelines. Returns false if it did not
 * exist.
 */
export async function deleteEnvironment(
  tx: Knex,
  id: string,
  now: Date,
  actor: string,
): Promise<boolean> {
  const before = await lockEnvironment(tx, id);
  await tx<EnvironmentRow>('environments').where({ id }).delete();
  await recordStoredRule(tx, environmentState, { before }, { actor, now });
  await wakePipelines(tx, now, undefined);
  return before !== undefined;
}

async function lockEnvironment(tx: Knex, id: string) {
  return toEnvironments(
    await tx<EnvironmentRow>('environments').where({ id }).forUpdate(),
  ).at(0);
}
