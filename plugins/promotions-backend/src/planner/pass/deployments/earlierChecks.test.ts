import { aStage } from '@promotions/testkit/snapshots';
import { withReport } from '@promotions/backstage-plugin-promotions-common/internal';
import { TargetState } from '@promotions/backstage-plugin-promotions-common';

const AT = '2026-01-01T00:00:00.000Z';
const stage = aStage('prod');

const report = (changes: Partial<TargetState>): TargetState => ({
  stage: 'prod',
  target: 'eu',
  revision: 'a'.repeat(40),
  freight: 'v2',
  phase: 'Started',
  drift: false,
  at: AT,
  receivedAt: AT,
  ...changes,
});

it('accepts a start in the same second as a success that changed nothing', () => {
  const started = report({});
  expect(
    withReport({
      stage,
      freight: [],
      known: report({ diagnosis: { announcesChanges: true } }),
      report: started,
      origin: 'app',
    }),
  ).toEqual(started);
});
