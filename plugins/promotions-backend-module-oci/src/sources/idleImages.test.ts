import {
  DiscoveredArtifact,
  Outbound,
} from '@promotions/backstage-plugin-promotions-node';
import { Registries } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  discoveringDocument,
  fakeDate,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import ociModule from '..';
import { challenge, RegistryProxy } from '../__testUtils__/RegistryProxy';
import { sha256Digest } from '../registry/manifests';
import { createImageSource } from './imageSource';
import { tagOf } from './withdrawals';

/** The default for registries. */
const INTERVAL_MS = 2 * 60_000;

const registry = new RegistryProxy();
/** The content of each tag. */
let tags: Map<string, string>;
let clock: ReturnType<typeof fakeDate>;

const manifestOf = (content: string) =>
  JSON.stringify({
    schemaVersion: 2,
    config: { mediaType: 'any', digest: sha256Digest(content) },
  });

/** Serves `tags`, and issues tokens without `expires_in`. */
function serve({ isAzure = false } = {}) {
  const lifetime = isAzure ? 75 * 60 : 60;
  const tokens = new Map<string, { scope: unknown; exp: number }>();
  registry.intercept = ({ url, headers }) => {
    const now = Date.now() / 1000;
    if (url.pathname === '/token') {
      const claims = { iat: now, exp: now + lifetime };
      const token = `${tokens.size}.${
        isAzure ? btoa(JSON.stringify(claims)) : ''
      }`;
      tokens.set(`Bearer ${token}`, {
        ...claims,
        scope: url.searchParams.get('scope'),
      });
      return { body: { token } };
    }
    const name = url.pathname.split('/').at(-1)!;
    const scope = isAzure && name === 'list' ? 'metadata_read' : 'pull';
    const token = tokens.get(headers.authorization ?? '');
    if (token?.scope !== scope || token.exp < now) {
      return challenge(`Bearer realm="${registry.url}/token",scope="${scope}"`);
    }
    if (name === 'list') {
      return { body: { tags: [...tags.keys()] } };
    }
    const body = [...tags]
      .map(([tag, content]) => [tag, manifestOf(content)])
      .find(([tag, text]) => name === tag || name === sha256Digest(text))?.[1];
    return body
      ? { body, headers: { 'docker-content-digest': sha256Digest(body) } }
      : { status: 404 };
  };
}

beforeAll(() => registry.start());
afterAll(() => registry.stop());
beforeEach(() => {
  clock = fakeDate();
  tags = new Map([['1.0.0', '1.0.0']]);
  registry.reset();
  serve();
});
afterEach(() => jest.useRealTimers());

