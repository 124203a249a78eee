import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import { Day, seededPicker } from './__testUtils__/Day';

jest.setTimeout(120_000);

// `Referee` also checks its invariants after each action.
describeSqlite('bad days in a real repository', databases => {
  const play = (rendered: boolean, run: (day: Day) => Promise<void>) => {
    const setup = { rendered, autoRollback: false };
    const pick = seededPicker('examples');
    return Day.play({ databases, setup, pick, count() {} }, run);
  };

  it.each([
    ['edited', false],
    ['rendered', true],
  ])(
    'protects %s files that a promotion wrote before the upgrade',
    (_, rendered) =>
      play(rendered, async day => {
        await day.act('release');
        await day.act('upgrade');
        await day.act('editOtherKeys', 'prod');
        await day.act('revert', 'staging');
        await day.act('deploy', 'staging');
        await day.act('release');
        const { freight, stages } = await day.referee.state();
        expect(freight[1].verifiedIn).toEqual({});
        expect(freight[1].rolledBackFrom).toHaveProperty('staging');
        expect(stages.map(({ holds }) => holds.length)).toEqual([1, 0]);
        expect(await day.referee.tagAt('staging')).toBe('1.0.0');
      }),
  );

  it('verifies a version that a person put in git only once it is deployed', () =>
    play(false, async day => {
      await day.act('release');
      await day.act('deploy');
      await day.act('revert');
      await day.act('promoteTagInGit');
      const run = async () =>
        (await day.world.shop.stage('staging')).run?.state;
      expect(await run()).toBe('Progressing');
      await day.act('deploy');
      expect(await run()).toBe('Succeeded');
    }));

  it('names an unknown tag that is reported with a second commit', () =>
    play(false, async day => {
      await day.act('setUnknownTag');
      await day.act('deploy');
      await day.act('editOtherKeys');
      const [facts] = (await day.world.shop.stage('staging')).serving!.facts;
      expect(facts.given?.value).toBe(await day.referee.tagAt('staging'));
    }));

  it.each([
    ['names the tag', 'poll', '0.1.0'],
    [
      'compares whole files, if that is the only record',
      'upgrade',
      'other contents',
    ],
  ] as const)('after a commit that keeps the tag, %s', (_, action, value) =>
    play(true, async day => {
      await day.act('editOtherKeys');
      await day.act('promoteTagInGit');
      await day.act(action);
      await day.act('setOlderTag');
      await day.act('poll');
      const [facts] = (await day.world.shop.stage('staging')).serving!.facts;
      const { freight } = await day.world.shop.client.getBoard(
        day.world.shop.id,
      );
      const held = freight.find(({ id }) => id === facts.inGit?.freight[0]);
      expect(held ? freightVersion(held) : facts.inGit?.value).toBe(value);
    }),
  );

  it('writes nothing after a backup is restored', () =>
    play(false, async day => {
      await day.act('release');
      await day.act('backUp');
      await day.act('release');
      await day.act('deploy', 'staging');
      const before = await day.world.remote.subjects();
      await day.act('restore');
      await day.act('deploy', 'staging');
      await day.act('release');
      expect(await day.world.remote.subjects()).toEqual(before);
      expect(await day.referee.tagAt('prod')).toBe('3.0.0');
    }));
});
