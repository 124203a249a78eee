import {
  ForgeBusyError,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  describeEachDatabase,
  describeSqlite,
} from '@promotions/testkit/databases';
import { reporting, REPOSITORY } from './__testUtils__/reporting';

const throwing = (error: Error) => () => {
  throw error;
};

describeEachDatabase('forge deployments', databases => {
  it('follow promotions, their successors and a rollback', async () => {
    const { forge, start, deploy, report, store } = await reporting(databases);
    for (const version of [1, 2, 1]) {
      await start(version);
      await report();
      await deploy(version);
      await report();
    }
    expect(forge.shown).toEqual([
      'v1 was replaced: running success inactive',
      'v2 was rolled back: running success inactive',
      'Rollback to v1 succeeded: running success',
    ]);
    expect(await report()).toBe(false);
    expect(
      await store.database.read(async tx => tx('forge_deployments')),
    ).toHaveLength(1);
  });

  it('become inactive after a rollback by hand', async () => {
    const setup = await reporting(databases);
    await setup.release(1);
    await setup.release(2);
    await setup.report();
    setup.advanceSeconds(1);
    await setup.event('undo', 'dev', 'v1');
    await setup.report();
    expect(setup.forge.shown[1]).toBe('v2 was rolled back: success inactive');
  });

  it('catch up in order after an outage, which the timeline records once', async () => {
    const { forge, release, report, later, notes } = await reporting(databases);
    forge.before = throwing(new Error('It is down.'));
    for (const version of [1, 2, 1]) {
      await release(version);
      await report();
      await later(5);
    }
    forge.before = () => {};
    await report();
    expect(forge.shown).toEqual([
      'v1 was replaced: success inactive',
      'v2 was rolled back: success inactive',
      'Rollback to v1 succeeded: success',
    ]);
    expect(await notes()).toEqual(['forge.unreported', 'forge.reported']);
  });

  it('escape mentions in the version', async () => {
    const { forge, start, report } = await reporting(databases);
    await start(1, '@all#1');
    await report();
    expect(forge.shown).toEqual([
      '@\u200ball#\u200b1 is being promoted: running',
    ]);
  });

  it('are created once by concurrent workers', async () => {
    const { forge, start, report } = await reporting(databases);
    await start(1);
    await Promise.all([report(), report(), report(), report()]);
    expect(forge.shown).toEqual(['v1 is being promoted: running']);
  });

  it('are taken over from a stalled replica, which then stops reporting', async () => {
    const { forge, start, deploy, report, later } = await reporting(databases);
    await start(1);
    forge.created = async () => {
      await deploy(1);
      await later(2);
      await report();
    };
    await report();
    expect(forge.shown).toEqual(['v1 was promoted: success']);
  });

  it('include changes that happen during a report', async () => {
    const { forge, start, deploy, report } = await reporting(databases);
    await start(1);
    forge.created = () => deploy(1);
    await report();
    await report();
    expect(forge.shown).toEqual(['v1 was promoted: running success']);
  });
});

describeSqlite('a forge deployment', databases => {
  it('fails with the steps or the deployment, and is canceled when it is superseded', async () => {
    const { forge, start, deploy, finish, release, report } =
      await reporting(databases);
    await start(1);
    await finish('dev');
    await start(2);
    await deploy(2, 'Failed');
    await release(1);
    await start(3);
    await finish('dev', 'Failed');
    await report();
    expect(forge.shown).toEqual([
      'v1 was superseded: canceled',
      'v2 failed: failure',
      'Rollback to v1 succeeded: success',
      'v3 failed: failure',
    ]);
  });

  it('is not mistaken for an earlier one of the same commit', async () => {
    const { forge, start, finish, report, later } = await reporting(databases);
    await start(1);
    await finish('dev', 'Failed');
    await start(1);
    forge.before = ({ state }) =>
      state === 'running' && throwing(new Error('Down.'))();
    await report();
    forge.before = () => {};
    await later(1);
    await report();
    expect(forge.shown).toEqual([
      'v1 failed: failure',
      'v1 is being promoted: running',
    ]);
  });

  it('does not block later ones when rejected, and is not created after them', async () => {
    const { forge, release, report, later } = await reporting(databases);
    forge.before = ({ tag }) =>
      tag === 'v1' && throwing(new TerminalError('No such commit.'))();
    await release(1);
    await release(2);
    await report();
    forge.before = () => {};
    await later(15);
    expect(await report()).toBe(true);
    expect(forge.shown).toEqual(['v2 was promoted: success']);
  });

  it("respects the forge's retry delay and gives up after a week", async () => {
    const { forge, start, deploy, report, advanceSeconds, notes } =
      await reporting(databases);
    forge.before = throwing(new ForgeBusyError('Later.', 3_600_000));
    await start(1);
    await report();
    await deploy(1);
    advanceSeconds(3_000);
    expect(await report()).toBe(false);
    const rounds = [];
    for (let week = 0; week < 3; week++) {
      advanceSeconds(7 * 86_400);
      rounds.push(await report());
    }
    expect(rounds).toEqual([true, true, false]);
    expect(await notes()).toEqual(['forge.unreported', 'forge.unreported']);
  });

  it.each([
    { repositories: [{ url: REPOSITORY }] },
    { repositories: [{ url: `${REPOSITORY}-other`, deployments: true }] },
    { entities: { kind: 'API' } },
    { environments: ['production'] },
  ])('is not created with the grant %j', async grant => {
    const { release, report } = await reporting(databases, grant);
    await release(1);
    expect(await report()).toBe(false);
  });

  it.each(['prod', '{team}/{stage}', 1])(
    'cannot be named %j',
    async deployments => {
      await expect(
        reporting(databases, {
          repositories: [{ url: REPOSITORY, deployments }],
        }),
      ).rejects.toThrow(/deployments.*must be true, false or a name/);
    },
  );
});
