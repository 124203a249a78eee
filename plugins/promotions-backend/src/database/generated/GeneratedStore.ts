import {
  Pipeline,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { GENERATED_REF } from '@promotions/backstage-plugin-promotions-common/internal';
import { GeneratedSpec } from '@promotions/backstage-plugin-promotions-node/internal';
import { Knex } from 'knex';
import { Database } from '../database';
import { saveOnlyDocuments } from '../pipelines/batchedDocuments';
import { archivePipelines } from '../pipelines/documents';
import { lockEntityLinks } from '../pipelines/pipelineLinks';
import { keyIn } from '../sql/dialect';
import { fromJson, fromOptionalJson, toJson } from '../sql/rows';
import { PipelineRow } from '../tables/pipelines';
import { PipelineDocumentUpdate } from '../types';

const TABLE = 'generated_documents';

/** The data from which a stored document was generated. */
export interface GenerationRecord {
  /** Hash that changes when the document must be saved again. */
  inputs: string;
  result: Pick<GeneratedSpec, 'state' | 'unmatched'>;
}

/** Stores the pipelines that are generated from annotations. */
export class GeneratedStore {
  constructor(private readonly database: Database) {}

  /** Lists the entities that have an active generated pipeline. */
  listEntities(): Promise<string[]> {
    return this.database.single(async tx =>
      selectActive(tx).pluck('p.entity_ref'),
    );
  }

  /** Returns the records of those entities that have an active generated pipeline. */
  async read(entityRefs: string[]): Promise<Map<string, GenerationRecord>> {
    const rows = await this.database.single(async tx =>
      selectWithRecords(tx)
        .where(keyIn(tx, 'p.entity_ref', entityRefs))
        .select('g.*'),
    );
    return new Map(
      rows.map(({ entity_ref: entityRef, inputs, result }) => [
        entityRef,
        { inputs, result: fromJson(result) },
      ]),
    );
  }

  /** Returns the stored document of a generated pipeline, with its inputs. */
  async findDocument(id: string) {
    const row = await this.database.single(async tx =>
      selectWithRecords(tx)
        .where('p.id', id)
        .whereNotNull('p.source')
        .first('p.source', 'p.entity', 'g.result'),
    );
    return row
      ? {
          source: row.source as string,
          entity: fromJson<Record<string, unknown>>(row.entity),
          ...fromJson<GenerationRecord['result']>(row.result),
        }
      : undefined;
  }

  /** @returns the saved pipelines, without those of entities that have their own */
  save(
    all: Array<GenerationRecord & { update: PipelineDocumentUpdate }>,
    now: Date,
    wakeAt: Date,
  ): Promise<PipelineSummary[]> {
    return this.database.write(async tx => {
      const refs = all.map(({ update }) => update.entityRef);
      const taken = await lockDeclaring(tx, refs);
      const free = all.filter(it => !taken.includes(it.update.entityRef));
      if (free.length === 0) {
        return [];
      }
      const rows = free.map(({ update, inputs, result }) => ({
        entity_ref: update.entityRef,
        inputs,
        result: toJson(result),
      }));
      await tx(TABLE).insert(rows).onConflict('entity_ref').merge();
      const updates = free.map(({ update }) => update);
      return saveOnlyDocuments(tx, updates, findGenerated, now, wakeAt);
    });
  }

  archive(entityRef: string, now: Date): Promise<void> {
    return this.database.write(async tx => {
      if ((await lockDeclaring(tx, [entityRef])).length === 0) {
        await archivePipelines(tx, entityRef, [], now);
      }
      await tx(TABLE).where({ entity_ref: entityRef }).delete();
    });
  }
}

function selectActive(tx: Knex) {
  return tx('pipelines as p')
    .where('p.ref', GENERATED_REF)
    .whereNull('p.archived_at');
}

function selectWithRecords(tx: Knex) {
  return selectActive(tx).join(`${TABLE} as g`, 'g.entity_ref', 'p.entity_ref');
}

/**
 * Locks the entities, and returns those that have a document or template. Another
 * job may have stored one since the caller read the catalog.
 */
async function lockDeclaring(tx: Knex, refs: string[]): Promise<string[]> {
  await lockEntityLinks(tx, ...refs);
  return tx('pipelines')
    .where(keyIn(tx, 'entity_ref', refs))
    .whereNot('ref', GENERATED_REF)
    .whereNull('archived_at')
    .pluck('entity_ref');
}

/**
 * Selects the stored pipeline that a generated document continues. A team's own pipeline
 * is not selected, and stays archived until its document returns. One whose file was
 * never valid is selected, because its active document is still the generated one.
 */
function findGenerated(rows: PipelineRow[]): PipelineRow | undefined {
  return (
    rows.find(({ ref }) => ref === GENERATED_REF) ??
    rows.find(({ document }) => fromOptionalJson<Pipeline>(document)?.generated)
  );
}
