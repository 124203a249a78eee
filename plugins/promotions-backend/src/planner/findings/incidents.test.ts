import { Incident } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  at,
  down,
  health,
  prod,
  run,
  UNHEALTHY,
} from '@promotions/testkit/snapshots';
import { nextIncidents } from './incidents';
import { draftFindings } from './stageFindings';

/** Evaluates each state ten hours after the one before, and lists what it notifies. */
function notified(...states: object[]): string[] {
  let incidents: Incident[] = [];
  return states.map((changes, n) => {
    const facts = prod({ isFinal: true, ...changes });
    const now = new Date(at(600 * (n + 1)));
    const findings = draftFindings(facts, now);
    const next = nextIncidents({
      facts,
      findings,
      incidents,
      now,
    });
    incidents = next.incidents;
    return next.notify.map(({ kind }) => kind).join();
  });
}

it('waits for git from when an abort was seen, not from when it happened', () => {
  const canaries = [{ application: 'shop', state: 'aborted', since: at(59) }];
  const seen = { observedAt: at(60), lastTransitionAt: at(60) };
  const facts = prod({
    conditions: [{ type: 'Healthy', ...seen, diagnosis: { canaries } }],
  });
  const notifiedAt = (minute: number) => {
    const now = new Date(at(minute));
    return nextIncidents({
      facts,
      findings: draftFindings(facts, now),
      incidents: [],
      isReadingChanges: true,
      now,
    }).notify.map(({ kind }) => kind);
  };

  expect([notifiedAt(60), notifiedAt(61)]).toEqual([[], ['canaryAborted']]);
});

describe('a finding is notified once per occurrence', () => {
  it('and again for a second failure of the same run', () => {
    const failed = run({ state: 'Failed', deploy: 'Failed' });
    expect(
      notified(
        failed,
        failed,
        run({ state: 'Failed', verification: 'Failed' }),
      ),
    ).toEqual(['deployFailed', '', 'verificationFailed']);
  });

  it('and again for another commit by hand', () => {
    const changedIn = (commit: string) => ({
      desired: [{ freight: ['v1'], change: { commit, replaced: ['v2'] } }],
    });
    expect(notified(changedIn('a'), changedIn('a'), changedIn('b'))).toEqual([
      'changedOutside',
      '',
      'changedOutside',
    ]);
  });

  it('however the status of a target that is down changes', () => {
    const unknown = health({ reason: 'Suspended', downSince: at(60) });
    expect(
      notified(
        health(UNHEALTHY),
        down('noResponse'),
        unknown,
        health(UNHEALTHY),
      ),
    ).toEqual(['unhealthy', '', '', '']);
  });

  it('and again if another target fails while the first is unknown', () => {
    const [eu] = health({ reason: 'Suspended', downSince: at(60) }).health;
    const [us] = health({ ...UNHEALTHY, downSince: at(900) }).health;
    expect(notified(health(UNHEALTHY), { health: [eu, us] })).toEqual([
      'unhealthy',
      'unhealthy',
    ]);
  });

  it('but a stall only after the outage that explains it', () => {
    const problem = { kind: 'stalled', since: at(60), message: 'No progress.' };
    const stalled = {
      promotion: { id: 'p3', freight: ['v3'], startedAt: at(20), problem },
    };
    const outage = { system: 'Git host example.com', since: at(50) };
    const desired = [{ freight: ['v2'], outage }];
    expect(notified({ ...stalled, desired }, stalled)).toEqual(['', 'stalled']);
  });

  it('also if its verification is rerun', () => {
    const rerun = run({
      state: 'Progressing',
      verification: 'Progressing',
      round: 2,
      verifyingSince: at(700),
      problem: { kind: 'unhealthy', since: at(701), message: 'HTTP 503' },
    });
    const unhealthy = health(UNHEALTHY);
    expect(notified(unhealthy, { ...unhealthy, ...rerun })).toEqual([
      'unhealthy',
      '',
    ]);
  });
});
