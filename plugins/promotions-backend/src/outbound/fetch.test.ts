import {
  isTerminal,
  OutboundRequest,
} from '@promotions/backstage-plugin-promotions-node';
import {
  createServer,
  IncomingMessage,
  Server,
  ServerResponse,
} from 'node:http';
import { AddressInfo } from 'node:net';
import { confineConnections } from './__testUtils__/confineConnections';
import {
  entity,
  outbounds,
  refusal,
  resolvingTo,
} from './__testUtils__/outbounds';
import { LookupAll } from './lookup';

const requests: IncomingMessage[] = [];
let server: Server;
let base: string;
let port: number;

confineConnections(() => port);

beforeAll(async () => {
  server = createServer((request, response) => {
    requests.push(request);
    answer(request, response);
  });
  await new Promise<void>(resolve => {
    server.listen(0, '127.0.0.1', resolve);
  });
  ({ port } = server.address() as AddressInfo);
  base = `http://127.0.0.1:${port}`;
});

afterAll(async () => {
  server.closeAllConnections();
  await new Promise(resolve => server.close(resolve));
});

beforeEach(() => {
  requests.length = 0;
});

function answer(request: IncomingMessage, response: ServerResponse) {
  const redirect = (location: string, status = 302) =>
    response.writeHead(status, { location }).end();
  const { pathname } = new URL(request.url ?? '', base);
  switch (pathname) {
    case '/echo': {
      let body = '';
      request.on('data', chunk => {
        body += chunk;
      });
      request.on('end', () =>
        response
          .writeHead(201, { 'x-answer': 'yes', 'set-cookie': ['a=1', 'b=2'] })
          .end(JSON.stringify({ method: request.method, body })),
      );
      return;
    }
    case '/moved':
      redirect('/echo');
      return;
    case '/kept':
      redirect('/echo', 308);
      return;
    case '/elsewhere':
      redirect(`http://localhost:${port}/echo`);
      return;
    case '/link-local':
      redirect('http://[fe80::1]/');
      return;
    case '/round':
      redirect('/round');
      return;
    case '/large':
      response.end('x'.repeat(2 * 1024 * 1024));
      return;
    case '/drip': {
      const timer = setInterval(() => response.write('x'), 20);
      response.on('close', () => clearInterval(timer));
      return;
    }
    case '/closed-once':
      if (requests.length === 2) {
        request.socket.resetAndDestroy();
      } else {
        response.end();
      }
      return;
    default:
      response.writeHead(404).end('not here');
  }
}

function local(grant: object = {}) {
  const hosts = [{ host: `127.0.0.1:${port}`, allowLoopback: true }];
  return outbounds([{ name: 'local', hosts, ...grant }]).outboundFor(entity);
}

