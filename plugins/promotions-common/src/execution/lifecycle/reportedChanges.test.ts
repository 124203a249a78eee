import { TargetState } from '../../model';
import { listReportedChanges, trackChanges } from './reportedChanges';

const AT = '2026-01-01T00:00:00.000Z';

type Report = [
  revision: string,
  freight: string,
  details?: Partial<TargetState>,
];

const commit = (letter: string) =>
  letter.length > 1 ? letter : letter.repeat(40);

/** Returns the state of a target after its reports. */
function play(...reports: Report[]): TargetState {
  return reports.reduce<TargetState | undefined>(
    (before, [revision, freight, details]) => {
      const state: TargetState = {
        stage: 'prod',
        target: 'eu',
        revision: commit(revision),
        freight,
        phase: 'Succeeded',
        drift: false,
        at: AT,
        receivedAt: AT,
        ...details,
      };
      return { ...state, changes: trackChanges(before, state, [freight]) };
    },
    undefined,
  )!;
}

const summarize = (state: TargetState) =>
  listReportedChanges(state).map(
    ({ from, to, sameVersion, changedResources }) =>
      [
        `${from[0]?.[0] ?? ''}..${to[0]?.[0] ?? ''}`,
        !sameVersion && 'release',
        changedResources,
      ]
        .filter((it, n) => it || (n === 2 && it === false))
        .join(' '),
  );

const CHANGED = {
  phase: 'Started',
  diagnosis: { changedResources: true },
} as const;
const FINISHED = { diagnosis: { announcesChanges: true } };

it.each<[string, Report[], string[]]>([
  [
    'releases',
    [
      ['a', 'v1', CHANGED],
      ['a', 'v1'],
      ['b', 'v2'],
    ],
    ['..a release', 'a..b release'],
  ],
  [
    'an announced change, and a commit that changed nothing',
    [
      ['a', 'v1'],
      ['b', 'v1', CHANGED],
      ['b', 'v1', FINISHED],
      ['c', 'v1', FINISHED],
    ],
    ['..a release', 'a..b true', 'b..c false'],
  ],
  [
    'a repaired resource',
    [
      ['a', 'v1'],
      ['a', 'v1', CHANGED],
    ],
    ['..a release'],
  ],
  [
    'many commits of a shared branch',
    [...'abcdef0123'].map((letter): Report => [letter, 'v1']),
    ['..a release', 'a..3'],
  ],
  [
    'versions without commits',
    [
      ['1.0.0', 'v1'],
      ['2.0.0', 'v2'],
    ],
    [],
  ],
  [
    'other values for the same chart',
    [
      ['1.0.0', 'v1'],
      ['1.0.0', 'v1', { ...CHANGED, phase: 'Failed' }],
    ],
    ['.. release', '.. true'],
  ],
])('tracks %s', (_, reports, expected) => {
  expect(summarize(play(...reports))).toEqual(expected);
});

it('adds the commit of a report that was stored without a pass', () => {
  const repeated = { ...play(['a', 'v1']), revision: commit('b') };
  expect(summarize(repeated)).toEqual(['..a release', 'a..b']);
});
