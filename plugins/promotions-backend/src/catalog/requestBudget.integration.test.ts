import { NotModifiedError } from '@backstage/errors';
import { pipelineComponent } from '@promotions/testkit/backend';
import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { closeAll, setUp, validDocument } from './__testUtils__/catalogFixture';

afterEach(closeAll);

/** Two replicas that take turns, and a host that counts every request. */
async function start(databases: TestDatabases, count: number) {
  const world = await setUp(databases);
  const add = (name: string, host = 'git.example.com') =>
    world.entities.push(pipelineComponent(name, `https://${host}/${name}`));
  Array.from({ length: count }, (_, n) => add(`app-${n}`));
  const host = { requests: new Array<string>(), failure: '' };
  let minute = 0;
  const replicas = [0, 1].map(() =>
    world.startReplica({
      rotates: true,
      now: () => new Date(Date.UTC(2026, 0, 1, 0, minute)),
      reader: {
        async readUrl(url, options) {
          const { hostname, pathname } = new URL(url);
          const name = pathname.slice(1);
          host.requests.push(name);
          if (host.failure && hostname === 'git.example.com') {
            throw new Error(`could not read ${url}, ${host.failure}`);
          }
          if (options?.etag) {
            throw new NotModifiedError();
          }
          return {
            etag: '1',
            buffer: async () => Buffer.from(validDocument(name)),
          };
        },
      },
    }),
  );
  /** Returns the requests of that many minutes. */
  async function run(minutes: number) {
    host.requests = [];
    for (let n = 0; n < minutes; n++) {
      await replicas[++minute % 2].syncAll();
    }
    return host.requests;
  }
  await run(2);
  const broken = async () =>
    (await world.list()).filter(({ state }) => state === 'Broken');
  return { ...world, host, add, run, replicas, broken };
}

describeEachDatabase('the requests for documents', databases => {
  it('stay below 500 an hour for 300 idle documents, and reach each of them', async () => {
    const { run } = await start(databases, 300);
    const requests = await run(60);
    expect(requests.length).toBeLessThanOrEqual(500);
    expect(new Set(requests).size).toBe(300);
  }, 120_000);

  it('include a new entity at once, and each host has its own budget', async () => {
    const { run, add } = await start(databases, 12);
    add('new');
    add('elsewhere', 'other.example.com');
    expect(await run(1)).toEqual(expect.arrayContaining(['new', 'elsewhere']));
    await run(1);
    const requests = await run(3);
    expect(requests.filter(name => name === 'elsewhere')).toHaveLength(3);
    expect(requests).toHaveLength(3 * 7);
  });

  it('retry unreadable documents first, which stay valid and in use', async () => {
    const { run, host, list, broken, replicas } = await start(databases, 24);
    const unreadable = async () =>
      (await list()).filter(({ document }) => document.errors.length > 0);
    host.failure = '502 Bad Gateway';
    await run(1);
    expect(await broken()).toEqual([]);
    expect(await unreadable()).toHaveLength(6);
    const [{ id }] = await unreadable();
    await replicas[0].refresh(id);
    expect((await unreadable())[0].document).toMatchObject({
      state: 'Good',
      errors: [
        {
          message: expect.stringMatching(
            /502 Bad Gateway. The last valid document stays in use.$/,
          ),
          transient: true,
        },
      ],
    });
    host.failure = '';
    // The other replica has not seen the outage.
    await run(1);
    expect(await unreadable()).toEqual([]);
  });

  it('mark documents as broken if the host refuses the credentials', async () => {
    const { run, host, broken } = await start(databases, 6);
    host.failure = '401 Unauthorized';
    await run(1);
    expect(await broken()).toHaveLength(6);
  });

  it.each(['429 Too Many Requests', '403 Forbidden (rate limit exceeded)'])(
    'slow down after %s, which breaks no pipeline',
    async failure => {
      const { run, host, add, broken, entities, list } = await start(
        databases,
        12,
      );
      add('elsewhere', 'other.example.com');
      await run(2);
      host.failure = failure;
      entities[0].spec = { owner: 'group:default/other' };
      await run(10);
      const requests = await run(10);
      expect(requests.filter(name => name === 'elsewhere')).toHaveLength(10);
      // Each replica tries once, with at most four concurrent requests.
      expect(requests.length - 10).toBeLessThanOrEqual(2 * 4);
      expect(await broken()).toEqual([]);
      expect(await list()).toHaveLength(13);

      host.failure = '';
      expect(new Set(await run(20)).size).toBe(13);
    },
  );

  it('do not count as a read if they are rate limited', async () => {
    const { host, replicas, list, run } = await start(databases, 1);
    const [{ entityRef, document }] = await list();
    host.failure = '429 Too Many Requests';
    await run(1);
    await replicas[0].sync(entityRef);
    expect(await list()).toMatchObject([{ document }]);
  });

  it('report a rate limit to the user who refreshes', async () => {
    const { host, replicas, list, broken } = await start(databases, 1);
    const [{ id }] = await list();
    host.failure = '429 Too Many Requests';
    await expect(replicas[0].refresh(id)).rejects.toThrow(
      'Rate limit exceeded on git.example.com',
    );
    expect(await broken()).toEqual([]);
    host.failure = '';
    await replicas[0].refresh(id);
  });
});