describe('a request', () => {
  it('reaches a host that is granted', async () => {
    const response = await local().fetch(`${base}/echo?x=1#part`, {
      method: 'post',
      headers: { 'X-Token': 'abc' },
      body: 'hello',
    });
    expect(response).toMatchObject({
      status: 201,
      headers: { 'x-answer': 'yes', 'set-cookie': 'a=1, b=2' },
      body: '{"method":"POST","body":"hello"}',
    });
    expect(requests[0].headers).toMatchObject({
      host: `127.0.0.1:${port}`,
      'x-token': 'abc',
      'accept-encoding': 'identity',
    });
    expect(requests[0].url).toBe('/echo?x=1');
  });

  it('does not reach a host that is not, and is told which grant it lacks', async () => {
    const message = await refusal(
      outbounds([]).outboundFor(entity).fetch(`${base}/echo`, {}),
    );
    expect(message).toBe(
      `The pipelines of component:default/podinfo may not reach the host 127.0.0.1:${port}. They lack a grant that lists it: ask an administrator to add it to \`hosts\` in a grant of \`promotions.grants\` that selects this entity (selected by none).`,
    );
    expect(requests).toEqual([]);
  });

  it('has only the grants that select its entity', async () => {
    expect(
      await refusal(
        local({ entities: { 'spec.owner': 'team-b' } }).fetch(
          `${base}/echo`,
          {},
        ),
      ),
    ).toMatch(/may not reach the host/);
    const { status } = await local({
      entities: { 'spec.owner': 'team-a' },
    }).fetch(`${base}/echo`, {});
    expect(status).toBe(201);
  });

  it('does not reach loopback that the grant does not open', async () => {
    const grants = [
      {
        name: 'a',
        hosts: [{ host: `127.0.0.1:${port}` }, { host: 'localhost:1' }],
      },
    ];
    const outbound = outbounds(grants).outboundFor(entity);
    expect(await refusal(outbound.fetch(`${base}/echo`, {}))).toMatch(
      /is the loopback address 127\.0\.0\.1/,
    );
    expect(await refusal(outbound.fetch('http://localhost:1/', {}))).toMatch(
      /is the loopback address/,
    );
    expect(
      await refusal(outbound.fetch(`http://2130706433:${port}/echo`, {})),
    ).toMatch(/is the loopback address 127\.0\.0\.1/);
    expect(requests).toEqual([]);
  });

  it.each([
    ['127.0.0.1', /stands for the loopback address 127\.0\.0\.1/],
    ['::ffff:127.0.0.1', /stands for the loopback address/],
    ['fe80::1', /stands for the link-local address/],
    ['0.0.0.0', /is never reached|which is never reached/],
  ])(
    'does not reach a granted name that stands for %s',
    async (address, message) => {
      const outbound = outbounds(
        [{ name: 'a', hosts: [{ host: `api.example.com:${port}` }] }],
        resolvingTo('93.184.216.34', address),
      ).outboundFor(entity);
      expect(
        await refusal(
          outbound.fetch(`http://api.example.com:${port}/echo`, {}),
        ),
      ).toMatch(message);
      expect(requests).toEqual([]);
    },
  );

  it('connects to the address that was checked, whatever the name stands for next', async () => {
    const answers = [['127.0.0.1'], ['fe80::1']];
    let looked = 0;
    const lookup: LookupAll = async name => {
      looked += 1;
      return resolvingTo(...(answers.shift() ?? []))(name);
    };
    const outbound = outbounds(
      [
        {
          name: 'a',
          hosts: [{ host: `rebind.example.com:${port}`, allowLoopback: true }],
        },
      ],
      lookup,
    ).outboundFor(entity);
    const response = await outbound.fetch(
      `http://rebind.example.com:${port}/echo`,
      {},
    );
    expect(response.status).toBe(201);
    expect(looked).toBe(1);
    expect(requests[0].headers.host).toBe(`rebind.example.com:${port}`);
  });

  describe('by a connection that is open', () => {
    const name = 'kept.example.com';
    /** Of two pipelines, only one may reach loopback by that name. */
    const setUp = () => {
      let looked = 0;
      const lookup: LookupAll = async () => {
        looked += 1;
        return resolvingTo('127.0.0.1')(name);
      };
      const grant = (kind: string, allowLoopback: boolean) => ({
        name: kind,
        entities: { kind },
        hosts: [{ host: `${name}:${port}`, allowLoopback }],
      });
      const { outboundFor } = outbounds(
        [grant('component', true), grant('system', false)],
        lookup,
      );
      const fetch = (path: string, request = {}, kind = 'Component') =>
        outboundFor({ ...entity, kind }).fetch(
          `http://${name}:${port}${path}`,
          request,
        );
      return { fetch, looked: () => looked };
    };
    const ports = () => requests.map(({ socket }) => socket.remotePort);

    it('asks again, without looking the name up anew', async () => {
      const { fetch, looked } = setUp();
      await fetch('/echo');
      await fetch('/none');
      expect(looked()).toBe(1);
      expect(new Set(ports()).size).toBe(1);
      // What may change something is never sent twice.
      await fetch('/echo', { method: 'POST' });
      expect(looked()).toBe(2);
      expect(new Set(ports()).size).toBe(2);
    });

    it('reaches nothing that is not allowed to who asks', async () => {
      const { fetch } = setUp();
      await fetch('/echo');
      expect(await refusal(fetch('/echo', {}, 'System'))).toMatch(
        /stands for the loopback address 127\.0\.0\.1/,
      );
      expect(requests).toHaveLength(1);
    });

    it('asks by a new one where the server has closed it', async () => {
      const { fetch } = setUp();
      await fetch('/echo');
      const { status } = await fetch('/closed-once');
      expect(status).toBe(200);
      expect(requests).toHaveLength(3);
    });
  });

  it('asks right before each request that may change something', async () => {
    const asked: number[] = [];
    const { outboundFor } = outbounds([
      {
        name: 'local',
        hosts: [{ host: `127.0.0.1:${port}`, allowLoopback: true }],
      },
    ]);
    const outbound = outboundFor(entity, {
      beforeEffect: async () => {
        asked.push(requests.length);
      },
    });
    await outbound.fetch(`${base}/echo`, {});
    await outbound.fetch(`${base}/echo`, { method: 'head' });
    expect(asked).toEqual([]);
    await outbound.fetch(`${base}/echo`, { method: 'POST' });
    expect(asked).toEqual([2]);
    // Sent again where the first one leads to.
    await outbound.fetch(`${base}/kept`, { method: 'PUT' });
    expect(asked).toEqual([2, 3, 4]);
    // From there on it only looks.
    await outbound.fetch(`${base}/moved`, { method: 'DELETE' });
    expect(asked).toEqual([2, 3, 4, 5]);
  });

  it('sends nothing when the answer is no', async () => {
    const { outboundFor } = outbounds([
      {
        name: 'local',
        hosts: [{ host: `127.0.0.1:${port}`, allowLoopback: true }],
      },
    ]);
    const outbound = outboundFor(entity, {
      beforeEffect: async () => {
        throw new Error('Somebody else has it.');
      },
    });
    await expect(
      outbound.fetch(`${base}/echo`, { method: 'POST' }),
    ).rejects.toThrow('Somebody else has it.');
    expect(requests).toEqual([]);
  });

  it('follows redirects within its host, as browsers do', async () => {
    const send = (path: string) =>
      local().fetch(`${base}${path}`, { method: 'POST', body: 'hello' });
    expect((await send('/moved')).body).toBe('{"method":"GET","body":""}');
    expect((await send('/kept')).body).toBe('{"method":"POST","body":"hello"}');
  });

  it.each([
    ['/elsewhere', /redirects to another address, which is not followed/],
    ['/link-local', /redirects to another address, which is not followed/],
    ['/round', /redirects more than 5 times/],
  ])('does not follow %s', async (path, message) => {
    expect(await refusal(local().fetch(`${base}${path}`, {}))).toMatch(message);
  });

  it('ends at its limits of size and time', async () => {
    expect(await refusal(local().fetch(`${base}/large`, {}))).toMatch(
      /answers with more than 1048576 bytes/,
    );
    const { body } = await local().fetch(`${base}/large`, {
      maxBytes: 3 * 1024 * 1024,
    });
    expect(body).toHaveLength(2 * 1024 * 1024);
    await expect(
      local().fetch(`${base}/drip`, { timeoutMs: 100 }),
    ).rejects.toThrow(/^The other system did not answer within 0\.1 s\./);
  });

  it('ends when the caller says so, with the reason', async () => {
    const controller = new AbortController();
    const call = local().fetch(`${base}/drip`, { signal: controller.signal });
    setTimeout(() => controller.abort(new Error('aborted by ada')), 50);
    await expect(call).rejects.toThrow('aborted by ada');
  });

  it('says when a host does not exist, which may pass', async () => {
    const lookup: LookupAll = async () => {
      throw Object.assign(new Error('no'), { code: 'ENOTFOUND' });
    };
    const error = await outbounds(
      [{ name: 'a', hosts: [{ host: 'gone.example.com' }] }],
      lookup,
    )
      .outboundFor(entity)
      .fetch('https://gone.example.com/', {})
      .catch(reason => reason);
    expect(error.message).toBe(
      'The other system cannot be found. Check the host in its address.',
    );
    expect(isTerminal(error)).toBe(false);
  });

  it.each<[string, OutboundRequest, RegExp]>([
    ['/echo', { headers: { Host: 'internal' } }, /header Host cannot be set/],
    ['/echo', { headers: { 'Transfer-Encoding': 'x' } }, /cannot be set/],
    ['/echo', { headers: { a: 'b\r\nc: d' } }, /cannot be sent/],
    ['/echo', { headers: { 'a b': 'c' } }, /cannot be sent/],
    ['/echo', { method: 'CONNECT' }, /method CONNECT is not sent/],
    ['/echo', { method: 'GET / HTTP/1.1\r\n' }, /is not sent/],
  ])(
    'is refused where it would say how it travels: %s %j',
    async (path, request, message) => {
      expect(await refusal(local().fetch(`${base}${path}`, request))).toMatch(
        message,
      );
      expect(requests).toEqual([]);
    },
  );

  it.each([
    ['file:///etc/passwd', /begins with https/],
    ['ftp://127.0.0.1/', /begins with https/],
    ['nothing', /is not one/],
    ['http://127.0.0.1@[fe80::1]/', /name or password/],
    ['http://user:secret@127.0.0.1/', /name or password/],
    ['http://@127.0.0.1/', /name or password/],
    ['http://127.0.0.1\\@evil.example.com/', /backslashes/],
    ['http://127.0.0.1/\n', /control characters/],
  ])('is not sent to %j', async (url, message) => {
    const text = await refusal(local().fetch(url, {}));
    expect(text).toMatch(message);
    expect(text).not.toContain('secret');
  });
});
