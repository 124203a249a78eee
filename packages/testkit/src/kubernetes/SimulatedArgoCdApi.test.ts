import { SimulatedArgoCdApi } from './SimulatedArgoCdApi';

describe('SimulatedArgoCdApi', () => {
  let api: SimulatedArgoCdApi;
  const request = (path: string, headers = {}) =>
    fetch(`${api.url}/api/v1/${path}`, {
      headers: { Authorization: `Bearer ${api.token}`, ...headers },
    });
  const read = async (path: string) => (await request(path)).json();

  beforeEach(async () => {
    api = await SimulatedArgoCdApi.start({ keepAliveMs: 10 });
    api.put({ name: 'shop', images: ['acme/shop:1', 'redis:7'] });
  });
  afterEach(() => api.stop());

  it('adds a sync only for other images', async () => {
    api.release('shop', ['acme/shop:2', 'redis:7']);
    api.update('shop', { health: 'Degraded' });

    const { status } = await read('applications/shop');
    expect(status.history).toHaveLength(2);
    expect(status.health.status).toBe('Degraded');
    expect(status.operationState.syncResult.resources).toMatchObject([
      { name: 'shop', images: ['acme/shop:2'] },
      { name: 'redis', images: ['redis:7'] },
    ]);
  });

  it('reports a missing Application only within a readable project', async () => {
    const path = 'applications/gone?project=default';
    expect((await request('applications/gone')).status).toBe(403);
    expect((await request(path)).status).toBe(404);

    api.setReadableProjects([]);
    expect((await request(path)).status).toBe(403);
    expect((await read('applications')).items).toBeNull();
  });

  it('omits the fields that a list cannot select', async () => {
    const { items } = await read(
      'applications?fields=items.metadata.name,items.status.history',
    );
    expect(items).toEqual([{ metadata: { name: 'shop' } }]);
  });

  it.each([
    ['', ['ADDED', 'DELETED']],
    ['?resourceVersion=0', ['DELETED']],
  ])('streams applications%s as %j', async (query, types) => {
    const { body } = await request(`stream/applications${query}`, {
      Accept: 'text/event-stream',
    });
    api.delete('shop');

    const reader = body!.getReader();
    let text = '';
    while (!text.includes('DELETED')) {
      text += Buffer.from((await reader.read()).value!);
    }
    await reader.cancel();
    expect(text.match(/ADDED|DELETED/g)).toEqual(types);
  });
});
