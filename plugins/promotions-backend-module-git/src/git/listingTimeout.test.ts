import { hostFailureOf } from '@promotions/backstage-plugin-promotions-node/internal';
import { until } from '@promotions/testkit/engine';
import { TestServer } from '@promotions/testkit/net';
import { Outbound } from '@promotions/backstage-plugin-promotions-node';
import { createGitFiles } from '../histories/gitFiles';
import { createGitSource } from '../sources/gitSource';
import { RepositoryCache } from '../sources/RepositoryCache';

afterEach(() => jest.useRealTimers());

it('reports a git host that hangs, in every kind of poll', async () => {
  const server = await TestServer.start(() => undefined);
  const url = `${server.url}/a.git`;
  const outbound = { repository: async () => ({ url }) } as unknown as Outbound;
  const { signal } = new AbortController();
  // A poll fails before it needs the cache.
  const cache = {} as RepositoryCache;
  const source = createGitSource(cache);
  const discover = (config: object) =>
    source.discover({
      config: source.schema.parse({ url, ...config }),
      outbound,
      signal,
    } as Parameters<typeof source.discover>[0]);
  jest.useFakeTimers({
    doNotFake: ['nextTick', 'setImmediate', 'performance'],
  });
  const polls = [
    discover({}),
    discover({ tags: {} }),
    createGitFiles(cache).branches({
      repository: url,
      outbound,
      signal,
      fresh: true,
    }),
  ].map(poll => poll.catch(error => [hostFailureOf(error), error.message]));
  await until(() => server.recorded.length === polls.length);
  jest.advanceTimersByTime(45_000);
  jest.useRealTimers();
  const results = await Promise.all(polls);
  await server.stop();
  expect(results).toEqual(
    polls.map(() => [
      'noResponse',
      'The git host did not respond within 45 s.',
    ]),
  );
});
