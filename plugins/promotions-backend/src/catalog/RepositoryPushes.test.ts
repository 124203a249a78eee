import { mockServices } from '@backstage/backend-test-utils';
import { DefaultEventsService } from '@backstage/plugin-events-node';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import {
  closeAll,
  component,
  validDocument,
  setUp,
} from './__testUtils__/catalogFixture';
import { PUSH_TOPICS, RepositoryPushes } from './RepositoryPushes';

function pushes(options: {
  entities?: (prefix: string) => string[];
  read?: (entityRef: string) => Promise<void>;
  bitbucketServers?: string[];
}) {
  const prefixes: string[] = [];
  const read: string[] = [];
  const pushed: string[] = [];
  const logger = mockServices.logger.mock();
  const subject = new RepositoryPushes({
    store: {
      entitiesOfDocuments: async prefix => {
        prefixes.push(prefix);
        return options.entities?.(prefix) ?? [];
      },
    },
    bitbucketServers: options.bitbucketServers,
    read: async entityRef => {
      read.push(entityRef);
      await options.read?.(entityRef);
    },
    pushed: async url => {
      pushed.push(url);
    },
    logger,
  });
  const push = (eventPayload: unknown) =>
    subject.onEvent({ topic: 'github.push', eventPayload });
  return { subject, asked: prefixes, read, pushed, logger, push };
}

describe('RepositoryPushes', () => {
  it.each([
    ['GitHub', { repository: { html_url: 'https://github.com/Team/shop' } }],
    [
      'GitLab',
      {
        project: { web_url: 'https://github.com/Team/shop/' },
        object_kind: 'push',
      },
    ],
    [
      'Bitbucket Cloud',
      {
        repository: {
          links: { html: { href: 'https://github.com/Team/shop' } },
        },
      },
    ],
    [
      'a generic publisher',
      { url: 'https://user:secret@github.com/Team/shop.git?x#y' },
    ],
  ])('reads the repository URL from the payload of %s', async (_, payload) => {
    const { asked: prefixes, push } = pushes({});
    await push(payload);
    expect(prefixes).toEqual(['https://github.com/Team/shop/']);
  });

  it('reads the repository URL from the payload of Bitbucket Data Center', async () => {
    const { asked: prefixes, push } = pushes({});
    const href = 'https://bb.example.com/projects/T/repos/shop/browse';
    await push({ repository: { links: { self: [{ href }] } } });
    expect(prefixes).toEqual(['https://bb.example.com/projects/T/repos/shop/']);
  });

  it('reads the desired state under the clone URL of Bitbucket Data Center', async () => {
    const { subject, pushed } = pushes({
      bitbucketServers: ['https://bb.example.com'],
    });
    await subject.onEvent({
      topic: 'bitbucketServer.repo:refs_changed',
      eventPayload: { repository: { slug: 'shop', project: { key: '~ada' } } },
    });
    expect(pushed).toEqual(['https://bb.example.com/scm/~ada/shop.git']);
  });

  it('reads both URLs of a repository from the payload of Azure DevOps', async () => {
    const { asked: prefixes, push } = pushes({});
    const remoteUrl = 'https://acme@azure.example.com/acme/_git/shop';
    await push({ resource: { repository: { remoteUrl } } });
    expect(prefixes).toEqual([
      'https://azure.example.com/acme/shop/_git/shop?',
      'https://azure.example.com/acme/_git/shop?',
    ]);
  });

  it.each([
    ['T', 'projects/T'],
    ['~ada', 'users/ada'],
  ])(
    'handles a Bitbucket Data Center payload without links: %s',
    async (key, owner) => {
      const { asked: prefixes, push } = pushes({
        bitbucketServers: ['https://a.example.com', 'https://b.example.com/bb'],
      });
      await push({
        eventKey: 'repo:refs_changed',
        repository: { slug: 'shop', id: 84, scmId: 'git', project: { key } },
        changes: [{ refId: 'refs/heads/main', type: 'UPDATE' }],
      });
      expect(prefixes).toEqual([
        `https://a.example.com/${owner}/repos/shop/`,
        `https://b.example.com/bb/${owner}/repos/shop/`,
      ]);
    },
  );

  it.each([
    [undefined],
    [null],
    ['https://github.com/Team/shop'],
    [{ repository: { html_url: 'https://github.com/' } }],
    [{ repository: { html_url: 'file:///etc/passwd' } }],
    [{ repository: { html_url: 7 } }],
    [{ repository: 'constructor' }],
  ])('ignores a payload without a repository: %j', async payload => {
    const { asked: prefixes, push } = pushes({});
    await push(payload);
    expect(prefixes).toEqual([]);
  });

  it('queues at most one more read of an entity', async () => {
    let release = () => {};
    const waiting = new Promise<void>(resolve => {
      release = resolve;
    });
    const { push, read } = pushes({
      entities: () => ['component:default/shop'],
      read: () => waiting,
    });
    const first = push({ url: 'https://github.com/team/shop' });
    await until(() => read.length > 0);
    await Promise.all(
      Array.from({ length: 20 }, () =>
        push({ url: 'https://github.com/team/shop' }),
      ),
    );
    expect(read).toHaveLength(1);
    release();
    await first;
    expect(read).toHaveLength(2);
    await push({ url: 'https://github.com/team/shop' });
    expect(read).toHaveLength(3);
  });

  it('acknowledges an event before its reads have ended', async () => {
    const { subject, read } = pushes({
      entities: () => ['component:default/shop'],
      read: () => new Promise(() => {}),
    });
    const events = mockServices.events();
    await subject.listen(events, PUSH_TOPICS);
    const eventPayload = { url: 'https://github.com/team/shop' };
    await events.publish({ topic: 'promotions.push', eventPayload });
    await until(() => read.length > 0);
    expect(read).toHaveLength(1);
  });

  it('logs a failed read and handles the next push', async () => {
    const { push, read, logger } = pushes({
      entities: () => ['component:default/shop'],
      read: async () => {
        throw new Error('no answer');
      },
    });
    await push({ url: 'https://github.com/team/shop' });
    await push({ url: 'https://github.com/team/shop' });
    expect(read).toHaveLength(2);
    expect(logger.warn).toHaveBeenCalledTimes(2);
  });
});

