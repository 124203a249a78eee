import { Knex } from 'knex';
import { setImmediate } from 'node:timers/promises';
import { Fingerprinted, Resemblance } from '../identityMatching/resemblance';
import { Database } from '../database';
import { asJson, keyIn } from '../sql/dialect';
import { recordTimelineEntry } from '../pipelines/documents';
import { lockPipelines, wakePipelines } from '../pipelines/pipelineLinks';
import {
  fromJson,
  fromOptionalJson,
  Millis,
  toJson,
  toOptionalJson,
} from '../sql/rows';
import { identify } from '../pipelines/identityColumns';
import {
  Flag,
  hasRows,
  RESTRICTIONS,
  STORED_COLUMNS,
  toNumber,
  toStored,
} from './queries';
import { PipelineRow } from '../tables/pipelines';

const PAGE_SIZE = 500;
/** Documents are large. */
const BACKFILL_PAGE_SIZE = 50;

const NEWLY_ARCHIVED = `(archived_at is not null and replaced_by is null and fingerprint is not null
  and coalesce(checked_archival, 0) <> archived_at)`;

type FingerprintRow = PipelineRow &
  Record<'restricted' | 'newly_archived', Flag> & {
    first_freight_at: Millis | null;
  };

/** Reads the fingerprints of all pipelines, and stores what their comparison found. */
export class FingerprintStore {
  constructor(private readonly database: Database) {}

  /**
   * Whether a pipeline was added, changed or archived since the last
   * comparison.
   */
  async hasUnchecked(): Promise<boolean> {
    const row = await this.database.single(async tx =>
      tx('pipelines')
        .whereRaw('unchecked is not null and archived_at is null')
        .orWhereRaw(NEWLY_ARCHIVED)
        .first('id'),
    );
    return row !== undefined;
  }

  /** Whether an existing pipeline awaits comparison. */
  async hasUncheckedEdits(): Promise<boolean> {
    const row = await this.database.single(async tx =>
      tx('pipelines')
        .whereRaw('unchecked is not null and archived_at is null')
        .whereRaw(
          `cast(${asJson(tx, 'unchecked')} -> 'isNew' as text) = 'false'`,
        )
        .first('id'),
    );
    return row !== undefined;
  }

  async markArchivalChecked(ids: string[]): Promise<void> {
    await this.database.write(async tx =>
      tx('pipelines')
        .where(keyIn(tx, 'id', await lockPipelines(tx, ids)))
        .update({ checked_archival: tx.ref('archived_at') }),
    );
  }

  async list(): Promise<Fingerprinted[]> {
    const all: Fingerprinted[] = [];
    for (let count = PAGE_SIZE; count === PAGE_SIZE;) {
      const rows = await this.database.single(async tx =>
        tx('pipelines')
          .where('id', '>', all.at(-1)?.id ?? '')
          .whereNotNull('fingerprint')
          .whereNull('replaced_by')
          .orderBy('id')
          .limit(PAGE_SIZE)
          .select<FingerprintRow[]>(
            ...STORED_COLUMNS,
            'entity_ref',
            'fingerprint',
            'unchecked',
            'resembles',
            'created_at',
            'confirmed_by',
            tx.raw(`${NEWLY_ARCHIVED} as newly_archived`),
            tx('freight')
              .whereRaw('pipeline_id = pipelines.id')
              .select(tx.raw('min(created_at)'))
              .as('first_freight_at'),
            hasRows(tx, RESTRICTIONS, 'restricted'),
          ),
      );
      all.push(
        ...rows.map((row): Fingerprinted => ({
          ...toStored(row),
          entityRef: row.entity_ref,
          marks: fromJson(row.fingerprint!),
          unchecked: fromOptionalJson(row.unchecked),
          createdAt: Number(row.created_at),
          firstFreightAt: toNumber(row.first_freight_at),
          isNewlyArchived: Boolean(row.newly_archived),
          isConfirmedAsNew: row.confirmed_by !== null,
          isUnconfirmed: row.resembles !== null,
          hasHistory: row.first_freight_at !== null || Boolean(row.restricted),
          hasRestrictions: Boolean(row.restricted),
        })),
      );
      count = rows.length;
      await setImmediate();
    }
    return all;
  }

  /** Stores the results of a comparison, except for pipelines that changed meanwhile. */
  saveChecks(
    checks: Array<{ subject: Fingerprinted; found: Resemblance[] }>,
    now: Date,
  ): Promise<void> {
    return this.database.write(async tx => {
      const byId = new Map(checks.map(check => [check.subject.id, check]));
      const pipelines = (ids: string[]) =>
        tx<PipelineRow>('pipelines').where(keyIn(tx, 'id', ids));
      const rows = await pipelines(
        await lockPipelines(tx, [...byId.keys()]),
      ).select<Array<PipelineRow & { has_freight: Flag }>>(
        'id',
        'unchecked',
        'resembles',
        hasRows(tx, ['freight'], 'has_freight'),
      );
      const checked = rows.filter(
        row =>
          row.unchecked === toOptionalJson(byId.get(row.id)!.subject.unchecked),
      );
      await pipelines(checked.map(({ id }) => id)).update({
        unchecked: null,
        revision: tx.raw('revision + 1'),
      });
      for (const { id, resembles } of checked) {
        const stored = fromOptionalJson<Resemblance[]>(resembles) ?? [];
        const found = byId
          .get(id)!
          .found.filter(each => !stored.some(k => k.id === each.id));
        if (found.length > 0) {
          await pipelines([id]).update({
            resembles: toJson([...stored, ...found]),
          });
          await recordTimelineEntry(tx, id, now, {
            kind: 'pipeline.unconfirmed',
            message:
              'The pipeline resembles an earlier one. Automatic promotion and rollback are paused until it is confirmed.',
          });
        }
      }
      // Wake the pipelines whose automation was paused for the comparison. One
      // without freight had nothing to promote, so it needs no pass.
      const delayed = checked.filter(row => row.has_freight);
      await wakePipelines(
        tx,
        now,
        delayed.map(({ id }) => id),
      );
    });
  }
}

/** Fingerprints a batch of the pipelines that have no fingerprint, and returns its size. */
export async function addMissingFingerprints(tx: Knex): Promise<number> {
  const missing = () =>
    tx<PipelineRow>('pipelines')
      .whereNull('fingerprint')
      .whereNotNull('document');
  const rows = await missing()
    .orderBy('id')
    .limit(BACKFILL_PAGE_SIZE)
    .select('id', 'entity_ref', 'ref', 'entity', 'document');
  for (const row of rows) {
    const { marks, declaration } = identify(row);
    await missing()
      .where({ id: row.id })
      .update({ fingerprint: toJson(marks), declaration });
  }
  return rows.length;
}
