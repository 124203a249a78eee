import {
  aRequest,
  aStage,
  someFreight,
  minutesAgo,
} from '@promotions/testkit/snapshots';
import { OriginReport, TargetReport, TargetState } from '../../model';
import { reportAbout } from '../../serving';
import { driftOf, withoutDrift, withReport } from './targetReports';

const aReport = (
  freight: string | undefined,
  overrides: Partial<TargetReport> = {},
): TargetReport => ({
  revision: `version of ${freight}`,
  phase: 'Succeeded',
  freight,
  drift: false,
  at: minutesAgo(5),
  receivedAt: minutesAgo(5),
  ...overrides,
});

const target = (
  freight: string | undefined,
  overrides: Partial<TargetState> = {},
): TargetState => ({
  stage: 'prod',
  target: 'eu',
  ...aReport(freight, overrides),
  ...overrides,
});

const of = (
  origin: string,
  freight: string,
  overrides: Partial<TargetReport> = {},
): OriginReport => ({ ...aReport(freight, overrides), origin });

describe('target reports', () => {
  const both = target('a1', { reports: [of('app', 'a1'), of('db', 'd1')] });

  it('are found by freight, across origins', () => {
    expect(reportAbout(target('a1'), 'a1')).toEqual(target('a1'));
    expect(reportAbout(both, 'd1')).toEqual(of('db', 'd1'));
    expect(reportAbout(both, 'd2')).toBeUndefined();
    expect(reportAbout(target('a1'), 'd1')).toBeUndefined();
  });

  it('show drift for unpromoted freight, or else for an unknown revision', () => {
    const bad = of('db', 'd1', { drift: true });
    expect(driftOf(both)).toBeUndefined();
    expect(driftOf({ ...both, drift: true, reports: [bad] })).toEqual(bad);
    const unknown = target(undefined, { drift: true });
    expect(driftOf(unknown)).toBe(unknown);
    const beside = { ...unknown, reports: [of('app', 'a1')] };
    expect(driftOf(beside)).toBe(beside);
  });
});

describe('drift', () => {
  const isPromoted = (freight: string) => freight === 'a1';

  it('ends once the freight is promoted', () => {
    expect(withoutDrift(target('a1', { drift: true }), isPromoted)).toEqual(
      target('a1'),
    );
  });

  it.each([
    ['has not been promoted', target('a2', { drift: true })],
    ['is unknown', target(undefined, { drift: true })],
    ['had not drifted', target('a1')],
    [
      "has not been promoted, while another origin's has",
      target('d1', {
        drift: true,
        reports: [of('app', 'a1'), of('db', 'd1', { drift: true })],
      }),
    ],
  ])('is unchanged if the freight %s', (_which, state) => {
    expect(withoutDrift(state, () => false)).toBe(state);
    expect(withoutDrift(state, isPromoted)).toBe(state);
  });

  it('ends per origin', () => {
    const state = target('d1', {
      drift: true,
      reports: [
        of('app', 'a1', { drift: true }),
        of('db', 'd1', { drift: true }),
      ],
    });
    const settled = withoutDrift(state, isPromoted);
    expect(settled).toEqual({
      ...state,
      reports: [of('app', 'a1'), of('db', 'd1', { drift: true })],
    });
    expect(withoutDrift(settled, () => true)).toEqual({
      ...state,
      drift: false,
      reports: [of('app', 'a1'), of('db', 'd1')],
    });
  });
});

describe('a report to a stage with one origin', () => {
  const apply = (known: TargetState | undefined, report: TargetState) =>
    withReport({
      stage: aStage('prod'),
      freight: [],
      known,
      report,
      origin: 'app',
    });
  const report = target('a1');

  it('replaces the previous state', () => {
    expect(apply(undefined, report)).toEqual(report);
    expect(apply(target('a0', { at: minutesAgo(6) }), report)).toEqual(report);
    expect(apply(target('a0'), report)).toEqual(report);
  });

  it('is ignored if a newer one exists', () => {
    expect(apply(target('a0', { at: minutesAgo(4) }), report)).toBeUndefined();
  });

  it('of a start loses against a final phase at the same time', () => {
    const start = target('a1', { phase: 'Started' });
    expect(apply(report, start)).toBeUndefined();
    expect(apply(target('a1', { at: minutesAgo(6) }), start)).toEqual({
      ...start,
      running: 'a1',
    });
    expect(apply(target('a0'), start)).toEqual({ ...start, running: 'a0' });
  });
});

describe('a report to a stage with two origins', () => {
  const stage = aStage('prod', {
    freight: [aRequest({}, 'app'), aRequest({}, 'db')],
  });
  const apply = (
    known: TargetState | undefined,
    report: TargetState,
    origin: string | undefined,
  ) =>
    withReport({
      stage,
      freight: [someFreight('a0'), someFreight('a1')],
      known,
      report,
      origin,
    });
  const apps = target('a1', { reports: [of('app', 'a1')] });
  const db = target('d1', { at: minutesAgo(3) });
  const dbs = of('db', 'd1', { at: minutesAgo(3) });

  it("is stored next to the other origin's, in a stable order", () => {
    expect(apply(undefined, target('a1'), 'app')).toEqual(apps);
    const reports = [of('app', 'a1'), dbs];
    expect(apply(apps, db, 'db')).toEqual({ ...db, reports });
    const late = { ...db, reports: [dbs] };
    expect(apply(late, target('a1'), 'app')).toEqual({ ...late, reports });
  });

  it('replaces the report of the same origin', () => {
    const next = target('a2', { at: minutesAgo(3) });
    expect(apply(apps, next, 'app')).toEqual({
      ...next,
      reports: [of('app', 'a2', { at: minutesAgo(3) })],
    });
    expect(
      apply(
        { ...next, reports: [of('app', 'a2', { at: minutesAgo(3) })] },
        target('a1'),
        'app',
      ),
    ).toBeUndefined();
  });

  it('drops origins that the stage no longer requests', () => {
    const known = { ...apps, reports: [of('app', 'a1'), of('old', 'o1')] };
    expect(apply(known, db, 'db')?.reports).toEqual([of('app', 'a1'), dbs]);
  });

  it('keeps the report from when the stage had one origin', () => {
    expect(apply(target('a1'), db, 'db')?.reports).toEqual([
      of('app', 'a1'),
      dbs,
    ]);
    expect(apply(target('x'), db, 'db')?.reports).toEqual([dbs]);
  });

  it('of an unknown revision marks the target as drifted', () => {
    const unknown = target(undefined, { at: minutesAgo(3), drift: true });
    expect(apply(undefined, unknown, undefined)).toEqual(unknown);
    const state = apply(apps, unknown, undefined);
    expect(state).toEqual({ ...unknown, reports: [of('app', 'a1')] });
    expect(apply(state, target('a1'), undefined)).toBeUndefined();
    const next = target('a1', { at: minutesAgo(1) });
    expect(apply(state, next, 'app')).toMatchObject({ drift: false });
  });
});
