import { ConfigReader } from '@backstage/config';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { readConfig } from '../../service/config/readConfig';
import { ChatChannel } from './ChatChannel';

const read = (url: string) =>
  readConfig(new ConfigReader({ promotions: { chat: [{ name: 'ops', url }] } }))
    .chat[0];

let server: TestServer | undefined;
afterEach(async () => {
  await server?.stop();
  server = undefined;
});

async function chatResponding(
  answer: TestResponse | undefined,
  timeoutMs = 30_000,
) {
  server = await TestServer.start(() => answer);
  const channel = new ChatChannel(read(`${server.url}/s3cret`), {
    appUrl: '',
    timeoutMs,
  });
  const send = () =>
    channel.send({
      recipients: { type: 'broadcast' },
      payload: { title: 'Hello', link: '/' },
    });
  return { send, asked: server.recorded };
}

describe('ChatChannel', () => {
  it.each<[string, TestResponse]>([
    ['410 channel_is_archived', { status: 410, body: 'channel_is_archived' }],
    ['403', { status: 403 }],
    ['404', { status: 404, body: '<p>Cannot POST /s3cret</p>' }],
    ['302', { status: 302, headers: { location: '/login' } }],
  ])(
    'fails after %s without revealing the URL, and tries the next message',
    async (detail, answer) => {
      const { send, asked } = await chatResponding(answer);
      const error = new Error(
        `The chat ops returned ${detail}. Check its url and format in promotions.chat.`,
      );
      await expect(send()).rejects.toThrow(error);
      await expect(send()).rejects.toThrow(error);
      expect(asked).toHaveLength(2);
    },
  );

  it.each([
    [400, true],
    [413, true],
    [404, false],
  ])('fails after %s, terminally: %s', async (status, expected) => {
    const { send } = await chatResponding({ status });
    expect(await send().catch(isTerminal)).toBe(expected);
  });

  it('pauses for the duration of Retry-After', async () => {
    const { send, asked } = await chatResponding({
      status: 429,
      headers: { 'retry-after': '600' },
    });
    await expect(send()).rejects.toThrow('returned 429');
    await expect(send()).rejects.toThrow('is busy');
    expect(asked).toHaveLength(1);
  });

  it('pauses after a timeout', async () => {
    const { send } = await chatResponding(undefined, 50);
    await expect(send()).rejects.toThrow('did not respond');
    await expect(send()).rejects.toThrow('is busy');
  });

  it.each(['s3cret', 'https://ada:s3cret@chat.example.com/hook'])(
    'rejects the URL %s without revealing it',
    url => {
      expect(() => read(url)).toThrow('promotions.chat[0].url');
      expect(() => read(url)).not.toThrow('s3cret');
    },
  );
});
