import {
  GIT_STEP,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';
import { stagesOf } from '../../outbound';
import { QueryContext, querySource } from '../sources/querySource';
import { hasRepositoryKeyOf } from './recordedWriters';

export type AttributingPipeline = Pick<
  PipelineSnapshot,
  'pipelineId' | 'pipeline' | 'entityRef' | 'entity'
>;

/**
 * Queries the forge for the pipeline's open pull requests. A fast-forward
 * squash leaves no trace in its message, and can be polled before a step has
 * noticed the merge.
 *
 * @returns promotion or task IDs by merge commit
 */
export async function unrecordedMerges(
  store: Pick<Store, 'findPublishingSteps' | 'listOpenRequestUrls'>,
  forges: QueryContext,
  snapshot: AttributingPipeline,
  repository: string,
): Promise<Map<string, string>> {
  const { pipelineId, pipeline, entityRef, entity } = snapshot;
  const merges = new Map<string, string>();
  const open = await store.listOpenRequestUrls(pipelineId);
  const steps =
    open.length > 0
      ? await store.findPublishingSteps({
          pipelineId,
          uses: [GIT_STEP.openRequest],
          onlyOwn: true,
        })
      : [];
  for (const url of open) {
    const [found] = steps.flatMap(({ writer, healthChecks }) =>
      healthChecks
        .filter(({ about }) => about === url)
        .map(watch => ({ writer, ...watch })),
    );
    if (!found || !hasRepositoryKeyOf(found.config.repository, repository)) {
      continue;
    }
    const result = await querySource(forges, {
      uses: found.uses,
      config: found.config,
      timeout: found.timeout,
      requester: {
        pipeline: { id: pipelineId, name: pipeline.name, entityRef },
        entity,
        reachedBy: stagesOf(snapshot),
      },
    });
    // An outage of the forge's API must not stop discovery. The condition of
    // the pull request shows the error.
    for (const { revision } of ('report' in result && result.report.left) ||
      []) {
      merges.set(revision, found.writer);
    }
  }
  return merges;
}
