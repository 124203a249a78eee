import {
  GIT_STEP,
  isPublished,
  repositoryKey,
  writesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { FoundRevision } from '@promotions/backstage-plugin-promotions-node';
import { PublishingStep } from '../../database/promotions/writers';
import { Store } from '../../database/Store';

const MERGE_STEPS = [
  GIT_STEP.openRequest,
  GIT_STEP.waitForMerge,
  GIT_STEP.merge,
];

/**
 * Finds the promotion or task behind each revision in the results of steps,
 * for tags and for merges whose message names no writer.
 *
 * @param options - `pushes` also matches what `git-push` published, which may
 * be a person's commit on a new branch
 */
export async function recordedWriters(
  store: Pick<Store, 'findPublishingSteps'>,
  pipelineId: string,
  revisions: FoundRevision[],
  { pushes = false } = {},
): Promise<Array<string | undefined>> {
  if (revisions.length === 0) {
    return [];
  }
  const steps = await store.findPublishingSteps({
    pipelineId,
    uses: [...MERGE_STEPS, GIT_STEP.tag, ...(pushes ? [GIT_STEP.push] : [])],
    matching: {
      revisions: revisions.map(({ tag, commit }) => tag ?? commit),
      requestNumbers: revisions.flatMap(it => it.changeRequest ?? []),
    },
  });
  return revisions.map(found => steps.find(step => wrote(step, found))?.writer);
}

export function hasRepositoryKeyOf(a: unknown, b: string): boolean {
  return typeof a === 'string' && repositoryKey(a) === repositoryKey(b);
}

function wrote(step: PublishingStep, found: FoundRevision): boolean {
  const { repository, commit, tag, changeRequest } = found;
  // Tagging a commit does not make it the step's own.
  if ((step.uses === GIT_STEP.tag) !== (tag !== undefined)) {
    return false;
  }
  return (
    writesOf([step]).some(
      write =>
        write.revision === (tag ?? commit) &&
        isPublished(write) &&
        hasRepositoryKeyOf(write.repository, repository),
    ) ||
    // A poll can see the merge before any step does.
    step.healthChecks.some(
      ({ config }) =>
        String(config.number) === changeRequest &&
        hasRepositoryKeyOf(config.repository, repository),
    )
  );
}
