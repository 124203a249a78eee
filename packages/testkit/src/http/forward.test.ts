import { EventEmitter, once } from 'node:events';
import { IncomingMessage, request, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { forward } from './forward';
import { listen } from './http';

type Exchange = [IncomingMessage, ServerResponse];

/** A server whose requests the test handles by hand. */
async function manualServer() {
  const events = new EventEmitter();
  const listening = await listen(
    (req, res) => events.emit('request', req, res),
    { port: 0, host: '127.0.0.1' },
  );
  return {
    ...listening,
    url: `http://127.0.0.1:${listening.port}`,
    next: () => once(events, 'request') as Promise<Exchange>,
  };
}

describe('forward', () => {
  let proxy: Awaited<ReturnType<typeof manualServer>>;
  let upstream: typeof proxy;

  beforeEach(async () => {
    proxy = await manualServer();
    upstream = await manualServer();
  });
  afterEach(() => Promise.all([proxy, upstream].map(({ close }) => close())));

  /** Sends the start of an upload, and returns once the proxy has it. */
  async function connect() {
    const client = request(proxy.url, { method: 'PUT' }).on('error', () => {});
    client.write('layer');
    const [req, res] = await proxy.next();
    return {
      client,
      async forward() {
        forward(req, res, upstream.url);
        return upstream.next();
      },
      async hangUp() {
        client.destroy();
        await once(res, 'close');
      },
    };
  }

  async function upload() {
    const connection = await connect();
    connection.client.end();
    const [req, res] = await connection.forward();
    res.writeHead(201).end(`stored ${await text(req)}`);
    const [response] = await once(connection.client, 'response');
    return `${response.statusCode} ${await text(response)}`;
  }

  it('survives a client that hangs up before the response', async () => {
    const connection = await connect();
    connection.client.end();
    const [, res] = await connection.forward();
    await connection.hangUp();
    res.end('too late');
    expect(await upload()).toBe('201 stored layer');
  });

  it('cancels the upstream request of an aborted upload', async () => {
    const connection = await connect();
    const [, res] = await connection.forward();
    await Promise.all([once(res, 'close'), connection.hangUp()]);
    expect(await upload()).toBe('201 stored layer');
  });

  it('closes the connection if the upstream response breaks off', async () => {
    const connection = await connect();
    connection.client.end();
    const [, res] = await connection.forward();
    res.write('half');
    const [response] = await once(connection.client, 'response');
    res.destroy();
    await expect(text(response)).rejects.toThrow('aborted');
  });
});
