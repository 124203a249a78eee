import { mockServices } from '@backstage/backend-test-utils';
import { CommitArtifact } from '@promotions/backstage-plugin-promotions-common';
import { changeRequestsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { AttributeRevisions } from '@promotions/backstage-plugin-promotions-node';
import { BareRemote } from '@promotions/testkit/git';
import { join } from 'node:path';
import { openOutbound } from '../__testUtils__/Flow';
import { DEFAULT_GIT_LIMITS } from '../git/limits';
import { createGitHistory } from '../histories/gitHistory';
import { createGitSource } from '../sources/gitSource';
import { RepositoryCache } from '../sources/RepositoryCache';
import { pathsField } from './paths';
import { writersIn } from './writers';

const own = (subject: string, id = 'P1') =>
  `${subject}\n\nPromotion: ${id}\nPromotion-Step: ${id}/commit`;

describe('writersIn', () => {
  const quoted = (...messages: string[]) =>
    `Squashed commit of the following:\n${messages
      .map(text => `\ncommit ${'a'.repeat(40)}\n${text.replace(/^/gm, '    ')}`)
      .join('')}`;

  it.each([
    [own('Deploy'), ['P1']],
    [own('Deploy\n\n* cart\n* mail'), ['P1']],
    [`Deploy (#4)\n\n* ${own('a')}\n\n* ${own('b', 'P2')}`, ['P1', 'P2']],
    ['Deploy\n\nText\n\n<!-- Promotion-Step: P1/pr -->', ['P1']],
    [quoted(own('Deploy')), ['P1']],
    [quoted(own('Deploy'), 'Fix'), undefined],
    [`Release (#4)\n\n* Fix\n\n* ${own('Deploy')}`, undefined],
    ['Revert "Deploy"', undefined],
  ])('reads %j', (message, writers) => {
    expect(writersIn(message)).toEqual(writers);
  });
});

it.each([
  [['!'], 'excludes everything'],
  [['!app/docs/', 'app/docs/api.yaml'], 'never matches'],
])('rejects the paths %j', (paths, message) => {
  expect(pathsField.safeParse(paths).error?.message).toContain(message);
});

describe('in a repository', () => {
  let remote: BareRemote;
  let cache: RepositoryCache;

  beforeEach(async () => {
    remote = await BareRemote.start();
    cache = new RepositoryCache(join(remote.dir, 'cache'), DEFAULT_GIT_LIMITS);
  });

  afterEach(() => remote.stop());

  const tools = () => ({
    logger: mockServices.logger.mock(),
    signal: new AbortController().signal,
    outbound: openOutbound(),
  });

  /** Stands in for the backend: P1 is a promotion of the polling pipeline. */
  const attribute: AttributeRevisions = async revisions =>
    revisions.map(({ writers }) =>
      writers?.join() === 'P1' ? { skip: 'own' } : {},
    );

  async function discover(config: object, cursor?: unknown) {
    const source = createGitSource(cache);
    const found = await source.discover({
      ...tools(),
      config: source.schema.parse({ url: remote.url, ...config }),
      cursor,
      attribute,
      pipeline: { id: 'p', name: 'app', entityRef: 'component:default/app' },
      entity: {},
    });
    const names = (found.artifacts as CommitArtifact[]).map(
      ({ tag, subject }) => tag ?? subject,
    );
    return { ...found, names };
  }

  async function merge(message: string, commits: Array<[string, string]>) {
    const branch = message.replace(/\W/g, '');
    const files: Record<string, string> = {};
    let head: string | undefined;
    for (const [subject, path] of commits) {
      files[path] = subject;
      head = await remote.commit(subject, files, branch);
    }
    return remote.merge(message, files, 'main', head!);
  }

  it('applies exclusions, also without inclusions', async () => {
    await remote.commit('Code', { 'app/a.ts': '1' });
    await remote.commit('Docs', { 'app/docs/a.txt': '1' });
    await remote.commit('Notes', { 'app/notes.txt': '1' });
    for (const paths of [
      ['!app/docs', 'app/', '!**/notes.*'],
      ['!**/docs/', '!app/notes.txt'],
    ]) {
      expect((await discover({ paths })).names).toEqual(['Code']);
    }
  });

  it('skips own commits and their merges without counting them', async () => {
    await remote.commit('Code', { a: '1' });
    await remote.commit(own('Deploy'), { a: '2' });
    const first = await discover({ limit: 1 });
    expect(first.names).toEqual(['Code']);
    await merge('Mixed', [
      ['Fix', 'b'],
      [own('Deploy'), 'c'],
    ]);
    await merge('Own', [[own('Deploy'), 'd']]);
    expect((await discover({ limit: 1 }, first.cursor)).names).toEqual([
      'Mixed',
    ]);
  });

  it('compares each tag with the previous version', async () => {
    const release = async (path: string, ...tags: string[]) => {
      await remote.commit('Change', { [path]: tags[0] });
      await remote.commit('Release', { CHANGELOG: tags[0] });
      for (const tag of tags) {
        await remote.tag(tag);
      }
    };
    const config = { tags: { constraint: '>=1.0.0-0' }, paths: ['cart/'] };
    await release('cart/a', 'v1.0.0');
    await release('mail/a', 'v1.1.0');
    const first = await discover(config);
    expect(first.names).toEqual(['v1.0.0']);
    expect(first.notes).toEqual([
      'Skipped tag v1.1.0: no change to cart/ since the previous version.',
    ]);
    await release('cart/a', 'v1.2.0-rc.1', 'v1.2.0');
    await release('mail/a', 'v1.3.0');
    expect((await discover(config, first.cursor)).names).toEqual([
      'v1.2.0-rc.1',
      'v1.2.0',
    ]);
  });

  it('compares only matching commits, and keeps their pull requests', async () => {
    const from = await remote.commit('Start', { 'cart/a': '0' });
    await merge('Merge pull request #1 from a', [
      ['Cart', 'cart/a'],
      ['Mail', 'mail/a'],
    ]);
    const to = await merge('Merge pull request #2 from b', [
      ['Mail', 'mail/b'],
    ]);
    const found = await createGitHistory(cache).compare!({
      ...tools(),
      repository: remote.url,
      from,
      to,
      limit: 10,
      paths: ['cart/'],
    });
    expect(found).toMatchObject({
      commits: [
        { subject: 'Merge pull request #1 from a' },
        { subject: 'Cart' },
      ],
      more: 0,
      otherCommits: 3,
    });
    expect([...changeRequestsOf(found!.commits, 'github').values()]).toEqual([
      '1',
      '1',
    ]);
  });
});
