import { mockServices } from '@backstage/backend-test-utils';
import { until } from '@promotions/testkit/engine';
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { Cluster, Kind } from '../cluster';
import { ObjectWatch } from './ObjectWatch';

const OBJECTS = 100;

function setUp() {
  const events = new PassThrough({ objectMode: true });
  const stopped = new AbortController();
  const watch = new ObjectWatch({
    kind: { plural: 'applications' } as Kind,
    stateOf: object => (object as { status?: object }).status,
    cluster: {
      list: async () => ({ items: [], resourceVersion: '1' }),
      watch: () => events,
    } as unknown as Cluster,
    scope: 'cluster main',
    signal: stopped.signal,
    logger: mockServices.logger.mock(),
  });
  const stop = () => {
    stopped.abort();
    events.end();
  };
  return { watch, events, stop };
}

it('reports a change of health before a backlog of new commits', async () => {
  const { watch, events, stop } = setUp();
  const names = Array.from({ length: OBJECTS }, (_, n) => `app-${n}`);
  const notified: string[] = [];
  const read = (name: string) =>
    watch.read(
      { namespace: 'apps', name },
      { key: name, changed: async () => void notified.push(name) },
      async () => ({ health: 'Healthy', revision: 'a'.repeat(40) }),
    );
  const change = (name: string, health: string) =>
    events.write({
      type: 'MODIFIED',
      object: {
        metadata: { namespace: 'apps', name },
        status: { health, revision: 'b'.repeat(40) },
      },
    });
  // Connecting notifies the first object, and only then does the cache fill.
  await read('first');
  await until(() => notified.length > 0);
  await Promise.all([...names, 'broken'].map(read));

  names.forEach(name => change(name, 'Healthy'));
  change('broken', 'Degraded');
  await until(() => notified.includes('broken'));

  expect(notified.indexOf('broken')).toBeLessThan(OBJECTS / 2);
  expect(await read(names[OBJECTS - 1])).toMatchObject({
    revision: 'b'.repeat(40),
  });
  await until(() => notified.includes(names[20]));
  stop();
});

it('does not cache a list from which an object was deleted meanwhile', async () => {
  const { watch, events, stop } = setUp();
  const changed = jest.fn();
  const select = (list: () => Promise<string[]>) =>
    watch.select(
      { namespace: 'apps', selector: 'team=a' },
      { key: 'health', changed },
      list,
    );
  await select(async () => ['web']);
  await until(() => changed.mock.calls.length > 0);

  await select(async () => {
    const metadata = { namespace: 'apps', name: 'web' };
    events.write({ type: 'DELETED', object: { metadata } });
    await setImmediate();
    return ['web'];
  });

  expect(await select(async () => [])).toEqual([]);
  stop();
});
