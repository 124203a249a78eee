import { describeSqlite } from '@promotions/testkit/databases';
import { image, setUp } from './__testUtils__/setUp';
import { DeployedVersionFinder } from './DeployedVersionFinder';

describeSqlite('DeployedVersionFinder', databases => {
  /** `dev` runs a version that the origin, which has found 2.0.0, lacks. */
  async function runUnknown({ isExternal }: { isExternal: boolean }) {
    const setup = await setUp(databases);
    const { store, id, context, list } = setup;
    await setup.poll({ images: { artifacts: [image('2.0.0')] } });
    const snapshot = (await store.readWatched(id))!;
    const at = context.access.now().toISOString();
    const [stage] = snapshot.pipeline.stages;
    stage.external = isExternal ? { steps: [] } : undefined;
    snapshot.targets = [
      {
        stage: stage.name,
        target: stage.targets[0].name,
        revision: '1.0.0',
        value: '1.0.0',
        phase: 'Succeeded',
        drift: true,
        at,
        receivedAt: at,
      },
    ];
    const finder = new DeployedVersionFinder(context);
    return {
      ...setup,
      read: jest.spyOn(store, 'readWatched').mockResolvedValue(snapshot),
      discover: jest.spyOn(list, 'discover'),
      claimPoll: () => finder.claimPoll(snapshot),
      search: () => finder.createOlder(snapshot, snapshot.pipeline.origins[0]),
    };
  }

  it('polls and lists once for a value that is not offered', async () => {
    const { claimPoll, search, discover } = await runUnknown({
      isExternal: true,
    });
    await search();
    await search();

    expect([claimPoll(), claimPoll()]).toEqual([true, false]);
    expect(discover).toHaveBeenCalledTimes(1);
  });

  it('lists again after a failure, and tracks the version for withdrawals', async () => {
    const setup = await runUnknown({ isExternal: true });
    const artifact = image('1.0.0');
    setup.discover
      .mockRejectedValueOnce(new Error('502 Bad Gateway'))
      .mockResolvedValueOnce({ artifacts: [artifact, image('2.0.0')] });
    await setup.search();
    await setup.search();
    expect(await setup.versions()).toEqual(['2.0.0', '1.0.0']);

    const withdrawn = [{ artifact, reason: 'Deleted.' }];
    await setup.poll({ images: { artifacts: [], withdrawn } });
    expect(await setup.withdrawn()).toEqual({ '1.0.0': 'Deleted.' });
  });

  it('leaves an artifact that is newer than the last poll to the next one', async () => {
    const { search, discover, versions } = await runUnknown({
      isExternal: true,
    });
    discover.mockResolvedValueOnce({
      artifacts: [image('2.0.0'), image('1.0.0')],
    });
    await search();

    expect(await versions()).toEqual(['2.0.0']);
  });

  it('costs nothing without an external stage', async () => {
    const { claimPoll, search, read, discover } = await runUnknown({
      isExternal: false,
    });
    await search();

    expect(claimPoll()).toBe(false);
    expect(read).not.toHaveBeenCalled();
    expect(discover).not.toHaveBeenCalled();
  });
});
