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

/** The episodes of a day on which a bot deploys some stages. */
const BOT_EPISODES: Action[][] = [
  ['handBack', 'release', 'setNewestTag', 'deploy'],
  ['handBack', 'setAnyTag', 'deploy'],
  ['handBack', 'setAnyTag', 'poll', 'setAnyTag', 'deploy'],
  ['handBack', 'setUnknownTag', 'deploy'],
  ['handBack', 'release', 'setNewestTag', 'failToDeploy'],
  ['setOlderTag', 'deploy', 'handBack'],
  ['takeOver'],
  ['takeOver', 'release', 'deploy'],
  ['release', 'deploy'],
  ['revert', 'deploy'],
  ['editOtherKeys'],
  ['promoteManually'],
  ['resume'],
];

/** The bot rolls a version back in staging before prod has taken it. */
const BOT_ROLLBACK: Action[] = [
  'handBack',
  'release',
  'setNewestTag',
  'deploy',
  'pauseProd',
  'release',
  'setNewestTag',
  'deploy',
  'revert',
  'deploy',
  'resumeProd',
];

/** Kinds of events without which the invariants would hold trivially. */
const COMMON = [
  'verified',
  'policySucceeded',
  'personSucceeded',
  'policyRollbackSucceeded',
  'deployedExternally',
  'rolledBackExternally',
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
  'takenOver',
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
      const hasBot = number % 5 === 4;
      const setup = {
        // An external stage must name its field.
        rendered: number % 2 === 1 && !hasBot,
        autoRollback: pick([true, false]) || failsEarly,
      };
      const count = (situation: string) => seen.add(situation);
      await Day.play({ databases, setup, pick, count }, async day => {
        await day.act('backUp');
        if (failsEarly) {
          await day.act('release');
          await day.act('failToDeploy');
        }
        for (const action of hasBot ? BOT_ROLLBACK : []) {
          await day.act(action);
        }
        // The bot's episodes are longer.
        const episodes = hasBot ? EPISODES_PER_DAY / 2 : EPISODES_PER_DAY;
        for (let episode = 0; episode < episodes; episode++) {
          const stage = pick(STAGES);
          for (const action of pick(hasBot ? BOT_EPISODES : EPISODES)) {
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