describeAnyDatabase('document sync after a push', databases => {
  afterEach(closeAll);

  it('immediately reads only the documents of that repository', async () => {
    const { web, store, entities, pipelines, list } = await setUp(databases);
    for (const name of ['shop', 'shopping']) {
      web.files.set(`/team/${name}/promotions.yaml`, validDocument(name));
      entities.push(
        component(name, {
          'promotions/pipeline-ref': `url:${web.url(
            `/team/${name}/promotions.yaml`,
          )}`,
        }),
      );
    }
    await pipelines.syncAll();
    const logger = mockServices.logger.mock();
    const events = DefaultEventsService.create({ logger });
    await new RepositoryPushes({
      store,
      read: entityRef => pipelines.sync(entityRef),
      logger,
    }).listen(events, PUSH_TOPICS);
    for (const name of ['shop', 'shopping']) {
      web.files.set(
        `/team/${name}/promotions.yaml`,
        validDocument(`new-${name}`),
      );
    }
    web.answers.length = 0;

    await events.publish({
      topic: 'github.push',
      eventPayload: { repository: { html_url: web.url('/team/shop') } },
    });

    await until(async () => (await list()).some(it => it.name === 'new-shop'));
    expect((await list()).map(({ name }) => name).sort()).toEqual([
      'new-shop',
      'shopping',
    ]);
    expect(web.answers).toEqual([
      { path: '/team/shop/promotions.yaml', status: 200 },
    ]);
  });
});
