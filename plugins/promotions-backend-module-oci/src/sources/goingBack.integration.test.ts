import { createRegistryFixture } from '../__testUtils__/RegistryFixture';

const fixture = createRegistryFixture({
  origins: url =>
    Object.fromEntries(
      Object.entries({
        releases: {},
        followed: { select: 'digest', tag: 'main' },
        reverted: { select: 'digest', tag: 'main' },
        cached: { select: 'newest-build' },
        dated: { select: 'newest-build' },
        counted: { select: 'numeric', regex: '[a-z]+-(\\d+)', extract: '$1' },
      }).map(([name, config]) => [
        name,
        {
          subscriptions: [
            { image: { repository: `${url}/acme/${name}`, ...config } },
          ],
        },
      ]),
    ),
});

async function open(name: string) {
  const repository = fixture.repository(`acme/${name}`);
  return {
    poll: await fixture.open(name),
    /** Images with the same tag and year have the same digest. */
    push: async (tag: string, year = 2020) =>
      (
        await repository.image(tag, {
          created: `${year}-01-01T00:00:00Z`,
          labels: { tag },
        })
      ).digest,
    remove: (digest: string) =>
      fetch(`${repository.api}/manifests/${digest}`, { method: 'DELETE' }),
  };
}

it('withdraws deleted and re-pushed tags, but not those that a listing omits', async () => {
  const { poll, push, remove } = await open('releases');
  await push('1.0.0');
  await poll(({ versions }) => versions.length === 1);
  const digest = await push('1.1.0');
  await poll(({ versions }) => versions.length === 2);

  fixture.proxy.intercept = ({ url }) =>
    url.pathname.endsWith('/list') && { body: { tags: ['1.0.0', 'partial'] } };
  expect((await poll(({ excluded }) => excluded.partial)).withdrawn).toEqual(
    [],
  );
  fixture.proxy.reset();

  await push('1.0.0', 2021);
  expect(await poll(({ withdrawn }) => withdrawn.length)).toMatchObject({
    versions: ['1.1.0', '1.0.0', '1.0.0'],
    withdrawn: ['Tag 1.0.0 now points at another image.'],
  });
  await remove(digest);
  const { withdrawn, board } = await poll(view => view.withdrawn.length === 2);
  expect(board.freight.filter(it => it.withdrawn?.missing)).toHaveLength(1);
  expect(withdrawn[0]).toBe('Tag 1.1.0 was deleted from the registry.');
  await push('1.1.0');
  await poll(view => view.withdrawn.length === 1);
});

it('withdraws the later image when a followed tag moves back', async () => {
  const { poll, push } = await open('followed');
  await push('main', 2020);
  await poll(({ versions }) => versions.length === 1);
  const later = await push('main', 2021);
  expect(
    (await poll(({ versions }) => versions.length === 2)).withdrawn,
  ).toEqual([]);
  await push('main', 2020);
  const { board } = await poll(({ withdrawn }) => withdrawn.length);
  expect(board.freight.filter(({ withdrawn }) => withdrawn)).toMatchObject([
    {
      artifacts: [{ digest: later }],
      withdrawn: { reason: 'Tag main points at an earlier image again.' },
    },
  ]);
  expect(board.originNotes).toMatchObject([
    { message: expect.stringContaining('promote that version manually') },
  ]);
  await push('main', 2021);
  await poll(view => view.withdrawn.length === 0 && !view.board.originNotes);
});

it('explains an image dated 1970, and goes back when the newest build is deleted', async () => {
  const { poll, push, remove } = await open('dated');
  const digest = await push('second', 2021);
  await poll(({ versions }) => versions.length === 1);
  await push('first', 2020);
  // The note names the tag that was skipped last.
  await poll(view => view.excluded.first?.includes('built before'));
  await push('reproducible', 1970);
  const { board, excluded } = await poll(view => view.excluded.reproducible);
  const advice = /1970.*Set the label org.opencontainers.image.created/;
  expect(excluded).toEqual({
    reproducible: expect.stringMatching(advice),
    first: expect.stringContaining('built before the newest one'),
  });
  expect(board.originNotes?.[0].message).toMatch(advice);

  await remove(digest);
  expect(await poll(({ withdrawn }) => withdrawn.length)).toMatchObject({
    versions: ['second', 'first'],
    excluded: { reproducible: expect.stringMatching(advice) },
  });
});

it('orders freight by the part that a regular expression extracts', async () => {
  const { poll, push } = await open('counted');
  await push('a-10', 2020);
  await poll(({ versions }) => versions.length === 1);
  await push('z-9', 2021);
  await push('other');
  expect(await poll(({ excluded }) => excluded.other)).toMatchObject({
    versions: ['a-10', 'z-9'],
    excluded: { other: expect.stringContaining('The whole tag must match') },
  });
});

it('follows a tag back to an image that it has not seen', async () => {
  const { poll, push } = await open('reverted');
  await push('main', 2021);
  await poll(({ versions }) => versions.length === 1);
  const earlier = await push('main', 2020);
  const { board } = await poll(({ versions }) => versions.length === 2);
  expect(board.freight[0].artifacts).toMatchObject([{ digest: earlier }]);
});

it('explains a new tag on an earlier image, and takes it in the advised ways', async () => {
  const { poll, push } = await open('cached');
  await push('feature', 2021);
  await poll(({ versions }) => versions.length === 1);
  const digest = await push('revert', 2020);
  const { board } = await poll(view => view.board.originNotes);
  const pipeline = `/pipelines/${board.pipeline.id}`;
  const note = 'Skipped tag revert. Its image was built before the newest one';
  expect(board.originNotes?.[0].message).toContain(note);
  expect(JSON.stringify(await fixture.call(`${pipeline}/timeline`))).toContain(
    note,
  );

  const repository = `${new URL(fixture.proxy.url).host}/acme/cached`;
  const { id, artifacts } = await fixture.call(`${pipeline}/freight`, {
    artifacts: [{ kind: 'image', repository, tag: 'revert' }],
  });
  expect(artifacts).toMatchObject([{ digest }]);
  await fixture.call(`${pipeline}/promotions`, { stage: 'dev', freight: id });
  await poll(({ dev }) => dev === 'revert');
  await push('rebuilt', 2022);
  await poll(view => view.versions[0] === 'rebuilt' && !view.board.originNotes);
});
