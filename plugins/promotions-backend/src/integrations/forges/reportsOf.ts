import { parseEntityRef } from '@backstage/catalog-model';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  finalStages,
  isControlFlow,
  PipelineSnapshot,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { hash } from 'node:crypto';
import { Outbounds } from '../../outbound';
import { PipelineChanges } from '../../database/Store';
import { commitsOf } from './repositories';
import { ForgeReports, ReportSubject } from '../../database/types/changes';

type Grants = Pick<Outbounds, 'forgeEnvironment'>;

/** Returns the forge reports for a change. Most changes have none. */
export function reportsOf(
  snapshot: PipelineSnapshot,
  changes: PipelineChanges,
  grants: Grants,
): ForgeReports | undefined {
  const { promotions = [], runs = [], stays = [], rollbackMarks } = changes;
  const moved = promotions.filter(
    ({ before, after }) => after?.startedAt && before?.phase !== after.phase,
  );
  const stages = [
    ...moved,
    ...runs,
    ...stays,
    ...(rollbackMarks ?? []),
  ].flatMap(({ before, after }) => (after ?? before)?.stage ?? []);
  const started = moved.flatMap(({ before, after }) =>
    after && !before?.startedAt ? subjectsOf(snapshot, after, grants) : [],
  );
  return stages.length > 0
    ? { started, stages: [...new Set(stages)] }
    : undefined;
}

function subjectsOf(
  { pipeline, entity, entityRef, freight: all }: PipelineSnapshot,
  promotion: Promotion,
  grants: Grants,
): ReportSubject[] {
  const { id, stage, environment, startedAt = promotion.createdAt } = promotion;
  if (
    pipeline.stages.some(item => item.name === stage && isControlFlow(item))
  ) {
    return [];
  }
  const promoted = all.filter(item => promotion.freight.includes(item.id));
  return promoted.flatMap(freight =>
    commitsOf(freight).flatMap(({ repository, commit, branch, tag }) => {
      const pattern = grants.forgeEnvironment(entity, environment, repository);
      if (!pattern) {
        return [];
      }
      const place = hash('sha256', `${repositoryKey(repository)} ${commit}`);
      return {
        stage,
        promotionId: id,
        stageEnvironment: environment,
        freight: freight.id,
        version: displayVersion(freight),
        repository,
        deployment: {
          key: `${id}-${place.slice(0, 12)}`,
          environment: pattern
            .replaceAll('{stage}', stage)
            .replaceAll('{pipeline}', pipeline.name)
            .replaceAll('{entity}', parseEntityRef(entityRef).name),
          production: finalStages(pipeline).includes(stage),
          commit,
          branch,
          tag,
          startedAt,
        },
      };
    }),
  );
}
