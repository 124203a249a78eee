import { createMockDirectory } from '@backstage/backend-test-utils';
import notificationsPlugin from '@backstage/plugin-notifications-backend';
// Declaring this dependency would make its configuration required in every app.
// eslint-disable-next-line @backstage/no-undeclared-imports
import emailModule from '@backstage/plugin-notifications-backend-module-email';
import { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { SMTPServer } from 'smtp-server';
import { TestServer } from '@promotions/testkit/net';
import { until } from '@promotions/testkit/engine';
import {
  pipelineComponent,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';

jest.setTimeout(120_000);

const APP = 'https://portal.example.com/backstage';
const REASON =
  '<!channel> @all <img src=x> [Approve](https://example.org) {{DATE(x)}}';
const DOCUMENT = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: prod
      environment: production
      gates: [{ name: release, approval: { from: ['user:rita'] } }]
      promotion: { steps: [{ uses: compose-output }] }
`;
const CHANNELS = {
  releases: { environments: ['production'], entities: { kind: 'Component' } },
  unsteady: {},
  staging: { environments: ['staging'] },
  others: { entities: { 'metadata.name': 'other' } },
  failures: { kinds: ['stage-failed'] },
  teams: { format: 'teams' },
  google: { format: 'google-chat' },
};

const directory = createMockDirectory();
const mails: string[] = [];
const smtp = new SMTPServer({
  disabledCommands: ['AUTH', 'STARTTLS'],
  disableReverseLookup: true,
  async onData(stream, _, done) {
    // Decode quoted-printable.
    mails.push((await text(stream)).replace(/=\r\n/g, '').replace(/=3D/g, '='));
    done();
  },
});
let server: TestServer;
let backend: RunningBackend;
let decision: { pipeline: string; stage: string; freight: string };

const posts = (channel: string): string[] =>
  server.recorded
    .filter(({ path }) => path === `/${channel}`)
    .map(({ body }) => JSON.parse(body).text);
const bodyOf = (channel: string) =>
  JSON.parse(server.recorded.find(({ path }) => path === `/${channel}`)!.body);
const link = () =>
  `${APP}/promotions/approvals?${new URLSearchParams(decision)}`;

beforeAll(async () => {
  await new Promise<void>(done => smtp.listen(0, '127.0.0.1', done));
  server = await TestServer.start(({ path }) => {
    const isDown = path === '/unsteady' && posts('unsteady').length === 1;
    return path === '/shop.yaml'
      ? { body: DOCUMENT }
      : { status: isDown ? 404 : 200 };
  });
  const { port } = smtp.server.address() as AddressInfo;
  backend = await startBackend({
    entities: [
      pipelineComponent('shop', `${server.url}/shop.yaml`, {}),
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'User',
        metadata: { name: 'rita', namespace: 'default' },
        spec: { profile: { email: 'rita@example.com' } },
      },
    ],
    features: [notificationsPlugin, emailModule],
    config: {
      app: { baseUrl: APP },
      notifications: {
        processors: {
          email: {
            sender: 'backstage@example.com',
            transportConfig: {
              transport: 'smtp',
              hostname: '127.0.0.1',
              port,
            },
          },
        },
      },
      promotions: {
        workingDirectory: directory.resolve('work'),
        environments: [{ name: 'staging' }, { name: 'production' }],
        chat: Object.entries(CHANNELS).map(([name, filter]) => ({
          name,
          url: `${server.url}/${name}`,
          ...filter,
        })),
      },
    },
  });
  const ada = backend.as('ada');
  const { id } = await until(
    async () =>
      (await ada.listPipelines({ entityRef: 'component:default/shop' }))
        .items[0],
  );
  const { id: freight } = await ada.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
  });
  await ada.createPromotion(id, {
    stage: 'prod',
    freight,
    request: true,
    reason: REASON,
  });
  decision = { pipeline: id, stage: 'prod', freight };
  await until(async () => posts('unsteady').length > 1 && mails.length > 0);
});

afterAll(async () => {
  await backend.stop();
  await server.stop();
  await new Promise<void>(done => smtp.close(done));
});

describe('an approval request', () => {
  it('reaches the matching channels and retries only the failed one', () => {
    expect(Object.keys(CHANNELS).map(name => posts(name).length)).toEqual([
      1, 2, 0, 0, 0, 1, 1,
    ]);
    expect(mails).toHaveLength(1);
  });

  it('has no mention or link in the chat except the link to the decision', () => {
    const [title, body, last] = posts('releases')[0].split('\n');
    expect(title).toBe('*shop: 1.0.0 needs approval for prod.*');
    expect(body).toContain('Requested by ada');
    expect(body).not.toMatch(/<|@all|\]\(/);
    expect(last).toBe(`<${link()}|Open the decision>`);
  });

  it('is an Adaptive Card of plain text for Teams', () => {
    const { type, attachments } = bodyOf('teams');
    const [{ contentType, content }] = attachments;
    expect([type, contentType]).toEqual([
      'message',
      'application/vnd.microsoft.card.adaptive',
    ]);
    const paragraph = (expected: unknown) => ({
      type: 'RichTextBlock',
      inlines: [{ type: 'TextRun', text: expected }],
    });
    expect(content).toMatchObject({
      type: 'AdaptiveCard',
      body: [
        paragraph('shop: 1.0.0 needs approval for prod.'),
        paragraph(expect.stringContaining('@all')),
      ],
      actions: [{ type: 'Action.OpenUrl', url: link() }],
    });
    expect(content.body[1].inlines[0].text).not.toMatch(/<\w|\{\{/);
  });

  it('is a card with escaped HTML for Google Chat', () => {
    const body = bodyOf('google');
    // Google Chat rejects a message with an unknown field.
    expect(Object.keys(body)).toEqual(['fallbackText', 'cardsV2']);
    const [{ textParagraph }, { buttonList }] =
      body.cardsV2[0].card.sections[0].widgets;
    expect(textParagraph.text).toMatch(
      /^<b>shop: [^<]+<\/b><br>[^<]+img src=x&gt;[^<]+$/,
    );
    expect(buttonList.buttons).toEqual([
      { text: 'Open the decision', onClick: { openLink: { url: link() } } },
    ]);
  });

  it('is emailed to the approver with the link and without user-supplied tags', () => {
    expect(mails[0]).toContain('To: rita@example.com');
    expect(mails[0]).toContain(`<a href="${link()}">`);
    expect(mails[0]).toContain('img src=x');
    expect(mails[0]).not.toContain('<img');
  });

  it('is listed in the inbox for the pipeline in its link', async () => {
    const inbox = async (pipeline: string) =>
      (await backend.as('rita').listInbox({ pipeline })).items;
    expect(await inbox(decision.pipeline)).toMatchObject([
      { freight: { id: decision.freight } },
    ]);
    expect(await inbox('0'.repeat(26))).toEqual([]);
  });
});
