import { Entity } from '@backstage/catalog-model';
import {
  Pipeline,
  PipelineSummary,
  StagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { Resemblance } from '../identityMatching/resemblance';
import { keyIn } from '../sql/dialect';
import { toSummary } from '../pipelines/pipelines';
import { fromJson, fromOptionalJson } from '../sql/rows';
import { RESTRICTION_TABLES } from '../tables';
import { PipelineRow } from '../tables/pipelines';

/** Blocks a version from a stage, or stops automatic promotion there. */
interface Restriction {
  /** The permission that is needed to lift it. */
  permission: StagePermission;
  /** Absent for the whole pipeline. */
  stage?: string;
}

/** The data that determines who may continue or abandon a pipeline. */
export interface PipelineRecord {
  summary: PipelineSummary;
  entity: Partial<Entity>;
  pipeline?: Pipeline;
  resembles: Resemblance[];
  isReplaced: boolean;
  hasRunningPromotion: boolean;
  restrictions: Restriction[];
  /** The stages in its history, which its document may no longer have. */
  pastStages: Array<{ name: string; environment?: string }>;
}

interface StageRow {
  pipeline_id: string;
  stage: string;
}

export async function readRecords(
  tx: Knex,
  ids: string[],
): Promise<PipelineRecord[]> {
  const stagesIn = <Row>(table: string, ...more: string[]) =>
    tx(table)
      .where(keyIn(tx, 'pipeline_id', ids))
      .distinct<Array<StageRow & Row>>('pipeline_id', 'stage', ...more);
  const rows = await tx<PipelineRow>('pipelines').where(keyIn(tx, 'id', ids));
  const promoted = await stagesIn<{
    environment: string | null;
    phase: string;
  }>('promotions', 'environment', 'phase');
  const rejected = await stagesIn<{ environments: string | null }>(
    'rejections',
    'environments',
  );
  const restrictions: Array<StageRow & Restriction> = [];
  for (const { name, liftPermission: permission } of RESTRICTION_TABLES) {
    const stages = await stagesIn(name);
    restrictions.push(...stages.map(stage => ({ ...stage, permission })));
  }
  return rows.map(row => {
    const isOwn = (each: StageRow) => each.pipeline_id === row.id;
    return {
      summary: toSummary(row),
      entity: fromJson(row.entity),
      pipeline: fromOptionalJson(row.document),
      resembles: fromOptionalJson<Resemblance[]>(row.resembles) ?? [],
      isReplaced: row.replaced_by !== null,
      hasRunningPromotion: promoted.some(
        p => isOwn(p) && p.phase === 'Running',
      ),
      restrictions: restrictions.filter(isOwn).map(({ permission, stage }) => ({
        permission,
        stage: stage || undefined,
      })),
      pastStages: [
        ...promoted.filter(isOwn).map(({ stage, environment }) => ({
          name: stage,
          environment: environment ?? undefined,
        })),
        ...rejected
          .filter(isOwn)
          .flatMap(({ stage: name, environments }) =>
            (fromOptionalJson<string[]>(environments) ?? []).map(
              environment => ({ name, environment }),
            ),
          ),
      ],
    };
  });
}
