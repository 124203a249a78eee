import {
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { StepDefinition } from '../../model';
import { suggestFreight } from './suggestFreight';

const COPY = { uses: 'oci-copy', with: { to: 'registry.example/shop' } };

it.each([
  [[], /was removed at source. Gone. It stays in prod/],
  [[COPY], /is current in prod/],
])('explains a withdrawn current version, with the steps %j', (steps, text) => {
  const stage = aStage('prod');
  stage.promotion.steps.push(...(steps as unknown as StepDefinition[]));
  const since = minutesAgo(5);
  const freight = someFreight('good', {
    withdrawn: { at: minutesAgo(1), reason: 'Gone.' },
    status: { verifiedIn: { prod: { verifiedAt: since, longestSoakMs: 0 } } },
  });
  const snapshot = aSnapshot([stage], {
    freight: [freight],
    current: [{ stage: 'prod', origin: 'app', freight: 'good', since }],
  });
  expect(suggestFreight({ snapshot, stage, now: NOW })?.message).toMatch(text);
});
