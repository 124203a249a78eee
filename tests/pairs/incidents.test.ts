import { whyNameVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { aFreeze, ADA } from '@promotions/testkit/engine';
import { describeSqlite } from '@promotions/testkit/databases';
import { Backend, MINUTE, NEXT, STAGE } from './lib/Backend';
import { HAPPENINGS as PAIRED } from './lib/happenings';
import { HAPPENINGS } from './lib/sequences/happenings';
import { Setup, Team } from './lib/sequences/Team';

const MANUAL: Setup = {
  autoRollback: false,
  automatic: [],
  reviewed: [],
  awaitsController: false,
  namesResources: true,
  statesChanges: true,
  verificationMs: 0,
};

describeSqlite('an incident', databases => {
  let empty: Backend;

  beforeAll(async () => {
    empty = await Backend.onSqlite(databases, false);
  });

  /** Plays a story that starts with 3.0.0 in both stages. The referee judges it too. */
  const story =
    (
      setup: Partial<Setup>,
      play: (it: ReturnType<typeof toolsOf>) => Promise<void>,
    ) =>
    async () => {
      const team = new Team(await empty.copy(), { ...MANUAL, ...setup });
      await team.backend.withSystemClock(async () => {
        await team.prepare();
        await play(toolsOf(team));
        await team.outcomes.check();
      });
      expect([...team.outcomes.violations]).toEqual([]);
    };

  function toolsOf(team: Team) {
    const [world] = team.worlds;
    return {
      team,
      world,
      async happen(...names: string[]) {
        for (const name of names) {
          await HAPPENINGS[name][1](team, world);
          await team.settle();
        }
      },
      /** Returns the first finding, and each action with its version. */
      async card(of = world) {
        const [{ summary, actions }] = (await team.read(of)).findings!;
        const names = actions.map(it =>
          `${it.kind} ${world.versionOf(it) ?? ''}`.trim(),
        );
        return [summary, ...names];
      },
      marked: () =>
        team.backend.snapshot.freight
          .filter(({ status }) => status.rolledBackFrom?.[STAGE])
          .map(({ id }) => world.versionOf({ freight: id })),
      isPaused: () => team.backend.snapshot.holds.length > 0,
    };
  }

  it.each([false, true])(
    'keeps a fix beside a job that failed before it (the promotion waits: %s)',
    awaitsController =>
      story(
        { autoRollback: true, awaitsController },
        async ({ world, happen, card, marked }) => {
          await happen(
            "last night's job fails",
            'a fixed version is released',
            'twelve minutes pass',
          );
          expect([world.truth.running, marked()]).toEqual(['4.0.0', []]);
          expect(await card()).toEqual([
            'live is unhealthy: Application app is Degraded. CronJob report is Degraded. CronJob report was already failing before 4.0.0 was released.',
            'investigate 4.0.0',
            'chooseVersion 3.0.0',
          ]);
          await happen('the job succeeds');
          expect(await card()).toEqual(['4.0.0 is verified in live.']);
        },
      )(),
  );

  it(
    'does not advise reverting a harmless setting for a failure days later',
    story({ autoRollback: true }, async ({ team, world, happen, card }) => {
      await happen(
        'a harmless setting waits for the next sync',
        'a fixed version is released',
      );
      await team.wait(72 * 60);
      await happen("last night's job fails", 'twelve minutes pass');
      expect(world.truth.running).toBe('4.0.0');
      expect((await card())[1]).toBe('investigate 4.0.0');
    }),
  );

  it(
    'does not roll back while the controller retries a failed deployment',
    story({ autoRollback: true }, async ({ world, happen, card, marked }) => {
      await happen('a deployment fails once', 'twelve minutes pass');
      expect([world.truth.running, marked()]).toEqual(['4.0.0', []]);
      expect(await card()).toEqual(['4.0.0 is verified in live.']);
    }),
  );

  it.each([
    ['a harmless setting waits for the next sync', 'a version crashes'],
    ['a version crashes', 'a sync changes nothing'],
  ])('rolls back a defective release if %s, and then %s', (first, second) =>
    story({ autoRollback: true }, async ({ world, happen, marked }) => {
      await happen(first, second, 'twelve minutes pass');
      expect([world.truth.running, marked()]).toEqual(['3.0.0', ['4.0.0']]);
    })(),
  );

  it.each(['a bad setting is merged', 'another team breaks its workload'])(
    'keeps a good version if %s, until a person finds the cause',
    change =>
      story({ autoRollback: true }, async ({ happen, card }) => {
        await happen(
          'a fixed version is released',
          'git does not answer for a while',
          change,
          'twelve minutes pass',
          'a person follows the advice',
          'twelve minutes pass',
        );
        expect(await card()).toEqual(['4.0.0 is verified in live.']);
      })(),
  );

  it(
    'verifies a version whose reports arrive late and in reverse order',
    story({ autoRollback: true }, async ({ happen, card }) => {
      await happen(
        'reports arrive late',
        'a fixed version is released',
        'a fixed version is released',
        'twelve minutes pass',
      );
      expect(await card()).toEqual(['5.0.0 is verified in live.']);
    }),
  );

  it(
    'marks the version that began an incident, if a rollback goes past it',
    story({}, async ({ team, world, happen, marked }) => {
      await happen(
        'a version leaks memory',
        'twelve minutes pass',
        'another version is released',
        'twelve minutes pass',
      );
      await team.request(world, '3.0.0', 'person', { rollback: true });
      expect(marked().sort()).toEqual(['4.0.0', '5.0.0']);
      expect(world.versionOf((await team.read(world)).suggestion!)).toBe(
        '3.0.0',
      );
    }),
  );

  it(
    'keeps a version that arrives after a bad setting has broken the last release',
    story(
      { autoRollback: true, awaitsController: true, verificationMs: MINUTE },
      async ({ happen, marked, card }) => {
        await happen(
          'a fixed version is released',
          'a bad setting is merged',
          'twelve minutes pass',
          'a fixed version is released',
          'twelve minutes pass',
          'twelve minutes pass',
        );
        expect(marked()).toEqual([]);
        expect((await card())[1]).toBe('investigate 5.0.0');
      },
    ),
  );

  it(
    'does not lead back into an outage after an abort',
    story({ awaitsController: true }, async ({ team, world, happen }) => {
      await happen(
        'a dependency fails three days later',
        'a version is never synced',
        'a person aborts',
      );
      const { findings = [] } = await team.read(world);
      expect(findings.map(it => [it.kind, it.actions[0].kind])).toEqual([
        ['unhealthy', 'investigate'],
        ['abortedPartway', 'investigate'],
      ]);
    }),
  );

  it(
    'does not mark a skipped version that arrived in a failing stage',
    story({}, async ({ team, world, happen, marked }) => {
      await happen(
        'a dependency fails',
        'twelve minutes pass',
        'a version fails its migration',
        'another version is released',
      );
      await team.request(world, '3.0.0', 'person', { rollback: true });
      expect(marked()).toEqual(['5.0.0']);
    }),
  );

  it(
    'reports a recovery while the pull request of a rollback is open',
    story(
      { autoRollback: true, reviewed: [STAGE] },
      async ({ happen, card, marked, isPaused }) => {
        await happen(
          'a fixed version is released',
          'a person merges',
          'a dependency fails',
          'twelve minutes pass',
          'the dependency recovers',
        );
        expect(await card()).toEqual([
          expect.stringContaining(
            'live has recovered since this rollback was requested.',
          ),
          'reconsiderRollback 3.0.0',
          'merge 3.0.0',
        ]);
        await happen('a person follows the advice');
        expect([marked(), isPaused()]).toEqual([[], false]);
      },
    ),
  );

  it(
    'does not wait for the pull request of a rollback whose version already runs',
    story({ reviewed: [STAGE] }, async ({ world, happen, card }) => {
      await happen(
        'a fixed version is released',
        'a person merges',
        'a dependency fails',
        'a responder rolls back',
      );
      await world.deploy('3.0.0');
      expect((await card())[1]).toMatch(/^investigate/);
    }),
  );

  it(
    'rolls back a version that adds a failure to an older one',
    story({ autoRollback: true }, async ({ world, happen, marked }) => {
      await happen(
        "last night's job fails",
        'a version crashes',
        'twelve minutes pass',
      );
      expect([world.truth.running, marked()]).toEqual(['3.0.0', ['4.0.0']]);
    }),
  );

  it.each([
    [0.8, '4.0.0 is verified in live.'],
    [1.1, '4.0.0 failed to deploy to live'],
  ])(
    'waits for the grace period of a deployment that is degraded for %d minutes',
    (minutes, summary) =>
      story({}, async ({ team, world, happen }) => {
        const version = await team.build('crashes');
        await world.promote(version);
        await team.wait(minutes);
        if (minutes < 1) {
          delete world.truth.causes.defects[version];
          await happen('a minute passes');
        }
        const { findings = [] } = await team.read(world);
        expect(findings.map(it => it.summary).join()).toContain(summary);
        expect(world.notifications.length > 0).toBe(minutes > 1);
      })(),
  );

  it(
    'rolls back a failed migration although a job failed before it',
    story({ autoRollback: true }, async ({ world, happen, marked }) => {
      await happen(
        "last night's job fails",
        'a version fails its migration',
        'twelve minutes pass',
      );
      expect([world.truth.git?.version, marked()]).toEqual([
        '3.0.0',
        ['4.0.0'],
      ]);
    }),
  );

  it(
    'does not connect a later outage with a rollback that helped',
    story({}, async ({ happen, card }) => {
      await happen(
        'a version crashes',
        'a responder rolls back',
        'twelve minutes pass',
        'a dependency fails',
      );
      expect((await card())[0]).toBe('live is unhealthy: HTTP 503.');
    }),
  );

  it(
    'lets a person choose if the way back was failing when it left',
    story({ autoRollback: true }, async ({ world, happen, card }) => {
      await happen(
        'a dependency fails',
        'a fixed version is released',
        'the dependency recovers',
      );
      await happen('a version crashes', 'twelve minutes pass');
      expect(world.truth.running).toBe('4.0.0');
      await happen(
        'a day passes',
        'a day passes',
        'a dependency fails',
        'a person resumes automation',
      );
      await happen(
        'a version leaks memory',
        'the dependency recovers',
        'twelve minutes pass',
        'twelve minutes pass',
      );
      expect(world.truth.running).toBe('6.0.0');
      expect(await card()).toEqual([
        'live is unhealthy: HTTP 503.',
        'investigate 6.0.0',
        'chooseVersion 4.0.0',
      ]);
    }),
  );

  it(
    'goes back to a version whose rollback was aborted unmerged',
    story(
      { automatic: [STAGE], reviewed: [STAGE] },
      async ({ team, happen, marked, isPaused, world }) => {
        await happen(
          'a fixed version is released',
          'a person merges',
          'a responder rolls back',
        );
        expect([marked(), isPaused()]).toEqual([['4.0.0'], true]);
        await happen('a person aborts');
        expect([marked(), isPaused()]).toEqual([[], false]);
        expect((await team.read(world)).findings).toContainEqual(
          expect.objectContaining({
            kind: 'rollbackCalledOff',
            actions: [expect.objectContaining({ kind: 'reject' })],
          }),
        );
        await happen(
          'a version crashes',
          'a person merges',
          'a responder rolls back',
          'a person merges',
        );
        expect(world.truth.running).toBe('4.0.0');
      },
    ),
  );

  it(
    'keeps the mark of an aborted rollback while the version is failing',
    story(
      { automatic: [STAGE], reviewed: [STAGE] },
      async ({ happen, marked, isPaused }) => {
        await happen(
          'a version crashes',
          'a person merges',
          'a responder rolls back',
          'a person aborts',
        );
        expect([marked(), isPaused()]).toEqual([['4.0.0'], true]);
      },
    ),
  );

  it(
    'does not repeat an automatic rollback that a person called off',
    story(
      { autoRollback: true, reviewed: [STAGE] },
      async ({ happen, world }) => {
        await happen(
          'a version crashes',
          'a person merges',
          'twelve minutes pass',
        );
        expect(world.promotions('Running')).toMatchObject([
          { trigger: 'policy' },
        ]);
        await happen('a person aborts', 'twelve minutes pass');
        expect(world.promotions('Running')).toEqual([]);
      },
    ),
  );

  it(
    'needs a named version to go further than a rollback of the last day',
    story({}, async ({ team, world, happen, marked }) => {
      await happen(
        'a version crashes',
        'a responder rolls back',
        'a responder rolls back',
      );
      expect([world.truth.running, marked()]).toEqual(['3.0.0', ['4.0.0']]);
      await happen('a day passes');
      const { rollback } = await team.read(world);
      expect(world.versionOf(rollback!)).toBe('2.0.0');
    }),
  );

  it(
    'goes no further after a rollback has restored the promoted version',
    story({ awaitsController: true }, async ({ world, happen }) => {
      await happen(
        'a version fails its migration',
        'a responder rolls back',
        'a responder rolls back',
      );
      expect(world.truth.git?.version).toBe('3.0.0');
    }),
  );

  it(
    'does not suggest an unverified version that a rollback went past',
    story({}, async ({ team, world, happen }) => {
      await happen(
        'a version never becomes ready',
        'another version is released',
        'a responder rolls back',
      );
      const { suggestion } = await team.read(world);
      expect(world.versionOf(suggestion!)).toBe('3.0.0');
    }),
  );

  it(
    'needs a named version if the way back had not been ready for minutes',
    story({}, async ({ team, world, happen }) => {
      await happen('a fixed version is released');
      world.truth.causes.defects['4.0.0'] = {
        since: '4.0.0',
        symptom: 'neverReady',
      };
      await happen('a minute passes', 'a minute passes', 'a minute passes');
      await happen(
        'a version crashes',
        'twelve minutes pass',
        'a responder rolls back',
      );
      expect(world.truth.running).toBe('5.0.0');
      expect(whyNameVersion(await team.read(world))).toMatch(
        /^4.0.0 was failing when it was replaced/,
      );
    }),
  );

  it(
    'goes back by one version while the release waits for its controller',
    story({ awaitsController: true }, async ({ world, happen, marked }) => {
      await happen('a version never becomes ready');
      expect(world.promotions('Running')).toHaveLength(1);
      await happen('a responder rolls back');
      expect([world.truth.running, marked()]).toEqual(['3.0.0', ['4.0.0']]);
    }),
  );

  it(
    'says when the policy will roll back',
    story({ autoRollback: true }, async ({ team, card }) => {
      const [, final] = team.worlds;
      await HAPPENINGS['a version leaks memory'][1](team, final);
      team.backend.now += 10 * MINUTE;
      await team.probe();
      expect(await card(final)).toEqual([
        'next is unhealthy: HTTP 503.',
        'awaitRollback 4.0.0',
        'rollBack 3.0.0',
        'investigate 4.0.0',
      ]);
      const sent = final.notifications.find(it => it.stage === NEXT);
      expect(sent?.finding.actions[0].text).toMatch(
        /^A policy rolls next back at .*12:\d\d/,
      );
    }),
  );

  it(
    'says that a rollback has not helped, and offers no further one',
    story({}, async ({ happen, card }) => {
      await happen(
        'a fixed version is released',
        'a dependency fails',
        'a responder rolls back',
        'twelve minutes pass',
      );
      expect(await card()).toEqual([
        'live is unhealthy: HTTP 503. It is still failing after the rollback from 4.0.0.',
        'investigate 3.0.0',
        'noWayBack 2.0.0',
      ]);
    }),
  );

  it(
    'lists a bad setting from before the release, and keeps the release',
    story({ autoRollback: true }, async ({ team, world, happen, card }) => {
      await happen(
        'a bad setting is merged',
        'a fixed version is released',
        'twelve minutes pass',
      );
      const { investigation } = await team.read(world);
      expect(investigation?.changes.slice(0, 3).map(it => it.title)).toEqual([
        'Release of 4.0.0',
        'Check Healthy failed',
        'Lower the memory limit',
      ]);
      expect((await card())[1]).toBe('investigate 4.0.0');
    }),
  );

  it(
    "does not go past a version that another team's promotion has broken",
    story({}, async ({ team, world, happen }) => {
      await happen(
        'a responder rolls back',
        'another team breaks its workload',
        'a version leaks memory',
      );
      expect(world.versionOf((await team.read(world)).rollback!)).toBe('2.0.0');
    }),
  );

  it(
    'keeps a version that a retry has deployed when a commit breaks it',
    story(
      { autoRollback: true, awaitsController: true },
      async ({ world, happen }) => {
        await happen(
          'a deployment fails once',
          'twelve minutes pass',
          'a bad setting is merged',
          'twelve minutes pass',
        );
        expect(world.truth.git?.version).toBe('4.0.0');
      },
    ),
  );

  it(
    'waits for the retry of a later release, although an earlier one has failed',
    story(
      { autoRollback: true, awaitsController: true },
      async ({ world, happen, marked }) => {
        await happen(
          'a deployment fails once',
          'a deployment fails once',
          'twelve minutes pass',
        );
        expect([world.truth.running, marked()]).toEqual(['5.0.0', []]);
      },
    ),
  );

  it(
    'marks a version whose waiting rollback a release supersedes',
    story({}, async ({ team, world, happen, marked }) => {
      await happen('a version crashes');
      const to = new Date(team.backend.now + 60 * MINUTE).toISOString();
      team.backend.configure({
        freezes: [aFreeze('holidays', { windows: [{ to }] })],
      });
      const { versions } = world.truth;
      const request = (version: string, more: object) =>
        world.write(({ engine, id }) =>
          engine.createPromotion(
            id,
            {
              stage: STAGE,
              freight: versions[version],
              request: true,
              ...more,
            },
            ADA,
          ),
        );
      await request('3.0.0', { rollback: true });
      await world.promote(await team.build('fixed'));
      expect([world.truth.running, marked()]).toEqual(['5.0.0', ['4.0.0']]);
      expect(world.versionOf((await team.read(world)).rollback!)).toBe('3.0.0');
    }),
  );

  it(
    'marks nothing if the older version is only deployed',
    story({ automatic: [STAGE] }, async ({ team, world, marked, isPaused }) => {
      const request = {
        stage: STAGE,
        freight: world.truth.versions['2.0.0'],
        rollback: true,
        mark: false,
      };
      await world.write(({ engine, id }) =>
        engine.createPromotion(id, request, ADA),
      );
      await team.settle();
      expect([world.truth.running, marked(), isPaused()]).toEqual([
        '2.0.0',
        [],
        true,
      ]);
    }),
  );

  it(
    'warns of a version that was replaced before its pods were ready',
    story({ automatic: [STAGE] }, async ({ team, world, happen }) => {
      await happen(
        'a version never becomes ready',
        'twelve minutes pass',
        'a fixed version is released',
      );
      expect((await team.read(world)).failures).toMatchObject([
        {
          freight: world.truth.versions['4.0.0'],
          message: 'It never became ready: 0 of 3 pods are ready.',
        },
      ]);
    }),
  );

  it(
    'lets versions reach the next stage under frequent builds',
    story(
      { automatic: [STAGE, NEXT], verificationMs: MINUTE / 2 },
      async ({ team, happen }) => {
        await happen('builds arrive steadily');
        expect(parseInt(team.worlds[1].truth.running!, 10)).toBeGreaterThan(8);
        await happen('a minute passes', 'a minute passes', 'a minute passes');
        expect(team.worlds[1].truth.running).toBe('13.0.0');
      },
    ),
  );

  it(
    'reports a stalled release while the next one waits for its merge',
    story({ reviewed: [STAGE] }, async ({ team, world, happen }) => {
      await happen('a version never becomes ready', 'a person merges');
      await happen('another version is released');
      await team.wait(16);
      const { findings = [] } = await team.read(world);
      expect(findings.map(({ kind }) => kind)).toEqual(
        expect.arrayContaining(['stalled', 'waitingForMerge']),
      );
    }),
  );

  it(
    'advises ending a pull request that is in the way of a repair',
    story({ reviewed: [STAGE] }, async ({ team, world, happen, card }) => {
      await happen('a fixed version is released');
      await PAIRED['the Deployment is deleted'](world);
      await team.probe();
      expect((await card()).slice(1)).toEqual(['abort 4.0.0']);
      await happen('a person follows the advice');
      expect((await card()).slice(1)).toEqual(['redeploy 3.0.0']);
    }),
  );

  it(
    'remembers that a person repaired a failed promotion',
    story({ autoRollback: true }, async ({ team, world }) => {
      const { obstacles } = world.truth;
      await world.promote(await world.build('failsAfterPush'));
      await world.promote('3.0.0');
      await team.wait(2);
      obstacles['3.0.0'] = 'slowStep';
      await world.abort((await world.promote('3.0.0')).id);
      await team.wait(12);
      expect(team.outcomes.requests.join()).not.toContain('policy');
      expect(world.notifications.map(it => it.finding.kind)).not.toContain(
        'rollbackRefused',
      );
    }),
  );

  it(
    'repeats a verification that ran against another version',
    story(
      { autoRollback: true, verificationMs: MINUTE / 2 },
      async ({ team, world, happen, card }) => {
        await happen('a fixed version is released');
        await world.deploy('3.0.0');
        world.truth.obstacles['4.0.0'] = 'verification';
        await team.wait(0.5);
        world.truth.obstacles = {};
        await world.deploy('4.0.0');
        await happen('twelve minutes pass');
        expect(await card()).toEqual(['4.0.0 is verified in live.']);
      },
    ),
  );

  it(
    'does not verify a version that was pushed but has not arrived',
    story({ awaitsController: true }, async ({ team, world, happen }) => {
      const version = await world.build('noSync');
      await world.abort((await world.promote(version)).id);
      world.truth.awaitsController = false;
      await world.promote(version);
      await happen('twelve minutes pass');
      expect(team.outcomes.histories[0].isVerified(version)).toBe(false);
    }),
  );

  it(
    'says so if versions leave before they are verified',
    story(
      { automatic: [NEXT], verificationMs: MINUTE },
      async ({ team, world }) => {
        for (let count = 0; count < 4; count++) {
          await world.promote(await team.build('fixed'));
        }
        expect((await team.read(team.worlds[1])).findings).toMatchObject([
          { kind: 'verified' },
          {
            kind: 'starved',
            summary:
              'The last three versions were replaced upstream before the verification or soak time that next requires.',
          },
        ]);
      },
    ),
  );
});
