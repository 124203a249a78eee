import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  NewTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { fromJson } from '../sql/rows';
import { PipelineRow } from '../tables/pipelines';
import { environmentsIn } from '../transactionContext';

/**
 * Lists the stages that a new document makes external. A stage that replaces
 * another for the same files or objects has that one's name among its former names.
 */
export function listMadeExternal(
  before: PipelineRow | undefined,
  after: PipelineRow | undefined,
): Array<{ name: string; formerName: string }> {
  if (
    !before?.document ||
    !after?.document ||
    before.document === after.document
  ) {
    return [];
  }
  const earlier = fromJson<Pipeline>(before.document).stages;
  return fromJson<Pipeline>(after.document)
    .stages.filter(it => it.external)
    .flatMap(({ name, formerNames = [] }) => {
      const former =
        earlier.find(it => it.name === name) ??
        earlier.find(it => formerNames.includes(it.name));
      return former && !former.external
        ? { name, formerName: former.name }
        : [];
    });
}

export function describeMadeExternal({ name }: { name: string }): string {
  return `${name} was made external, so its requirements are no longer enforced.`;
}

/** Returns the timeline entries for the stages that a new document makes external. */
export async function buildMadeExternalEntries(
  tx: Knex,
  before: PipelineRow | undefined,
  after: PipelineRow,
  now: Date,
): Promise<NewTimelineEntry[]> {
  const stages = listMadeExternal(before, after);
  if (!before?.document || stages.length === 0) {
    return [];
  }
  const { memberships } = (await environmentsIn(tx)).assign(
    fromJson<Pipeline>(before.document),
    { id: before.id, entityRef: before.entity_ref },
  );
  return stages.map(stage => ({
    at: now.toISOString(),
    kind: 'stage.madeExternal',
    actor: ENGINE_ACTOR,
    stage: stage.name,
    message: describeMadeExternal(stage),
    data: { environment: memberships.get(stage.formerName)?.environment.name },
  }));
}
