import { Entity, RELATION_OWNED_BY } from '@backstage/catalog-model';
import {
  ChangeLogEntry,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fleetEnvironment,
  TypedTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { createHash } from 'node:crypto';
import { Environments } from '../../outbound/environments/Environments';
import { isTemplateRef } from '../identityMatching/locations';
import { describeMadeExternal, listMadeExternal } from './madeExternal';
import { hasDeclaredDocument } from '../tables/generatedMark';
import { newId } from '../sql/ids';
import { fromJson, fromOptionalJson } from '../sql/rows';
import { environmentsIn } from '../transactionContext';
import { addEntries, digestOf, entriesOfCommit } from './entries';
import { describeChange } from './rules';
import { PipelineRow } from '../tables/pipelines';

/** Matches a URL that is pinned to a commit. */
const PINNED_COMMIT = /[/=]([0-9a-f]{40})(?:[/&]|$)/;

/** Returns the current names of a pipeline, for an entry to keep. */
export function namesOf(
  row: Pick<PipelineRow, 'id' | 'name' | 'entity_ref' | 'entity'>,
) {
  const { relations = [] } = fromJson<Partial<Entity>>(row.entity);
  return {
    pipelineId: row.id,
    pipelineName: row.name,
    entityRef: row.entity_ref,
    owners: relations
      .filter(({ type }) => type === RELATION_OWNED_BY)
      .map(({ targetRef }) => targetRef),
  };
}

/** Maps the stages of the stored document to their environments. */
export function stageEnvironments(
  row: PipelineRow,
  environments: Environments,
): Map<string, string> {
  const document = fromOptionalJson<Pipeline>(row.document);
  const identity = { id: row.id, entityRef: row.entity_ref };
  const stages = document
    ? environments.assign(document, identity).pipeline.stages
    : [];
  return new Map(stages.map(stage => [stage.name, fleetEnvironment(stage)]));
}

/** `before` is absent for a new pipeline, and `after` for a removed one. */
interface ChangedPipeline {
  before?: PipelineRow;
  after?: PipelineRow;
  actor?: string;
}

/**
 * Records the changes of valid documents, and of the entities that have them.
 * Omits generated documents, which control no deployment.
 */
export async function recordDocuments(
  tx: Knex,
  changed: ChangedPipeline[],
  now: Date,
): Promise<void> {
  const entries: ChangeLogEntry[] = [];
  let environments: Environments | undefined;
  for (const rows of changed) {
    const [before, after] = [rows.before, rows.after].map(row =>
      hasDeclaredDocument(row) ? row : undefined,
    );
    const row = after ?? before;
    const change = row && documentChange(before, after);
    if (change) {
      const known = (environments ??= await environmentsIn(tx));
      const affected = [before, after].flatMap(side =>
        side ? [...stageEnvironments(side, known).values()] : [],
      );
      entries.push({
        id: newId(now),
        at: now.toISOString(),
        kind: 'document',
        environments: [...new Set(affected)],
        ...namesOf(row),
        ...change,
        ...(after ? sourceOf(after, rows.actor) : { unknown: ['author'] }),
      });
    }
  }
  await addEntries(tx, entries);
}

function documentChange(before?: PipelineRow, after?: PipelineRow) {
  if (!before || !after) {
    return { outcome: after ? 'Created' : 'Deleted' } as const;
  }
  const isRestored = before.archived_at !== null;
  if (
    !isRestored &&
    before.document === after.document &&
    before.entity === after.entity
  ) {
    return undefined;
  }
  const [old, current] = [before, after].map(row => ({
    ...fromJson<Pipeline>(row.document!),
    // Policies select entities by these fields.
    entity: entityFields(fromJson(row.entity)),
  }));
  const change = describeChange(old, current);
  const message = [
    ...(isRestored
      ? ['Continues an earlier pipeline, and keeps its history.']
      : []),
    ...listMadeExternal(before, after).map(describeMadeExternal),
  ].join(' ');
  return isRestored
    ? { ...change, outcome: 'Created' as const, message }
    : change && { ...change, ...(message && { message }) };
}

function entityFields({ metadata, spec }: Partial<Entity>) {
  const { name, namespace, labels, tags } = metadata ?? {};
  return { name, namespace, labels, tags, ...spec };
}

/** Backstage's URL readers return neither the commit nor the author of a file. */
function sourceOf(
  row: PipelineRow,
  actor: string | undefined,
): Pick<ChangeLogEntry, 'document' | 'commits' | 'unknown' | 'actor'> {
  const location = row.document_url ?? row.ref;
  if (actor) {
    return { document: { location }, actor };
  }
  if (isTemplateRef(row.ref) || row.source === null) {
    return { document: { location }, unknown: ['author'] };
  }
  const blob = createHash('sha1')
    .update(`blob ${Buffer.byteLength(row.source)}\0${row.source}`)
    .digest('hex');
  const commit = PINNED_COMMIT.exec(location)?.[1];
  return {
    document: { location, blob },
    ...(commit && { commits: [{ commit }] }),
    unknown: commit ? ['author'] : ['author', 'commit'],
  };
}

/** Records the adoptions among new timeline entries. */
export async function recordAdoptions(
  tx: Knex,
  pipelineId: string,
  timeline: TypedTimelineEntry[],
): Promise<void> {
  const adoptions = timeline.filter(e => e.kind === 'stage.adopted');
  if (adoptions.length === 0) {
    return;
  }
  const [row] = await tx<PipelineRow>('pipelines').where({ id: pipelineId });
  const environments = stageEnvironments(row, await environmentsIn(tx));
  await addEntries(
    tx,
    adoptions.map(({ id, at, stage = '', actor, message, data }) => ({
      id,
      at,
      kind: 'outside',
      environments: [environments.get(stage) ?? stage],
      ...namesOf(row),
      stage,
      versions: [data.value],
      commits: data.commits.map(({ target: _, ...commit }) => commit),
      actor,
      outcome: 'Changed',
      message,
    })),
  );
}

/** Records the outside commits among new timeline entries, each only once. */
export async function recordOutsideChanges(
  tx: Knex,
  pipelineId: string,
  timeline: TypedTimelineEntry[],
): Promise<void> {
  const outside = timeline.filter(
    e =>
      e.kind === 'stage.changedOutside' || e.kind === 'stage.revertedOutside',
  );
  if (outside.length === 0) {
    return;
  }
  const [row] = await tx<PipelineRow>('pipelines').where({ id: pipelineId });
  const environments = stageEnvironments(row, await environmentsIn(tx));
  for (const { at, kind, stage = '', message, data } of outside) {
    // A rollback in the cluster has no commit.
    const git = kind === 'stage.changedOutside' ? data : undefined;
    const { repository, branch, commit, author } = git ?? {};
    const environment = environments.get(stage) ?? stage;
    const logged = commit ? await entriesOfCommit(tx, commit) : [];
    // If a user has edited a promotion's pull request, the merge commit is already
    // logged for that promotion, but must also be logged as an outside change.
    const isEdited = (entry: ChangeLogEntry) =>
      entry.pipelineId === pipelineId &&
      entry.stage === stage &&
      git?.changeRequest !== undefined;
    // After a stage is renamed, its earlier commits look like outside changes.
    const isLogged = logged.some(
      entry =>
        entry.stage !== undefined &&
        !isEdited(entry) &&
        ((entry.pipelineId === pipelineId && !environments.has(entry.stage)) ||
          (entry.kind !== 'outside' &&
            entry.environments.includes(environment))),
    );
    const entry: ChangeLogEntry = {
      id: digestOf(pipelineId, stage, branch, commit ?? at),
      // The time of detection, because authors choose the dates of commits.
      at,
      kind: 'outside',
      environments: [environment],
      ...namesOf(row),
      stage,
      versions: data.value ? [data.value] : [],
      ...(commit
        ? { commits: [{ commit, repository, branch }], author }
        : { unknown: ['author'] }),
      outcome: 'Changed',
      message,
    };
    await addEntries(tx, isLogged ? [] : [entry]);
  }
}
