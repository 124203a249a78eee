import {
  baseName,
  imagesIn,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { hash } from 'node:crypto';
import { PROBED_OBJECT } from '../../planner/pass/reachedEnvironment';
import { queueInsert } from '../sql/batchedInserts';
import { inBatches } from '../sql/rows';

export const SUBJECTS_TABLE = 'deployment_subjects';

/**
 * Lists what a release deploys, in terms that are equal in every pipeline. A subject is
 * one version of one image in one watched object, such as an Argo CD Application.
 */
export function listSubjects(
  { targets, freight }: PipelineSnapshot,
  release: { stage: string; freight: string },
): string[] {
  const objects = targets.flatMap(({ stage, sender = '' }) =>
    stage === release.stage && PROBED_OBJECT.test(sender) ? sender : [],
  );
  const images = imagesIn(freight.filter(({ id }) => id === release.freight));
  return objects.flatMap(object =>
    images.map(({ repository, tag, digest }) => {
      // The cluster may pull from a mirror, which changes the start of the name.
      const key = [object, baseName(repository), tag ?? digest];
      return hash('sha256', JSON.stringify(key), 'base64url').slice(0, 22);
    }),
  );
}

export async function saveSubjects(
  tx: Knex,
  pipelineId: string,
  deployments: Array<{ promotionId: string; subjects?: string[] }>,
): Promise<void> {
  const rows = deployments.flatMap(({ promotionId, subjects = [] }) =>
    subjects.map(subject => ({
      promotion_id: promotionId,
      subject,
      pipeline_id: pipelineId,
    })),
  );
  for (const batch of inBatches(rows)) {
    await queueInsert(
      tx,
      tx(SUBJECTS_TABLE).insert(batch).onConflict().ignore(),
    );
  }
}
