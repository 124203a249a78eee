import { EarlierRelease } from '@promotions/backstage-plugin-promotions-common/internal';
import { UntypedPassChanges } from '../planner/pass/changes';
import { Store } from '../database/Store';
import { readFacts } from './work/facts';
import { ofPromotion } from './work/work';

/**
 * Reads the releases that a pass rolls environments back to. Returns undefined
 * if it creates no such rollback.
 */
export async function readReleasesFor(
  store: Store,
  { promotionsCreated }: UntypedPassChanges,
): Promise<EarlierRelease[] | undefined> {
  const rollbacks = promotionsCreated
    .map(({ promotion }) => promotion)
    .filter(({ rollbackOf, environment }) => rollbackOf && environment);
  const releases: EarlierRelease[] = [];
  for (const rollback of rollbacks) {
    const id = await store.findLastRelease(rollback);
    const stored = id && (await store.getPromotion(id));
    if (stored) {
      const { pinned: facts } = await readFacts(store, ofPromotion(stored));
      const { promotion, plan } = stored;
      releases.push({ promotion, stage: plan.stage, facts });
    }
  }
  return rollbacks.length > 0 ? releases : undefined;
}
