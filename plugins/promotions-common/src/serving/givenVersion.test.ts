import { aSnapshot, aStage, someFreight } from '@promotions/testkit/snapshots';
import { withReport } from '../execution/lifecycle/targetReports';
import { DesiredState, TargetState } from '../model';
import { readServing } from './readServing';
import { readVersionFacts } from './versionFacts';

const AT = '2026-01-01T00:00:00.000Z';
const stage = aStage('prod', { targets: ['eu'] });
const freight = ['v1', 'v2', 'v3'].map(id => someFreight(id));

type Report = Partial<TargetState> & Pick<TargetState, 'freight' | 'phase'>;

/** Applies the reports in order, after a success of v1. */
function receive(...reports: Report[]): TargetState {
  const first: Report = { freight: 'v1', phase: 'Succeeded' };
  let known: TargetState | undefined;
  [first, ...reports].forEach((fields, n) => {
    const at = new Date(Date.parse(AT) + n * 1000).toISOString();
    const report = {
      stage: 'prod',
      target: 'eu',
      revision: `${n}`,
      drift: false,
      at,
      receivedAt: at,
      ...fields,
    };
    known = withReport({
      stage,
      freight,
      known,
      report,
      origin: freight[0].origin,
    });
  });
  return known!;
}

function listRunning(state: TargetState, desired: DesiredState[] = []) {
  const snapshot = { ...aSnapshot([stage]), freight, targets: [state] };
  const facts = { ...readVersionFacts(snapshot, stage), desired };
  return readServing(facts).facts[0].given?.freight;
}

const unhealthy: Report = {
  freight: 'v2',
  phase: 'Failed',
  unhealthySince: AT,
};

it.each<[string, string, Report[]]>([
  ['v2', 'v2 is applied and unhealthy', [unhealthy]],
  [
    'v2',
    'v3 then starts and fails to apply',
    [
      unhealthy,
      { freight: 'v3', phase: 'Started' },
      { freight: 'v3', phase: 'Failed' },
    ],
  ],
  ['v1', 'v2 fails to apply', [{ freight: 'v2', phase: 'Failed' }]],
  [
    'v1',
    'Helm restores it',
    [
      unhealthy,
      { freight: 'v2', phase: 'Failed', diagnosis: { restored: true } },
    ],
  ],
  [
    'v1',
    'it is deployed again',
    [unhealthy, { freight: 'v1', phase: 'Succeeded' }],
  ],
])(
  'shows %s after %s, and keeps v1 as the last success',
  (expected, _, reports) => {
    const state = receive(...reports);
    expect(listRunning(state)).toEqual([expected]);
    expect(state.phase === 'Succeeded' ? state.freight : state.running).toBe(
      'v1',
    );
  },
);

it('drops an assumed version once an outside change has replaced it', () => {
  const deployed: Report = { freight: 'v2', phase: 'Succeeded' };
  const assumed = receive({ ...deployed, diagnosis: { assumed: true } });
  const promoted = {
    stage: 'prod',
    repository: 'gitops',
    branch: 'main',
    fields: [],
    freight: ['v3'],
  };
  const change = {
    commit: 'abc',
    author: 'Ada',
    committedAt: AT,
    replaced: ['v2'],
  };
  const reverted = { ...promoted, freight: ['v1'], change };

  expect(listRunning(assumed, [reverted])).toBeUndefined();
  expect(listRunning(assumed, [{ ...reverted, target: 'us' }])).toEqual(['v2']);
  expect(listRunning(assumed, [promoted])).toEqual(['v2']);
  expect(listRunning(receive(deployed), [reverted])).toEqual(['v2']);
});
