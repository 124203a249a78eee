import {
  aPromotion,
  aSnapshot,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { scheduleArtifactLookups } from './artifactLookups';

it('looks up requested freight first, however many newer versions are missing', () => {
  const missing = {
    since: minutesAgo(1),
    artifacts: [{ kind: 'image', name: 'app' }],
  };
  const freight = Array.from({ length: 12 }, (_, n) => ({
    ...someFreight(`f${n}`),
    madeAt: minutesAgo(n),
    missing,
  }));
  const promotions = [aPromotion('dev', 'f11', 'Pending')];

  const lookups = scheduleArtifactLookups(
    aSnapshot([], { freight, promotions }),
    NOW,
  );

  expect(lookups).toHaveLength(10);
  expect(lookups[0].freight.id).toBe('f11');
});
