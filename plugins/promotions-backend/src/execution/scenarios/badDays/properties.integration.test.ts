import { describeSqlite } from '@promotions/testkit/databases';
import fc from 'fast-check';
import { Random } from '../../steps/__testUtils__/random';
import { playRandomDay, randomSetup } from './__testUtils__/randomDay';
import { Simulation } from './__testUtils__/Simulation';

jest.setTimeout(120_000);

const SEED = process.env.PROMOTIONS_TEST_SEED ?? '';
const DAYS = 60;
const ACTIONS_PER_DAY = 14;
const MIN_COUNT = 3;

/** Kinds of events without which the invariants would hold trivially. */
const SITUATIONS = [
  'cause:promotion',
  'cause:deployment',
  'cause:verification',
  'cause:health',
  'restore',
  'refused',
  'manualRollback',
  'superseded',
  'abortBeforePush',
  'abortAfterPush',
  'failsBeforePush',
  'failsAfterPush',
  'syncFailed',
  'failsVerification',
  'healthFalse',
  'healthTrue',
  'unreachable',
  'drift',
  'freeze',
  'personPending',
  'policySucceeded',
  'insertStage',
  'setGates',
  'renameTarget',
  'reject',
  'wayBack',
  'hangsAfterPush',
  'hangsInVerification',
  'controllerLost',
  'onlyStalled',
  'down',
  'notified',
];

// `Referee` states the invariants.
describeSqlite('random bad days in a simulated world', databases => {
  const counts = new Map<string, number>();

  it.each(Array.from({ length: DAYS }, (_, day) => day))(
    'day %i violates no invariant',
    async day => {
      const random = new Random(fc.hash(`${SEED}${day}`) >>> 0);
      const { history } = await Simulation.play(
        { databases, random, setup: randomSetup(random) },
        simulation => playRandomDay(simulation, ACTIONS_PER_DAY),
      );
      // `play` has thrown on any violation; an empty day would prove nothing.
      expect(history).not.toHaveLength(0);
      for (const { kind } of history) {
        counts.set(kind, (counts.get(kind) ?? 0) + 1);
      }
    },
  );

  it('contain the situations that matter', () => {
    const missing = SITUATIONS.filter(
      kind => (counts.get(kind) ?? 0) < MIN_COUNT,
    );
    expect(missing).toEqual([]);
  });
});
