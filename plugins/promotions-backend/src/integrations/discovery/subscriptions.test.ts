import { describeAnyDatabase } from '@promotions/testkit/databases';
import { artifactVersion } from '@promotions/backstage-plugin-promotions-common';
import { ADA } from '@promotions/testkit/engine';
import { readSnapshot } from '../../engine/changePipeline';
import { createFreight } from '../../engine/commands/freight/createFreight';
import { chart, image, REPOSITORY, SECRET, setUp } from './__testUtils__/setUp';

const builtFrom = { repository: REPOSITORY, commit: 'a'.repeat(40) };

describeAnyDatabase('freight discovery', databases => {
  it('starts with the newest artifact, then uses all new ones, and promotes the newest', async () => {
    const { poll, versions, promoted } = await setUp(databases);
    await poll({ images: { artifacts: [] } });
    await poll({
      images: { artifacts: ['1.1.0', '1.2.0', '1.10.0'].map(t => image(t)) },
    });
    expect(await versions()).toEqual(['1.10.0', '1.2.0', '1.1.0']);
    expect(await promoted()).toEqual([image('1.10.0')]);

    const other = await setUp(databases);
    const tags = ['1.1.0', '1.2.0', '1.10.0'].map(t => image(t));
    await other.poll({ images: { artifacts: tags } });
    expect(await other.versions()).toEqual(['1.10.0']);
    // A source may return known artifacts again.
    await other.poll({ images: { artifacts: [...tags, image('1.11.0')] } });
    expect(await other.versions()).toEqual(['1.11.0', '1.10.0']);
  });

  it('keeps the newer freight when an older build finishes later', async () => {
    const { poll, versions, promoted } = await setUp(databases);
    const newer = image('b', '2026-11-21T11:30:00Z');
    await poll({ images: { artifacts: [newer] } });
    await poll({
      images: { artifacts: [image('a', '2026-11-21T11:00:00Z')] },
    });
    expect(await versions()).toEqual(['b', 'a']);
    expect(await promoted()).toEqual([newer]);
  });

  it('combines the versions of several subscriptions in creation order', async () => {
    const { poll, versions } = await setUp(databases, ['images', 'charts']);
    const at = (minute: number) => `2026-11-21T11:0${minute}:00Z`;
    await poll({
      images: { artifacts: [image('1', at(0))] },
      charts: { artifacts: [chart('1', at(1))] },
    });
    await poll({
      images: { artifacts: [image('2', at(2)), image('3', at(4))] },
      charts: { artifacts: [chart('2', at(3))] },
    });
    expect(await versions()).toEqual(['3 2', '2 2', '2 1', '1 1']);
    // A late older artifact does not become the newest.
    await poll({
      images: { artifacts: [image('0', at(0)), image('3', at(4))] },
      charts: { artifacts: [] },
    });
    await poll({
      images: { artifacts: [] },
      charts: { artifacts: [chart('3', at(5))] },
    });
    expect((await versions())[0]).toBe('3 3');
  });

  it.each([
    ['reordered', ['charts', 'images'], ['1 3', '1 2']],
    ['removed', ['images'], ['3', '2']],
  ])('continues after subscriptions are %s', async (_, listed, created) => {
    const { poll, versions } = await setUp(databases, ['images', 'charts']);
    await poll({
      images: { artifacts: [image('1')] },
      charts: { artifacts: [chart('1')] },
    });
    await poll({ images: { artifacts: [] }, charts: { artifacts: [] } });
    await poll({ images: { artifacts: [image('2'), image('3')] } }, listed);
    expect(await versions()).toEqual([...created, '1 1']);
  });

  it('starts a subscription that is inserted before another one', async () => {
    const { poll, versions } = await setUp(databases);
    await poll({ images: { artifacts: [image('7')] } });
    await poll(
      {
        images: { artifacts: [] },
        charts: { artifacts: [chart('1'), chart('2')] },
      },
      ['charts', 'images'],
    );
    expect((await versions()).sort()).toEqual(['2 7', '7']);
  });

  describe('with several images', () => {
    const build = (name: string, tag: string, minute: number) => ({
      ...image(`${name}${tag}`, `2026-11-21T11:0${minute}:00Z`),
      name,
    });
    const none = { artifacts: [] };
    const first = {
      a: { artifacts: [build('a', '1', 5)] },
      b: { artifacts: [build('b', '1', 0)] },
    };

    describe('that share their tags', () => {
      const pushed = (name: string, tag: string) => ({
        [name]: {
          artifacts: [
            { ...image(tag), name, repository: `registry.example.com/${name}` },
          ],
        },
      });

      async function start(criteria?: string) {
        const world = await setUp(databases, ['api', 'worker'], criteria);
        const finishAll = async () => {
          await world.engine.settle();
          const { promotions } = await readSnapshot(world.access, world.id);
          if (promotions.some(({ phase }) => phase === 'Running')) {
            await world.engine.finish('dev');
          }
        };
        const push = async (name: string, tag: string) => {
          await world.poll(pushed(name, tag));
          await finishAll();
        };
        await push('api', '1.0.0');
        await push('worker', '1.0.0');
        const deployed = async () => {
          const { freight, current } = await readSnapshot(
            world.access,
            world.id,
          );
          const { artifacts } = freight.find(
            it => it.id === current[0].freight,
          )!;
          return artifacts.map(artifactVersion).join(' ');
        };
        const promoteHalf = async () => {
          const { id, access, engine } = world;
          const { freight } = await readSnapshot(access, id);
          const half = freight.find(
            it => artifactVersion(it.artifacts[0]) === '1.1.0',
          )!;
          const request = { stage: 'dev', freight: half.id };
          const { decision } = await engine.engine.createPromotion(
            id,
            request,
            ADA,
          );
          await finishAll();
          return decision;
        };
        return { push, deployed, promoteHalf };
      }

      it('promotes no half of a release', async () => {
        const { push, deployed } = await start();

        for (const [last, next] of [
          ['1.0.0', '1.1.0'],
          ['1.1.0', '1.2.0'],
        ]) {
          await push('api', next);
          expect(await deployed()).toBe(`${last} ${last}`);
          await push('worker', next);
          expect(await deployed()).toBe(`${next} ${next}`);
        }
      });

      it('promotes them separately once a user has', async () => {
        const { push, deployed, promoteHalf } = await start();
        await push('api', '1.1.0');
        const decision = await promoteHalf();
        await push('api', '1.2.0');

        expect(decision.notes).toMatchObject([
          { message: expect.stringContaining('api 1.1.0 and worker 1.0.0') },
        ]);
        expect(await deployed()).toBe('1.2.0 1.0.0');
      });

      it('keeps waiting after a user has promoted a half too early', async () => {
        const { push, deployed, promoteHalf } = await start();
        await push('api', '1.1.0');
        await promoteHalf();
        await push('worker', '1.1.0');
        await push('api', '1.2.0');

        expect(await deployed()).toBe('1.1.0 1.1.0');
      });

      it('follows the criteria instead, if the origin has any', async () => {
        const { push, deployed } = await start('true');
        await push('api', '1.1.0');

        expect(await deployed()).toBe('1.1.0 1.0.0');
      });
    });

    it('starts over when a removed subscription returns', async () => {
      const { poll, versions } = await setUp(databases, ['a', 'b']);
      await poll(first);
      const later = [build('b', '2', 1), build('b', '3', 2)];
      await poll({ b: { artifacts: later } }, ['b']);
      await poll({});
      expect((await versions()).sort()).toEqual(['a1 b1', 'a1 b3', 'b2', 'b3']);
    });

    it('does not combine with the image that an edit has replaced', async () => {
      const { poll, versions } = await setUp(databases, ['a', 'b']);
      await poll(first);
      const c = { artifacts: [build('c', '1', 9)] };
      await poll({ c, edited: { artifacts: [build('a', '2', 6)] } }, [
        'c',
        'edited',
      ]);
      expect((await versions()).sort()).toEqual(['a1 b1', 'c1 a2']);
    });

    it.each([
      ['was edited in place', 'edited', {}],
      ['an earlier release stored', 'b', { definition: undefined }],
    ])('keeps the state of a subscription that %s', async (_, name, change) => {
      const { poll, versions, store, id } = await setUp(databases, ['a', 'b']);
      await poll(first);
      const [, state] = await store.readSubscriptions(id);
      await store.saveSubscription({ ...state, ...change });
      const a = { artifacts: [build('a', '2', 6)] };
      await poll({ a, [name]: none }, ['a', name]);
      expect(await versions()).toEqual(['a2 b1', 'a1 b1']);
    });
  });

  it('shows why artifacts cannot become a version, until they can', async () => {
    const { poll, versions, notes } = await setUp(databases, ['a', 'b']);
    const images = { artifacts: [image('1')] };
    await expect(poll({ a: images, b: images })).rejects.toThrow('named app');
    expect(await notes()).toMatchObject([
      { failed: true, message: expect.stringContaining('two image artifacts') },
    ]);
    await poll({ b: { artifacts: [chart('2')] } });
    expect([await versions(), await notes()]).toEqual([['1 2'], []]);
  });

  it('records notes and limits a poll to 200 artifacts', async () => {
    const { poll, versions, timelineNotes } = await setUp(databases);
    await poll({
      images: { artifacts: [], notes: ['The tag v1 was moved.'] },
    });
    expect(await timelineNotes()).toEqual(['The tag v1 was moved.']);
    const many = Array.from({ length: 203 }, (_, n) => image(`1.${n}.0`));
    await poll({ images: { artifacts: many } });
    expect(await versions()).toHaveLength(200);
    expect((await versions()).at(-1)).toBe('1.3.0');
    expect((await timelineNotes())[0]).toBe(
      'Used the newest 200 artifacts and skipped 3 older ones.',
    );
  });

  it('masks credentials that a source or a history echoes', async () => {
    const { context, poll, notes, timelineNotes } = await setUp(databases);
    await poll({ images: new Error(`Bad: ${SECRET}`) });
    expect(await notes()).toMatchObject([{ message: 'Bad: ***' }]);

    context.histories = [
      {
        held: async () => [],
        describe: async ({ outbound }) => {
          await outbound.repository(REPOSITORY);
          throw new Error(SECRET);
        },
      },
    ];
    const artifacts = [{ ...image('1.0.0'), builtFrom }];
    await poll({ images: { artifacts, message: SECRET, notes: [SECRET] } });
    expect(await notes()).toMatchObject([{ message: '***' }]);
    expect((await timelineNotes()).sort()).toEqual([
      '***',
      expect.stringContaining('lead time. ***'),
    ]);
  });

  it('times out a history or source that ignores its signal', async () => {
    const { context, list, poll, notes, timelineNotes, versions } =
      await setUp(databases);
    const never = jest.fn().mockReturnValue(new Promise(() => {}));
    context.timeoutMs = 10;
    context.histories = [{ held: never, describe: never }];
    await poll({ images: { artifacts: [{ ...image('1.0.0'), builtFrom }] } });
    expect(await versions()).toHaveLength(1);
    expect(await timelineNotes()).toEqual([
      expect.stringContaining('Failed to read commit'),
    ]);

    list.discover = never;
    await poll({});
    expect(await notes()).toMatchObject([
      { failed: true, message: expect.stringContaining('discovery.timeout') },
    ]);
    expect(never.mock.lastCall[0].signal.aborted).toBe(true);
  });

  it('shows source messages and errors on the board', async () => {
    const { poll, notes } = await setUp(databases);
    await poll({ images: { artifacts: [], message: 'Found no tags.' } });
    expect(await notes()).toEqual([
      { origin: 'app', message: 'Found no tags.', failed: false },
    ]);
    await poll({ images: new Error('No route to host.') });
    expect(await notes()).toEqual([
      {
        origin: 'app',
        message: 'No route to host.',
        failed: true,
        since: '2026-11-21T12:02:00.000Z',
      },
    ]);
    await poll({ images: { artifacts: [image('1.0.0')] } });
    expect(await notes()).toEqual([]);
  });
});

describeAnyDatabase('pushed freight', databases => {
  it('is ordered by version if it has no creation time', async () => {
    const { access, id, versions, promoted } = await setUp(databases);
    for (const tag of ['1.9.0', '1.10.0', '1.9.1']) {
      await createFreight(
        access,
        id,
        { artifacts: [image(tag)] },
        { ref: 'user:default/ada', kind: 'person' },
      );
    }
    expect(await versions()).toEqual(['1.10.0', '1.9.1', '1.9.0']);
    expect(await promoted()).not.toContainEqual(image('1.9.1'));
  });
});
