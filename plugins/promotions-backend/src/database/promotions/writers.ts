import {
  ConditionWatch,
  OutsideRevision,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { asJson, isPostgres, keyIn } from '../sql/dialect';
import { fromJson, fromOptionalJson } from '../sql/rows';
import { STEPS } from '../steps/steps';

/**
 * Number of recent promotions, and of recent tasks, whose steps are searched across
 * all pipelines. Pipelines that trigger each other in a loop show up in recent work.
 */
const RECENT_WORK = 2_000;
/** The same limit for the pipeline's own work, so that busy pipelines cannot crowd it out. */
const RECENT_OWN_WORK = 100;

const WORK = [
  { table: 'promotions', steps: STEPS.promotion, freight: 'freight' },
  { table: 'tasks', steps: STEPS.task, freight: 'freight_id' },
];

/** A promotion or task that wrote to a repository. */
export interface Writer {
  id: string;
  pipelineId: string;
  stage: string;
  freight: string[];
}

/** A step that published a revision, or opened a pull request. */
export interface PublishingStep {
  writer: string;
  pipelineId: string;
  stage: string;
  uses: string;
  left: OutsideRevision[];
  healthChecks: ConditionWatch[];
}

/** Returns the promotion or task, unless it is unknown or archived. */
export async function readWriter(
  tx: Knex,
  id: string,
): Promise<Writer | undefined> {
  for (const { table, freight } of WORK) {
    const row = await tx(table)
      .where({ id })
      .first<Omit<Writer, 'freight'> & { freight: string }>(
        'id',
        'pipeline_id as pipelineId',
        'stage',
        `${freight} as freight`,
      );
    if (row) {
      return {
        ...row,
        freight: table === 'tasks' ? [row.freight] : fromJson(row.freight),
      };
    }
  }
  return undefined;
}

/**
 * Returns the recent steps of these kinds, newest first.
 *
 * @param query - `matching` keeps the steps that published one of the revisions
 * or watch one of the pull requests, in any repository. `onlyOwn` excludes the
 * steps of other pipelines.
 */
export async function findPublishingSteps(
  tx: Knex,
  query: {
    pipelineId: string;
    uses: string[];
    matching?: { revisions: string[]; requestNumbers: string[] };
    onlyOwn?: boolean;
  },
): Promise<PublishingStep[]> {
  const { pipelineId, uses, matching, onlyOwn } = query;
  const each = isPostgres(tx) ? 'json_array_elements' : 'json_each';
  const items = (column: string, path: string, values: string[]) =>
    tx
      .fromRaw(`${each}(${asJson(tx, column)}) as item`)
      .where(keyIn(tx, tx.raw(`cast(item.value ${path} as text)`), values));
  const found: PublishingStep[] = [];
  for (const { table, steps } of WORK) {
    const newest = (limit: number, where = {}) =>
      tx
        .from(
          tx(table)
            .where(where)
            .orderBy('id', 'desc')
            .limit(limit)
            .select('id')
            .as('newest'),
        )
        .select('id');
    const recent = newest(RECENT_OWN_WORK, { pipeline_id: pipelineId });
    const rows = await tx(`${table} as w`)
      .join(`${steps.table} as s`, `s.${steps.owner}`, 'w.id')
      .whereIn('w.id', onlyOwn ? recent : recent.union(newest(RECENT_WORK)))
      .where(keyIn(tx, 's.uses', uses))
      .where(any => {
        if (matching) {
          any
            .whereExists(
              items('s.left_outside', "->> 'revision'", matching.revisions),
            )
            .orWhereExists(
              items(
                's.health_checks',
                "-> 'config' ->> 'number'",
                matching.requestNumbers,
              ),
            );
        }
      })
      .orderBy('w.id', 'desc')
      .select<
        Array<
          Omit<PublishingStep, 'left' | 'healthChecks'> & {
            left_outside: string | null;
            health_checks: string | null;
          }
        >
      >(
        'w.id as writer',
        'w.pipeline_id as pipelineId',
        'w.stage',
        's.uses',
        's.left_outside',
        's.health_checks',
      );
    found.push(
      ...rows.map(({ left_outside, health_checks, ...step }) => ({
        ...step,
        left: fromOptionalJson<OutsideRevision[]>(left_outside) ?? [],
        healthChecks: fromOptionalJson<ConditionWatch[]>(health_checks) ?? [],
      })),
    );
  }
  return found;
}

/** Returns the URLs of the pipeline's pull requests that were last seen open. */
export async function listOpenRequestUrls(
  tx: Knex,
  pipelineId: string,
): Promise<string[]> {
  return tx('conditions')
    .where({ pipeline_id: pipelineId, type: 'PullRequestOpen' })
    .whereNot({ status: 'False' })
    .whereNotNull('url')
    .pluck('url');
}
