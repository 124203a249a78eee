import { NotFoundError } from '@backstage/errors';
import {
  FreightChanges,
  PromotionChanges,
} from '@promotions/backstage-plugin-promotions-common';
import { GIT_STEP } from '@promotions/backstage-plugin-promotions-common/internal';
import { readSnapshot } from '../../engine/changePipeline';
import { replacedBy } from '../../engine/queries/replacedBy';
import { hasCommitList } from './artifactChanges';
import { ChangesAccess, changesBetween } from './freightChanges';

/**
 * Returns the commits and file diffs of a promotion, and stores the commits
 * that it had to read from a repository. Those are determined by two fixed
 * versions, so a failed read can be repeated later.
 *
 * @throws NotFoundError
 */
export async function promotionChanges(
  dependencies: ChangesAccess,
  promotionId: string,
): Promise<Required<PromotionChanges>> {
  const { access } = dependencies;
  const { store } = access;
  const found = await store.getPromotion(promotionId);
  if (!found) {
    throw new NotFoundError(`Promotion ${promotionId} not found.`);
  }
  const { promotion, steps } = found;
  const replaced = await replacedBy(access, found);
  const stored = await store.readPromotionChanges(promotionId);
  const snapshot = await readSnapshot(access, promotion.pipelineId, {
    freight: [...promotion.freight, ...replaced.freight],
    partial: true,
    forDisplay: true,
  });
  const freightOf = (ids: string[]) =>
    ids.flatMap(id => snapshot.freight.find(item => item.id === id) ?? []);
  const source = await Promise.all(
    freightOf(promotion.freight).map(after =>
      changesBetween(dependencies, snapshot, {
        before: freightOf(replaced.freight).find(
          f => f.origin === after.origin,
        ),
        fromValue: replaced.value,
        after,
        stored: stored.source.find(({ to }) => to === after.id),
      }),
    ),
  );
  // The previous version is final only once the promotion has started.
  if (promotion.startedAt && listCount(source) > listCount(stored.source)) {
    await store.saveSourceChanges(promotionId, source);
  }
  const committed = steps
    .filter(({ state }) => state === 'Succeeded')
    .flatMap(
      ({ index, uses }) =>
        stored.committed.find(({ step }) => step === index) ??
        // Not every promotion has stored diffs.
        (uses === GIT_STEP.commit ? { step: index } : []),
    );
  return { source, committed };
}

function listCount(source: FreightChanges[]): number {
  return source
    .flatMap(({ repositories }) => repositories)
    .filter(hasCommitList).length;
}
