import { describeSqlite } from '@promotions/testkit/databases';
import { Action, Day, seededPicker } from './__testUtils__/Day';
import { STAGES } from './__testUtils__/World';

jest.setTimeout(120_000);

const SEED = process.env.PROMOTIONS_TEST_SEED ?? '';
const IS_FULL = process.env.PROMOTIONS_PROPERTY_RUNS === 'full';
const DAYS = IS_FULL ? 20 : 5;
const EPISODES_PER_DAY = 12;

/** Actions that follow each other in one stage. Repetitions are weights. */
const EPISODES: Action[][] = [
  ['release'],
  ['release', 'deploy'],
  ['release', 'deploy'],
  ['deploy'],
  ['deploy'],
  ['release', 'failToDeploy'],
  ['release', 'setOlderTag', 'deploy'],
  ['setOlderTag'],
  ['setUnknownTag'],
  ['setTagDuringPush'],
  ['setOlderTag', 'promoteTagInGit'],
  ['release', 'deploy', 'revert', 'promoteTagInGit'],
  ['revert'],
  ['revert', 'deploy'],
  ['squash'],
  ['editOtherKeys'],
  ['promoteOtherTeam'],
  ['promoteManually'],
  ['promoteManually', 'deploy'],
  ['resume'],
  ['resume', 'release'],
  ['poll'],
  ['backUp'],
  ['restore', 'release'],
  ['upgrade'],
];

/** Kinds of events without which the invariants would hold trivially. */
const COMMON = [
  'verified',
  'policySucceeded',
  'personSucceeded',
  'policyRollbackSucceeded',
];
const RARE = [
  'policyAborted',
  'overwrittenAfterResume',
  'reverted',
  'squashed',
  'edited',
  'otherTeam',
  'restored',
  'upgraded',
  'raced',
];
const SITUATIONS = IS_FULL ? [...COMMON, ...RARE] : COMMON;

// `Referee` states the invariants.
describeSqlite('random bad days in a real repository', databases => {
  const seen = new Set<string>();

  it.each(Array.from({ length: DAYS }, (_, day) => day))(
    'day %i violates no invariant',
    async number => {
      const pick = seededPicker(`${SEED}${number}`);
      // Later in a day, a hold usually prevents an automatic rollback.
      const failsEarly = number % 10 === 2;
      const setup = {
        rendered: number % 2 === 1,
        autoRollback: pick([true, false]) || failsEarly,
      };
      const count = (situation: string) => seen.add(situation);
      await Day.play({ databases, setup, pick, count }, async day => {
        await day.act('backUp');
        if (failsEarly) {
          await day.act('release');
          await day.act('failToDeploy');
        }
        for (let episode = 0; episode < EPISODES_PER_DAY; episode++) {
          const stage = pick(STAGES);
          for (const action of pick(EPISODES)) {
            await day.act(action, stage);
          }
        }
        await day.act('poll');
      });
      expect(seen).toContain('verified');
    },
  );

  it('contain the situations that matter', () => {
    const missing = SITUATIONS.filter(kind => !seen.has(kind));
    expect(missing).toEqual([]);
  });
});
