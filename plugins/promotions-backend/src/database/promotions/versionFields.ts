import {
  OutsideRevision,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import { StoredDesiredState } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import {
  fromJson,
  fromOptionalJson,
  Millis,
  optional,
  toIso,
  toJson,
} from '../sql/rows';
import { desiredStates } from '../tables/desiredStates';
import { stays } from '../tables/stays';
import { Row } from '../tables/Table';

/** Number of a stage's latest writing promotions that are read. */
export const RECENT_PROMOTIONS = 20;

/** Begins the `promotionId` of a write that was adopted after a restore. */
export const ADOPTION_PREFIX = 'adopted:';

/** A field that a promotion wrote. */
export interface WrittenField extends VersionField {
  /** Whether the configuration of the stage's steps names this field. */
  declared?: boolean;
  /** Set instead of `declared` if the steps name the field by another key, such as a list index. */
  declaredKey?: string[];
  /** For a whole file, its hash before the promotion. */
  replacedHash?: string;
  /** The value before the push, or empty. Absent if it is unknown. */
  replaced?: string;
}

/** The record that a step stores before it pushes. */
export interface PushRecord {
  /** Where the change ends up, which for a pull request is its target. */
  repository: string;
  branch: string;
  /** IDs of the promoted freight, by origin. */
  versions: Record<string, string>;
  fields: WrittenField[];
  /** Set if the fields named these versions already, as when the push only adds a digest. */
  hadVersions?: boolean;
}

/** A step that has written to a repository, or was about to. */
export interface WritingStep {
  promotionId: string;
  freight: string[];
  startedAt: string;
  /** Whether what it pushed may have reached its branch, or still can. */
  mayLand: boolean;
  index: number;
  target?: string;
  left: OutsideRevision[];
  record?: PushRecord;
  /** Number of the pull request that the step opened or waited for. */
  changeRequest?: string;
}

interface WritingStepRow {
  id: string;
  freight: string;
  phase: string;
  started_at: Millis;
  desired_state: string | null;
  position: number;
  target: string | null;
  left_outside: string | null;
  request: string | null;
  own: string | null;
  reused: string | null;
}

export async function savePushRecord(
  tx: Knex,
  promotionId: string,
  position: number,
  record: PushRecord,
): Promise<void> {
  await tx('promotion_steps')
    .where({ promotion_id: promotionId, position })
    .update({ version_fields: toJson(record) });
}

/**
 * Reads the writing steps of a stage's latest promotions and of those that
 * brought its current freight, newest first. The commits of adopted freight count as steps.
 */
export async function readWritingSteps(
  tx: Knex,
  pipelineId: string,
  stage: string,
): Promise<WritingStep[]> {
  const isWriting =
    '(s.left_outside is not null or s.version_fields is not null)';
  const newest = tx('promotions')
    .where({ pipeline_id: pipelineId, stage })
    .whereExists(
      tx('promotion_steps as s')
        .whereRaw('s.promotion_id = promotions.id')
        .whereRaw(isWriting),
    )
    .orderBy('id', 'desc')
    .limit(RECENT_PROMOTIONS)
    .select('id')
    .as('newest');
  const current = tx('stays')
    .where({ pipeline_id: pipelineId, stage })
    .whereNull('left_at')
    .select('promotion_id');
  const rows = await tx('promotions as p')
    .join('promotion_steps as s', 's.promotion_id', 'p.id')
    .leftJoin('promotion_steps as original', {
      'original.promotion_id': 's.reused_from',
      'original.position': 's.position',
    })
    .whereIn('p.id', tx.from(newest).select('id').union(current))
    .whereNotNull('p.started_at')
    .whereRaw(isWriting)
    .orderByRaw('p.started_at desc, p.id desc, s.position desc')
    .select<WritingStepRow[]>(
      'p.id',
      'p.freight',
      'p.phase',
      'p.started_at',
      'p.desired_state',
      's.position',
      's.target',
      's.left_outside',
      's.version_fields as own',
      'original.version_fields as reused',
      // Skip other outputs, which can be large.
      tx.raw("case when s.uses like 'git-%-pr' then s.output end as request"),
    );
  const steps = rows.map(row => ({
    promotionId: row.id,
    freight: fromJson<string[]>(row.freight),
    startedAt: toIso(row.started_at),
    mayLand:
      row.phase === 'Running' ||
      row.phase === 'Succeeded' ||
      row.desired_state !== null,
    index: row.position,
    target: optional(row.target),
    left: fromOptionalJson<OutsideRevision[]>(row.left_outside) ?? [],
    record: fromOptionalJson<PushRecord>(row.own ?? row.reused),
    changeRequest: fromOptionalJson<{ number?: number }>(
      row.request,
    )?.number?.toString(),
  }));
  return [...steps, ...(await readAdoptedWrites(tx, pipelineId, stage))].sort(
    (a, b) => Date.parse(b.startedAt) - Date.parse(a.startedAt),
  );
}

/** Lists what the last successful promotion of each stage of these environments has pushed, in all pipelines. */
export async function listEnvironmentPushes(
  tx: Knex,
  environments: string[],
): Promise<Array<PushRecord & { environment: string }>> {
  const latest = tx('promotions')
    .whereIn('environment', environments)
    .where({ phase: 'Succeeded' })
    .groupBy('pipeline_id', 'stage')
    .max('id');
  const rows = await tx('promotions as p')
    .join('promotion_steps as s', 's.promotion_id', 'p.id')
    .whereIn('p.id', latest)
    .whereNotNull('s.version_fields')
    .select<Row[]>('p.environment', 's.version_fields');
  return rows.map(row => ({
    ...fromJson<PushRecord>(String(row.version_fields)),
    environment: String(row.environment),
  }));
}

async function readAdoptedWrites(
  tx: Knex,
  pipelineId: string,
  stage: string,
): Promise<WritingStep[]> {
  const { columns, rows } = stays.of(tx, pipelineId);
  const adopted = await rows
    .where({ stage })
    .whereRaw('is_current and adopted_from is not null')
    .select<Row[]>(columns);
  return stays.fromRows(adopted).flatMap(({ freight, since, adoptedFrom }) =>
    adoptedFrom!.map(({ commit: revision, target, ...branch }) => ({
      promotionId: `${ADOPTION_PREFIX}${freight}`,
      freight: [freight],
      startedAt: since,
      mayLand: true,
      index: -1,
      target,
      left: [{ revision, ...branch }],
    })),
  );
}

export async function readDesiredStates(
  tx: Knex,
  pipelineId: string,
): Promise<StoredDesiredState[]> {
  const { columns, rows } = desiredStates.of(tx, pipelineId);
  return desiredStates.fromRows(await rows.select<Row[]>(columns));
}

/** Lists the desired states of all pipelines that are not archived. */
export async function listDesiredStates(
  tx: Knex,
): Promise<Array<StoredDesiredState & { pipelineId: string }>> {
  const rows = await tx(`${desiredStates.name} as d`)
    .join('pipelines as p', 'p.id', 'd.pipeline_id')
    .whereNot('p.state', 'Archived')
    .select<Row[]>('d.*');
  return rows.map(row => ({
    ...desiredStates.fromRow(row),
    pipelineId: String(row.pipeline_id),
  }));
}
