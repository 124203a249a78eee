import { aSnapshot, aStage } from '../../__testUtils__/builders';
import { withReport } from '../../execution/lifecycle/targetReports';
import { TargetState } from '../../model';
import { withEarlierChecks } from './earlierChecks';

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

it.each<[string, Partial<TargetState>, boolean | undefined]>([
  ['a change that kept the version', { running: 'v2' }, true],
  ['the start of a new version', { running: 'v1' }, undefined],
  ['a success', { phase: 'Succeeded' }, undefined],
  [
    'such a failure',
    { phase: 'Failed', diagnosis: { afterChange: true } },
    true,
  ],
])('marks a failure after %s', (_, before, afterChange) => {
  const failure = report({ phase: 'Failed', unhealthySince: AT });
  expect(
    withEarlierChecks(aSnapshot([stage]), failure, report(before), 'v2')
      .diagnosis?.afterChange,
  ).toBe(afterChange);
});
