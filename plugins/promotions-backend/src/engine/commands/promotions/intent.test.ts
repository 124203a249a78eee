import { CreatePromotionRequest } from '@promotions/backstage-plugin-promotions-common';
import { PromotionIntent, toIntent } from './intent';

const TARGET = { stage: 'prod', freight: '1.0.0' };
const TERMS = { marksReplaced: true, acceptsWithdrawn: false };
const gates = ['window'];

it.each<[Partial<CreatePromotionRequest>, Partial<PromotionIntent>]>([
  [{}, {}],
  [{ request: false, requestOverride: false, mark: true, force: false }, {}],
  [{ rollback: false, force: true }, { goal: { kind: 'forwardOnly' } }],
  [
    { rollback: true, force: true },
    { goal: { kind: 'rollBack', ...TERMS, acceptsWithdrawn: true } },
  ],
  [
    { mark: false },
    { goal: { kind: 'promoteOrReturn', ...TERMS, marksReplaced: false } },
  ],
  [{ request: true }, { ifWaiting: 'queue' }],
  [{ requestOverride: true }, { ifBlocked: { kind: 'requestOverride' } }],
  [{ override: gates }, { ifBlocked: { kind: 'override', gates } }],
  [
    { override: gates, requestOverride: true },
    { ifBlocked: { kind: 'overrideDespiteDecline', gates } },
  ],
])('a request with %j has named cases and no flags', (flags, cases) => {
  expect(toIntent({ ...TARGET, ...flags })).toStrictEqual({
    ...TARGET,
    goal: { kind: 'promoteOrReturn', ...TERMS },
    ifWaiting: 'refuse',
    ifBlocked: { kind: 'refuse' },
    ...cases,
  });
});
