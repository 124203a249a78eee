import {
  ENGINE_ACTOR,
  selectCandidates,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { suggestRollback } from '../../planner/pass/rollback/suggestRollback';
import { readSnapshot } from '../../engine/changePipeline';
import { readDiscoveryNotes } from '../../engine/queries/discoveryNotes';
import { chart, image, SECRET, setUp } from './__testUtils__/setUp';
import { trackArtifacts } from '../../engine/upgrade/trackArtifacts';

const listing = (...tags: string[]) => ({
  images: { artifacts: tags.map(tag => image(tag)) },
});

/** Withdraws one tag, and lists the others. */
const without = (tag: string, ...tags: string[]) => ({
  images: {
    ...listing(...tags).images,
    withdrawn: [{ artifact: image(tag), reason: 'Gone.' }],
  },
});

const ada = { ref: 'user:default/ada', kind: 'person' } as const;

describeAnyDatabase('a source that only lists artifacts', databases => {
  it('withdraws and aborts nothing, and explains when it goes back', async () => {
    const { poll, withdrawn, timelineNotes, engine, access, id } =
      await setUp(databases);
    await poll(listing('1.0.0'));
    await poll(listing('1.0.0', '1.1.0', '1.2.0', '1.3.0'));
    const [{ id: freight }] = (await readSnapshot(access, id)).freight;
    await engine.engine.createPromotion(id, { stage: 'dev', freight }, ada);
    const promotions = await engine.promotions();
    // A moving window, a failure, nothing new, and another order.
    await poll(listing('1.1.0', '1.2.0', '1.3.0'));
    await poll({ images: new Error('Bad gateway') });
    await poll(listing());
    await poll(listing('1.2.0', '1.1.0', '1.3.0'));
    expect(await timelineNotes()).toEqual([]);

    await poll(listing('1.2.0', '1.3.0'));
    await poll(listing('1.2.0'));
    await poll(listing('1.2.0'));
    await poll(listing('0.9.0'));
    expect(await withdrawn()).toEqual({});
    expect(await engine.promotions()).toEqual(promotions);
    expect((await timelineNotes()).sort()).toEqual(
      [
        'no longer lists 1.1.0',
        'went back from 1.2.0 to 0.9.0',
        'went back from 1.3.0 to 1.2.0',
      ].map(change =>
        expect.stringContaining(`${change}. It does not report withdrawals`),
      ),
    );
  });

  it('creates no freight from an artifact that it has listed before', async () => {
    const { poll, versions } = await setUp(databases);
    await poll(listing('old', 'new'));
    await poll(listing('new', 'old'));
    await poll(listing('old'));
    expect(await versions()).toEqual(['new']);
  });
});

describeAnyDatabase('a source that reports withdrawals', databases => {
  it('withdraws freight from before the upgrade, and restores it', async () => {
    const { poll, withdrawn, store, id, engine } = await setUp(databases);
    await poll(listing('1.1.0'));
    await poll(listing('1.2.0'));
    const [state] = await store.readSubscriptions(id);
    await store.saveSubscription({ ...state, tracked: undefined });
    await trackArtifacts(store);
    await poll(without('1.1.0', '1.2.0'));
    expect(await withdrawn()).toEqual({ '1.1.0': 'Gone.' });
    await poll(listing('1.1.0', '1.2.0'));
    expect(await withdrawn()).toEqual({});
    expect(
      (await engine.timelineKinds()).filter(kind =>
        /withdrawn|restored/.test(kind),
      ),
    ).toEqual(['freight.withdrawn', 'freight.restored']);
  });

  it('marks freight that is pushed after the withdrawal', async () => {
    const { poll, withdrawn, engine, id } = await setUp(databases);
    await poll(listing('1.0.0', '1.1.0', '1.2.0'));
    await poll(without('1.1.0', '1.2.0'));
    for (const tag of ['1.0.0', '1.1.0']) {
      await engine.engine.createFreight(id, { artifacts: [image(tag)] }, ada);
    }
    expect(await withdrawn()).toEqual({ '1.1.0': 'Gone.' });
    await poll(listing('1.1.0', '1.2.0'));
    expect(await withdrawn()).toEqual({});
  });

  it('marks freight while any artifact is withdrawn, and combines only offered ones', async () => {
    const { poll, withdrawn, versions } = await setUp(databases, [
      'images',
      'charts',
    ]);
    await poll({ ...listing('1'), charts: { artifacts: [chart('1')] } });
    await poll(listing('2'));
    await poll({
      images: {
        artifacts: [],
        withdrawn: [{ artifact: image('2'), reason: `Yanked by ${SECRET}.` }],
      },
      charts: { artifacts: [chart('2')] },
    });
    expect((await versions()).sort()).toEqual(['1 1', '1 2', '2 1']);
    expect(await withdrawn()).toEqual({ '2 1': 'Yanked by ***.' });
    await poll({
      images: { artifacts: [], restored: [image('2')] },
      charts: {
        artifacts: [],
        withdrawn: [{ artifact: chart('1'), reason: 'Gone.' }],
      },
    });
    expect(await withdrawn()).toEqual({ '1 1': 'Gone.', '2 1': 'Gone.' });
    expect(await versions()).toContain('2 2');
  });

  it('aborts a request that was made before the withdrawal', async () => {
    const { poll, engine, access, id } = await setUp(databases);
    await poll(listing('1.0.0'));
    await poll(listing('1.1.0'));
    const [{ id: freight }] = (await readSnapshot(access, id)).freight;
    await engine.engine.createPromotion(id, { stage: 'dev', freight }, ada);
    await poll(without('1.1.0', '1.0.0'));
    expect(
      (await engine.promotions()).find(item => item.freight.includes(freight)),
    ).toMatchObject({
      phase: 'Aborted',
      message: 'The version was removed at source. Gone.',
    });
  });

  it('neither promotes a withdrawn version nor offers it for a rollback', async () => {
    const { poll, engine, access, id } = await setUp(databases);
    for (const tag of ['1.0.0', '1.1.0', '1.2.0']) {
      await poll(listing(tag));
      if (tag === '1.2.0') {
        await poll(listing('1.3.0'));
        await poll(without('1.3.0'));
      }
      await engine.finish('dev');
      await engine.event(tag, 'dev', tag);
    }
    await poll(without('1.1.0'));
    const snapshot = await readSnapshot(access, id);
    const options = {
      snapshot,
      stage: snapshot.pipeline.stages[0],
      now: access.now(),
    };
    expect(selectCandidates(options)).toMatchObject([
      { promote: null, message: '1.3.0 was removed at source. Gone.' },
    ]);
    expect(suggestRollback(options)?.freight).toBe(snapshot.freight.at(-1)?.id);

    await poll({ images: { artifacts: [], restored: [image('1.3.0')] } });
    expect(await engine.promotions()).toHaveLength(4);
  });

  it('shows what is left out until a successful poll says otherwise', async () => {
    const { poll, store, access, id } = await setUp(databases);
    const excluded = async () =>
      (await readDiscoveryNotes(store, await readSnapshot(access, id)))
        .excludedVersions;
    const versions = Array.from({ length: 12 }, (_, n) => `rc${n}`);
    await poll({
      images: {
        artifacts: [image('1.0.0')],
        excluded: [{ reason: SECRET, versions }],
      },
    });
    await poll({ images: new Error('Bad gateway') });
    expect(await excluded()).toEqual([
      {
        origin: 'app',
        reason: '***',
        versions: versions.slice(0, 10),
        count: 12,
      },
    ]);
    await poll(listing('1.0.0'));
    expect(await excluded()).toBeUndefined();
  });

  it('does not list a baseline as left out', async () => {
    const { poll, store, access, id } = await setUp(databases);
    const excluded = [{ reason: 'Too old.', versions: ['0.9.0', '1.0.0'] }];
    await poll({ images: { artifacts: [image('1.0.0')], excluded } });
    const snapshot = await readSnapshot(access, id);
    const freight = [{ ...snapshot.freight[0], createdBy: ENGINE_ACTOR }];

    expect(
      await readDiscoveryNotes(store, { ...snapshot, freight }),
    ).toMatchObject({
      excludedVersions: [{ versions: ['0.9.0'], count: 1 }],
    });
  });
});
