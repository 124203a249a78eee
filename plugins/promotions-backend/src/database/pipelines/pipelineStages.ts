import {
  FreezeScope,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import {
  matchingStages,
  RuledStage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { setImmediate } from 'node:timers/promises';
import {
  Rule as GatedRule,
  ruleWithCurrentNames,
} from '../../outbound/environments/currentNames';
import { Environments } from '../../outbound/environments/Environments';
import { recordStoredRule, RuleState } from '../changeLog/rules';
import { keyIn } from '../sql/dialect';
import { fromJson, toJson } from '../sql/rows';
import { writeOutbox } from '../outbox/outbox';
import { DescribeStage } from '../types';
import { lockRuleLinks, wakePipelines } from './pipelineLinks';
import { HAS_RENAMED_STAGE } from './stageRenames';
import { appendTimelines } from '../history/timeline';
import { PipelineRow } from '../tables/pipelines';

interface StageRow {
  pipeline_id: string;
  stage: string;
  labels: string;
}

/**
 * Stores stage names and labels separately, so that dependencies, policies and
 * freezes can be matched without reading documents.
 */
export async function saveStages(
  tx: Knex,
  pipelineId: string,
  pipeline: Pipeline | undefined,
): Promise<void> {
  await tx<StageRow>('pipeline_stages')
    .where({ pipeline_id: pipelineId })
    .delete();
  const stages = pipeline?.stages ?? [];
  for (const stage of new Map(stages.map(s => [s.name, s])).values()) {
    await tx<StageRow>('pipeline_stages').insert({
      pipeline_id: pipelineId,
      stage: stage.name,
      labels: toJson(stage.labels),
    });
  }
}

/** Number of pipelines matched and woken per page. */
const PAGE_SIZE = 500;

/** Page size when documents must be read. */
const DOCUMENT_PAGE_SIZE = 50;

/** The context of a policy or freeze change. */
export interface RuleChange {
  now: Date;
  actor?: string;
  /** Builds the timeline entry for each affected stage. */
  describeStage?: DescribeStage;
  environments: Environments;
}

/** `before` is absent for a new rule, and `after` for a deleted one. */
interface ChangedRule<Rule = FreezeScope> {
  before?: Rule;
  after?: Rule;
}

/**
 * Changes a policy or freeze, records that in the change log, and wakes every
 * pipeline that it applies or applied to. All happens in one transaction, so
 * that no decision made without the change is written after it.
 *
 * @param change - returns the rule before and after; empty if it does not exist
 * @returns IDs of the woken pipelines
 */
export async function changeRules<Rule extends FreezeScope>(
  tx: Knex,
  { now, actor, describeStage, environments }: RuleChange,
  stateOf: (rule: Rule) => RuleState,
  change: () => Promise<ChangedRule<Rule>>,
): Promise<string[]> {
  await lockRuleLinks(tx);
  const changed = await change();
  await recordStoredRule(tx, stateOf, changed, { actor, now });
  const rule = {
    before:
      changed.before && ruleWithCurrentNames(environments, changed.before),
    after: changed.after && ruleWithCurrentNames(environments, changed.after),
  };
  if (reachesOtherStages(rule, environments)) {
    await wakePipelines(tx, now);
  }
  const woken: string[] = [];
  for (let after: string | undefined = ''; after !== undefined;) {
    const page = await readPage(tx, after, rule, environments);
    const ids = page.affected.map(({ id }) => id);
    await wakePipelines(tx, now, ids);
    if (describeStage) {
      const timelines = page.affected.map(({ id, stages }) => ({
        pipelineId: id,
        entries: stages.map(({ name, ...affected }) =>
          describeStage(name, affected),
        ),
      }));
      await writeOutbox(tx, await appendTimelines(tx, timelines, now), now);
    }
    woken.push(...ids);
    after = page.last;
    // SQLite is synchronous, so yield to the event loop.
    await setImmediate();
  }
  return woken;
}

/**
 * Whether the change can block or unblock stages that the rule does not select. A
 * policy that protects an environment also blocks new destinations beside it, and a
 * rule that named an unknown environment has blocked the stages of all environments.
 */
function reachesOtherStages(
  { before, after }: ChangedRule<GatedRule>,
  environments: Environments,
): boolean {
  return [before, after].some(
    rule =>
      rule?.environments &&
      (rule.gates?.length ||
        rule.environments.some(it => !environments.find(it))),
  );
}

interface AffectedPipeline {
  id: string;
  stages: Array<{ name: string; was: boolean; is: boolean }>;
}

/** Reads the next page of pipelines that the rule applies or applied to. */
async function readPage(
  tx: Knex,
  after: string,
  rule: ChangedRule,
  environments: Environments,
): Promise<{ affected: AffectedPipeline[]; last?: string }> {
  const scopes = [rule.before, rule.after];
  // Documents are large, so read them only if the stages' environments or
  // former names are needed.
  const needsDocuments = scopes.some(
    scope => scope?.environments ?? scope?.selection?.environments,
  );
  const limit = needsDocuments ? DOCUMENT_PAGE_SIZE : PAGE_SIZE;
  const document = needsDocuments
    ? 'document'
    : tx.raw(`case when ${HAS_RENAMED_STAGE} then document end as document`);
  const rows = await tx<PipelineRow>('pipelines')
    .where('id', '>', after)
    .whereNull('archived_at')
    .whereNotNull('document')
    .orderBy('id')
    .limit(limit)
    .select<ScopeRow[]>('id', 'entity', 'entity_ref', document);
  const stages = await readStages(
    tx,
    rows.flatMap(row => (row.document ? [] : row.id)),
  );
  for (const row of rows.filter(it => it.document)) {
    stages.set(row.id, assignedStages(row, environments));
  }
  // Entities are large, so parse them only if the rule filters by entity.
  const selective = scopes.some(
    scope => (scope?.entities ?? scope?.selection) !== undefined,
  );
  const affected = rows.map(({ id, entity }) => {
    const parsedEntity = selective
      ? fromJson<Record<string, unknown>>(entity)
      : {};
    return {
      id,
      stages: affectedStages(rule, parsedEntity, stages.get(id) ?? []),
    };
  });
  return {
    affected: affected.filter(pipeline => pipeline.stages.length > 0),
    last: rows.length < limit ? undefined : rows[rows.length - 1].id,
  };
}

type ScopeRow = Pick<PipelineRow, 'id' | 'entity' | 'entity_ref'> & {
  document?: string | null;
};

function assignedStages(
  { id, entity_ref: entityRef, document }: ScopeRow,
  environments: Environments,
): RuledStage[] {
  const pipeline = fromJson<Pipeline>(document ?? '{}');
  return environments.assign(pipeline, { id, entityRef }).pipeline.stages;
}

function affectedStages(
  { before, after }: ChangedRule,
  entity: Record<string, unknown>,
  stages: RuledStage[],
): AffectedPipeline['stages'] {
  const of = (scope: FreezeScope | undefined) =>
    new Set(scope ? matchingStages(scope, entity, stages) : []);
  const [was, is] = [of(before), of(after)];
  return stages
    .map(stage => ({
      name: stage.name,
      was: was.has(stage),
      is: is.has(stage),
    }))
    .filter(affected => affected.was || affected.is);
}

async function readStages(
  tx: Knex,
  ids: string[],
): Promise<Map<string, RuledStage[]>> {
  const rows = await tx<StageRow>('pipeline_stages')
    .where(keyIn(tx, 'pipeline_id', ids))
    .select('*');
  const stages = new Map(ids.map(id => [id, [] as RuledStage[]]));
  for (const { pipeline_id: id, stage: name, labels } of rows) {
    stages.get(id)?.push({ name, labels: fromJson(labels) });
  }
  return stages;
}
