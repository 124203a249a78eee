import {
  DocumentError,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import {
  GENERATED_REF,
  pipelineNamesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isTemplateRef } from '../identityMatching/locations';
import { Database } from '../database';
import { preferDeclared } from '../generated/preferDeclared';
import { keyIn } from '../sql/dialect';
import { archivePipelines } from '../pipelines/documents';
import { saveOnlyDocuments } from '../pipelines/batchedDocuments';
import { fromJson, optional } from '../sql/rows';
import { PipelineDocumentUpdate } from '../types';
import { PipelineRow } from '../tables/pipelines';

const USES = 'template_uses';

interface UseRow {
  entity_ref: string;
  pipeline_id: string;
  template: string;
  in_force: string | null;
  is_broken: boolean | number;
  inputs: string;
  wave: string;
}

/** An entity whose pipeline comes from a template. */
export interface TemplateUse {
  /** The pipeline ID. */
  id: string;
  entityRef: string;
  template: string;
  /** The last valid template version, such as `service@1`. */
  inForce?: string;
  isBroken: boolean;
  /** Hash of all inputs that the pipeline was rendered from. */
  inputs: string;
  wave: string;
}

/** The result of rendering a template: a pipeline or its errors. */
export type RenderedPipeline = Pick<
  TemplateUse,
  'template' | 'inForce' | 'inputs' | 'wave'
> & { update: PipelineDocumentUpdate };

/** Stores the pipelines that are rendered from templates. */
export class TemplateUses {
  constructor(private readonly database: Database) {}

  /**
   * Returns the uses by entity, for the given entities or all. Omits archived
   * pipelines, so that one archived by a replica with a stale entity is
   * rendered again.
   */
  async list(entityRefs?: string[]): Promise<Map<string, TemplateUse>> {
    const rows = await this.database.single(async tx => {
      const all = tx<UseRow>(USES)
        .whereExists(
          tx('pipelines')
            .where('id', tx.ref(`${USES}.pipeline_id`))
            .whereNull('archived_at'),
        )
        .orderBy('entity_ref');
      return entityRefs ? all.where(keyIn(tx, 'entity_ref', entityRefs)) : all;
    });
    return new Map(
      rows.map(row => [
        row.entity_ref,
        {
          id: row.pipeline_id,
          entityRef: row.entity_ref,
          template: row.template,
          inForce: optional(row.in_force),
          isBroken: Boolean(row.is_broken),
          inputs: row.inputs,
          wave: row.wave,
        },
      ]),
    );
  }

  /** Returns the source and errors of each document, by pipeline ID. */
  async documents(ids: string[]) {
    const rows = await this.database.single(async tx =>
      tx<PipelineRow>('pipelines')
        .where(keyIn(tx, 'id', ids))
        .select('id', 'source', 'document_errors'),
    );
    return new Map(
      rows.map(row => [
        row.id,
        {
          source: optional(row.source),
          errors: fromJson<DocumentError[]>(row.document_errors),
        },
      ]),
    );
  }

  save(
    rendered: RenderedPipeline[],
    now: Date,
    wakeAt?: Date,
  ): Promise<PipelineSummary[]> {
    return this.database.write(async tx => {
      const updates = rendered.map(({ update }) => update);
      const saved = await saveOnlyDocuments(
        tx,
        updates,
        continued,
        now,
        wakeAt,
      );
      await tx<UseRow>(USES)
        .insert(
          rendered.map(
            ({ update, template, inForce, inputs, wave }, index) => ({
              template,
              inputs,
              wave,
              entity_ref: update.entityRef,
              pipeline_id: saved[index].id,
              in_force: inForce ?? null,
              is_broken: !update.pipeline,
            }),
          ),
        )
        .onConflict('entity_ref')
        .merge();
      return saved;
    });
  }

  /**
   * Records that a wave reached these entities without changing their
   * pipelines.
   */
  async markReached(entityRefs: string[], wave: string): Promise<void> {
    await this.database.single(async tx =>
      tx<UseRow>(USES)
        .where(keyIn(tx, 'entity_ref', entityRefs))
        .update({ wave }),
    );
  }

  /** Archives the pipelines of an entity that no longer declares any, except a generated one. */
  archive(entityRef: string, now: Date): Promise<void> {
    return this.database.write(async tx => {
      await archivePipelines(tx, entityRef, [GENERATED_REF], now);
      await tx<UseRow>(USES).where({ entity_ref: entityRef }).delete();
    });
  }

  /** Detaches an entity that now has its own document from its template. */
  async release(entityRef: string): Promise<void> {
    await this.database.single(async tx =>
      tx<UseRow>(USES).where({ entity_ref: entityRef }).delete(),
    );
  }
}

/**
 * Selects the pipeline that a template continues. Among the most recently
 * active, prefers one from a template, then one with the same name, then the
 * oldest.
 */
function continued(
  rows: PipelineRow[],
  { entity }: PipelineDocumentUpdate,
): PipelineRow | undefined {
  const until = (row: PipelineRow) => Number(row.archived_at ?? Infinity);
  const hasDocument = ({ document }: PipelineRow) => document !== null;
  const real = preferDeclared(rows, hasDocument).filter(hasDocument);
  const candidates = real.length > 0 ? real : rows;
  const last = Math.max(...candidates.map(until));
  const latest = candidates.filter(row => until(row) === last);
  return (
    latest.find(({ ref }) => isTemplateRef(ref)) ??
    latest.find(({ name }) => name === pipelineNamesOf(entity).name) ??
    latest[0]
  );
}
