import { createMockDirectory } from '@backstage/backend-test-utils';
import { sendRequest } from '@promotions/backstage-plugin-promotions-node/internal';
import { TestCa } from '@promotions/testkit/net';
import { createHash, hash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import http from 'node:http';
import https from 'node:https';
import { AddressInfo } from 'node:net';

const CONTENT = randomBytes(16_000_000);
const DIGEST = hash('sha256', CONTENT);
const directory = createMockDirectory();

/** Serves the content, and responds to an upload with its digest. */
const handle: http.RequestListener = async (request, response) => {
  const digest = createHash('sha256');
  for await (const chunk of request) {
    digest.update(chunk);
  }
  response.end(request.method === 'GET' ? CONTENT : digest.digest('hex'));
};

describe.each(['http', 'https'])('a download over %s', scheme => {
  let server: http.Server;
  let agent: http.Agent | undefined;
  let ca: string | undefined;

  beforeAll(async () => {
    if (scheme === 'https') {
      const authority = await TestCa.create(directory.resolve('ca'));
      ca = await readFile(authority.file, 'utf8');
      server = https.createServer(await authority.issue('127.0.0.1'), handle);
    } else {
      server = http.createServer(handle);
    }
    await once(server.listen(0, '127.0.0.1'), 'listening');
  });

  afterAll(() => {
    agent?.destroy();
    server.close().closeAllConnections();
  });

  async function relay(onData?: (chunk: Buffer) => void) {
    const { port } = server.address() as AddressInfo;
    const request = {
      url: new URL(`${scheme}://127.0.0.1:${port}`),
      headers: {},
      signal: new AbortController().signal,
      maxBytes: 100,
      ca,
    };
    const { stream } = await sendRequest({
      ...request,
      method: 'GET',
      stream: true,
      pool: Agent => (agent ??= new Agent({ keepAlive: true, maxSockets: 1 })),
    });
    if (onData) {
      stream!.pause().on('data', onData);
    }
    const upload = { size: CONTENT.length, content: stream! };
    const received = jest.spyOn(stream!, 'push');
    const { body } = await sendRequest({ ...request, method: 'PUT', upload });
    const isFreed = received.mock.calls.every(([chunk]) => !chunk?.length);
    return { digest: body, isFreed };
  }

  it('is uploaded intact and freed, also from a reused connection', async () => {
    const intact = { digest: DIGEST, isFreed: true };
    expect(await Promise.all([relay(), relay()])).toEqual([intact, intact]);
  });

  it('keeps the chunks that another reader has', async () => {
    const chunks: Buffer[] = [];
    expect((await relay(chunk => chunks.push(chunk))).digest).toBe(DIGEST);
    expect(hash('sha256', Buffer.concat(chunks))).toBe(DIGEST);
  });
});
