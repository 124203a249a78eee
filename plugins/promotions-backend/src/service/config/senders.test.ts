import { ConfigReader } from '@backstage/config';
import { readConfig } from './readConfig';

const SECRET = 'a-secret-of-the-tests';

function read(promotions: object) {
  return readConfig(new ConfigReader({ promotions: promotions as never }));
}

describe('sender and event configuration', () => {
  it('defaults to signed requests and no topics', () => {
    const { senders, events, documents } = read({
      senders: [{ name: 'ci', secrets: [SECRET] }],
    });
    expect(senders).toEqual([
      expect.objectContaining({
        name: 'ci',
        secrets: [SECRET],
        auth: 'hmac',
        format: 'promotions',
        mappings: [],
      }),
    ]);
    expect(events).toEqual({
      limits: {
        bodyBytes: 64 * 1024,
        skewMs: 300_000,
        perSender: { perSecond: 1000, burst: 2000 },
        total: { perSecond: 5000, burst: 10_000 },
        failures: { perSecond: 1, burst: 30 },
      },
      intake: { batch: 500, delayMs: 3, waiting: 5000, timeoutMs: 10_000 },
      topics: [],
    });
    expect(documents.pushTopics).toContain('github.push');
  });

  it('reads senders of every format, topics and limits', () => {
    const mapping = {
      kind: 'HelmRelease',
      name: '*-prod',
      entityRef: 'component:default/$1',
      stage: 'prod',
      target: 'eu',
      revisionFrom: 'app-version',
    };
    const { senders, events } = read({
      senders: [
        { name: 'eu', secrets: [SECRET], format: 'flux', mappings: [mapping] },
        {
          name: 'argo',
          secrets: [`${SECRET}-2`],
          auth: 'token',
          format: 'argocd',
        },
        { name: 'plugin' },
      ],
      events: {
        topics: [
          { topic: 'promotions.deployments', sender: 'plugin' },
          { topic: 'alerts', sender: 'eu', format: 'promotions' },
        ],
        skew: '1m',
        senderPerSecond: 5,
        batchDelay: { milliseconds: 0 },
      },
    });
    expect(senders.map(({ auth, format }) => [auth, format])).toEqual([
      ['hmac', 'flux'],
      ['token', 'argocd'],
      ['hmac', 'promotions'],
    ]);
    expect(senders[0].mappings).toEqual([mapping]);
    expect(events.limits.skewMs).toBe(60_000);
    expect(events.limits.perSender.perSecond).toBe(5);
    expect(events.intake.delayMs).toBe(0);
    expect(events.topics).toHaveLength(2);
  });

  it('reads polling settings, which need no secret', () => {
    const { senders } = read({
      senders: [
        {
          name: 'argocd-eu',
          format: 'argocd',
          ask: { url: 'https://argocd.example.com', token: 'eyJ.a.b' },
        },
        {
          name: 'flux-eu',
          format: 'flux',
          ask: {
            url: 'https://kubernetes.default.svc',
            tokenFile: '/var/run/token',
            every: '1h30m',
            timeout: '10s',
            namespaces: ['apps'],
          },
        },
      ],
    });
    expect(senders.map(({ ask }) => ask)).toEqual([
      {
        url: 'https://argocd.example.com',
        token: 'eyJ.a.b',
        namespaces: [],
        every: 60_000,
        timeout: 60_000,
      },
      {
        url: 'https://kubernetes.default.svc',
        tokenFile: '/var/run/token',
        namespaces: ['apps'],
        every: 5_400_000,
        timeout: 10_000,
      },
    ]);
  });

  it.each<[object, string]>([
    [{ format: 'promotions' }, 'ask: requires the format flux or argocd'],
    [{ ask: { url: 'argocd' } }, 'ask.url'],
    [
      { ask: { url: 'https://a:b@argocd.example.com' } },
      'ask.url: must be a URL without a user name, password, query or fragment',
    ],
    [
      { ask: { url: 'https://a.example.com', token: 'a', tokenFile: '/b' } },
      'ask.tokenFile: cannot be used together with token',
    ],
    [
      { ask: { url: 'https://a.example.com', every: '1s' } },
      'ask.every: must be between 10s and 1d',
    ],
    [
      { ask: { url: 'https://a.example.com', every: 'often' } },
      "ask.every: must be a duration such as '30s' or { minutes: 5 }",
    ],
    [{ ask: { url: 'https://a.example.com', often: 1 } }, 'ask: '],
  ])('rejects invalid polling settings: %j', (sender, message) => {
    const senders = [
      {
        name: 'a',
        format: 'argocd',
        ask: { url: 'https://a.example.com' },
        ...sender,
      },
    ];
    expect(() => read({ senders })).toThrow(`promotions.senders[0].${message}`);
  });

  it.each<[object, string]>([
    [
      { senders: [{ name: 'a' }] },
      'promotions.senders[0].secrets: a needs a secret, a topic',
    ],
    [
      { senders: [{ name: 'a', secrets: [SECRET], auth: 'none' }] },
      'promotions.senders[0].auth',
    ],
    [
      {
        senders: [
          { name: 'a', secrets: ['a secret with spaces'], auth: 'token' },
        ],
      },
      'promotions.senders[0].secrets: must contain only letters',
    ],
    [
      { senders: [{ name: 'a', secrets: [' '.repeat(20)] }] },
      'promotions.senders[0].secrets[0]: must not be blank',
    ],
    [
      {
        senders: [
          {
            name: 'a',
            secrets: [SECRET],
            mappings: [{ kind: '*', name: '*-prod', stage: '$2-$3' }],
          },
        ],
      },
      'promotions.senders[0].mappings[0].stage: $3 has no wildcard to refer to. Wildcards (*) in kind, namespace and name: 2',
    ],
    [
      { senders: [{ name: 'a', secrets: [SECRET], format: 'xml' }] },
      'promotions.senders[0].format',
    ],
    [
      {
        senders: [
          { name: 'a', secrets: [SECRET], mappings: [{ kind: 'HelmRelease' }] },
        ],
      },
      'promotions.senders[0].mappings[0]: must set at least one of entityRef',
    ],
    [
      {
        senders: [
          { name: 'a', secrets: [SECRET], mappings: [{ entityRef: '::' }] },
        ],
      },
      'promotions.senders[0].mappings[0].entityRef: must be an entity reference',
    ],
    [
      {
        senders: [
          { name: 'a', secrets: [SECRET], mappings: [{ pipeline: '../x' }] },
        ],
      },
      'promotions.senders[0].mappings[0].pipeline: must be a name',
    ],
    [
      { events: { topics: [{ topic: 't', sender: 'nobody' }] } },
      'promotions.events.topics[0].sender: sender nobody not found',
    ],
    [
      {
        senders: [{ name: 'a' }],
        events: {
          topics: [
            { topic: 't', sender: 'a' },
            { topic: 't', sender: 'a' },
          ],
        },
      },
      'promotions.events.topics[1].topic: duplicate topic t',
    ],
    [{ events: { skew: '2h' } }, 'promotions.events.skew: must be between'],
    [{ events: { burst: 1 } }, 'promotions.events.burst: not a valid setting'],
    [
      { documents: { pushTopics: 'github.push' } },
      'promotions.documents.pushTopics',
    ],
  ])('rejects invalid settings: %j', (promotions, message) => {
    expect(() => read(promotions)).toThrow(message);
  });
});