describe('routine polls', () => {
  const outbound = {
    repository: async url => ({ url }),
    async fetch(url, { method, headers } = {}) {
      const response = await fetch(url, { method, headers });
      return {
        status: response.status,
        headers: Object.fromEntries(response.headers),
        body: await response.text(),
      };
    },
  } as Outbound;

  function subscribe(
    registries = new Registries(async () => undefined),
    path = 'acme/shop',
  ) {
    const source = createImageSource(registries);
    const config = source.schema.parse({
      repository: `${registry.url}/${path}`,
    });
    const known = new Map<string, DiscoveredArtifact>();
    let cursor: unknown;
    return async ({ routine = true, afterMs = INTERVAL_MS } = {}) => {
      clock.advance(afterMs);
      const found = await source.discover({
        config,
        cursor,
        routine,
        outbound,
        known: [...known.values()].map(artifact => ({
          artifact,
          withdrawn: false,
        })),
      } as Parameters<typeof source.discover>[0]);
      cursor = found.cursor;
      found.artifacts.forEach(item => known.set(tagOf(item), item));
      return {
        found: found.artifacts.map(tagOf),
        withdrawn: found.withdrawn?.map(({ artifact }) => tagOf(artifact)),
      };
    };
  }

  async function withTenVersions() {
    const poll = subscribe();
    await poll();
    for (let n = 1; n < 10; n++) {
      tags.set(`1.0.${n}`, `1.0.${n}`);
    }
    expect((await poll()).found).toHaveLength(10);
    return poll;
  }

  it.each([
    ['tokens that last a minute', {}],
    ['a token for each scope', { isAzure: true }],
  ])('cost at most 2 requests a minute with %s', async (_, options) => {
    serve(options);
    const poll = await withTenVersions();
    registry.requests = [];
    for (let ms = 0; ms < 120 * 60_000; ms += INTERVAL_MS) {
      await poll();
    }
    expect(registry.requests.length).toBeLessThanOrEqual(2 * 120);
  });

  it('notice a new, a deleted and a moved newest tag at once', async () => {
    const poll = await withTenVersions();
    tags.set('1.0.9', 'rebuilt');
    expect((await poll()).withdrawn).toEqual(['1.0.9']);
    tags.set('2.0.0', '2.0.0').delete('1.0.3');
    expect(await poll()).toEqual({
      found: ['1.0.9', '2.0.0'],
      withdrawn: ['1.0.3'],
    });
  });

  it.each([{ routine: false }, { afterMs: 30 * 60_000 }])(
    'leave an older moved tag to a poll with %j',
    async options => {
      const poll = await withTenVersions();
      tags.set('1.0.7', 'rebuilt');
      expect((await poll()).withdrawn).toEqual([]);
      expect((await poll(options)).withdrawn).toEqual(['1.0.7']);
    },
  );

  it.each([
    [{}, 60_000],
    [{ 'retry-after': '600' }, 600_000],
  ])(
    'pause for all repositories of a host after a 429 with %j',
    async (headers, pauseMs) => {
      const registries = new Registries(async () => undefined);
      const [shop, cart] = ['acme/shop', 'acme/cart'].map(path =>
        subscribe(registries, path),
      );
      registry.intercept = () => ({ status: 429, headers });
      await expect(shop()).rejects.toThrow('rate limit exceeded');
      serve();
      await expect(cart({ afterMs: pauseMs / 2 })).rejects.toThrow(
        'rate limit exceeded',
      );
      expect(registry.requests).toHaveLength(1);
      expect((await cart({ afterMs: pauseMs / 2 + 1 })).found).toEqual([
        '1.0.0',
      ]);
    },
  );
});

describe('a promotion between two polls', () => {
  let backend: RunningBackend;
  afterEach(() => backend.stop());

  /** Discovers 1.0.0 with a routine poll. */
  async function start() {
    const repository = `${registry.url}/acme/shop`;
    backend = await startBackend({
      features: [ociModule],
      documents: {
        shop: discoveringDocument('shop', {
          subscriptions: [{ image: { repository } }],
        }),
      },
      config: {
        promotions: {
          grants: [
            {
              name: 'all',
              repositories: [{ url: repository, allowLoopback: true }],
            },
          ],
        },
      },
    });
    const { client } = backend;
    const { id } = await backend.pipeline();
    const request = { stage: 'dev', freight: '1.0.0' };
    await until(async () => (await client.getBoard(id)).freight.length > 0);
    return { client, id, request };
  }

  it('warns concurrent users of a deleted image', async () => {
    const { client, id, request } = await start();
    tags.clear();
    const promote = () =>
      client.createPromotion(id, { ...request, dryRun: true });
    for (const { decision } of await Promise.all([promote(), promote()])) {
      expect(decision.warnings).toMatchObject([{ kind: 'withdrawn' }]);
    }
  });

  it('is not started by a policy for a deleted image', async () => {
    const { client, id } = await start();
    clock.advance(INTERVAL_MS / 4);
    tags.clear();
    await client.createPolicy({ name: 'automatic', autoPromotion: true });
    await until(async () => (await client.getBoard(id)).freight[0].withdrawn);
    expect((await client.listPromotions(id, {})).items).toEqual([]);
  });

  it('is not blocked by a rate limit', async () => {
    const { client, id, request } = await start();
    registry.intercept = () => ({ status: 429 });
    const { promotion } = await client.createPromotion(id, request);
    await until(
      async () =>
        (await client.getPromotion(promotion!.id)).phase === 'Succeeded',
    );
    expect((await client.getBoard(id)).freight[0].withdrawn).toBeUndefined();
  });
});
