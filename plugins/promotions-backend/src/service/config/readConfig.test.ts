import { ConfigReader } from '@backstage/config';
import { rulesFor } from '@promotions/backstage-plugin-promotions-common/internal';
import { policyWarnings } from './rules';
import { readConfig } from './readConfig';

const read = (promotions: object) =>
  readConfig(new ConfigReader({ promotions } as never));

const component = (name: string, owner = 'group:default/team-payments') => ({
  kind: 'Component',
  metadata: { name },
  spec: { owner },
});

describe('readConfig', () => {
  it('has defaults that grant nothing', () => {
    const config = readConfig(new ConfigReader({}));
    expect(config).toMatchObject({
      documents: {
        refreshIntervalMs: 60_000,
        rotates: true,
        maxBytes: 1_048_576,
      },
      discovery: { intervalMs: 60_000, registryIntervalMs: 120_000 },
      grants: [],
      secrets: new Map(),
      senders: [],
      policies: [],
      freezes: [],
      overrides: { maxDurationMs: 7 * 86_400_000 },
      people: { refreshIntervalMs: 30_000 },
      limits: { passes: 4, promotions: 4 },
    });
  });

  it("reads durations in Backstage's formats", () => {
    expect(
      read({
        documents: { refreshInterval: { seconds: 3 } },
        discovery: { interval: '2s' },
      }),
    ).toMatchObject({
      documents: { refreshIntervalMs: 3000, rotates: false },
      discovery: { intervalMs: 2000, registryIntervalMs: undefined },
    });
  });

  it.each([
    [
      { senders: [{ name: 'a', secrets: ['short'] }] },
      'promotions.senders[0].secrets[0]: must be at least 16',
    ],
    [
      { senders: [{ name: 'a', secrets: [] }] },
      'promotions.senders[0].secrets',
    ],
    [
      {
        senders: [
          { name: 'a', secrets: ['0123456789abcdef'] },
          { name: 'b', secrets: ['fedcba9876543210', '0123456789abcdef'] },
        ],
      },
      'promotions.senders[1].secrets: b has the same secret as a',
    ],
    [
      { grants: [{ name: 'a', hosts: [{ host: 'http://x' }] }] },
      'promotions.grants[0].hosts[0].host',
    ],
    [
      { grants: [{ name: 'a', repositories: [{ url: 'file:///etc' }] }] },
      'promotions.grants[0].repositories[0].url',
    ],
    [{ grants: [{ name: 'a', hots: [] }] }, 'promotions.grants[0]'],
    [
      { grants: [{ name: 'a', topics: ['*'] }] },
      'promotions.grants[0].topics[0]',
    ],
    [
      { grants: [{ name: 'a', topics: ['promotions.*'] }] },
      'promotions.grants[0].topics[0]',
    ],
    [
      {
        policies: [
          { name: 'a', autoPromotion: true },
          { name: 'a', autoRollback: true },
        ],
      },
      'promotions.policies[1].name: duplicate name a',
    ],
    [
      {
        policies: [{ name: 'a', autoRollback: true, rollbackGracePeriod: 30 }],
      },
      'promotions.policies[0].rollbackGracePeriod: must be 0s or at least 1s',
    ],
    [
      {
        policies: [
          { name: 'a', autoPromotion: true, rollbackGracePeriod: '1m' },
        ],
      },
      'promotions.policies[0].rollbackGracePeriod: has no effect without autoRollback',
    ],
    [
      { policies: [{ name: 'a', autoRollback: true, rollbackOn: ['helth'] }] },
      'promotions.policies[0].rollbackOn[0]: must be one of deployment, verification, health, steps',
    ],
    [
      { policies: [{ name: 'a', autoRollback: true, rollbackOn: 'health' }] },
      'promotions.policies[0].rollbackOn: must be a list of any of deployment,',
    ],
    [
      { policies: [{ name: 'a', autoRollback: true, rollbackOn: [] }] },
      'promotions.policies[0].rollbackOn: must name at least one kind of failure',
    ],
    [
      {
        policies: [{ name: 'a', autoPromotion: true, rollbackOn: ['health'] }],
      },
      'promotions.policies[0].rollbackOn: has no effect without autoRollback',
    ],
    [
      { policies: [{ name: 'a' }] },
      'promotions.policies[0]: must set at least one of `autoPromotion`',
    ],
    [
      { policies: [{ name: 'freeze', autoPromotion: true }] },
      'promotions.policies[0].name: freeze is a reserved name',
    ],
    [
      { policies: [{ name: 'a/b', autoPromotion: true }] },
      'promotions.policies[0].name: Use at most 63 lowercase letters',
    ],
    [
      { policies: [{ name: 'a', autoPromotion: true, stages: [] }] },
      'promotions.policies[0].stages: must name at least one stage',
    ],
    [
      { policies: [{ name: 'a', autoPromotion: true, entities: 'podinfo' }] },
      'promotions.policies[0].entities: must be an object',
    ],
    [
      { policies: [{ name: 'a', gates: [{ approval: {} }] }] },
      'promotions.policies[0].gates[0]: A mandatory requirement needs a `name`',
    ],
    [
      { policies: [{ name: 'a', gates: [{ name: 'b', aproval: {} }] }] },
      'promotions.policies[0].gates[0]',
    ],
    [
      {
        policies: [
          {
            name: 'a',
            gates: [{ name: 'b', check: { uses: 'nothing', with: {} } }],
          },
        ],
      },
      'promotions.policies[0].gates[0].check.uses',
    ],
    [
      {
        freezes: [
          { name: 'a', reason: ' ', windows: [{ from: '2026-12-24' }] },
        ],
      },
      'promotions.freezes[0].reason: must not be blank',
    ],
    [
      { freezes: [{ name: 'a', reason: 'Winter.', windows: [] }] },
      'promotions.freezes[0].windows: At least one window is required.',
    ],
    [
      {
        freezes: [
          {
            name: 'a',
            reason: 'Winter.',
            windows: [{ from: '2027-01-02', to: '2026-12-24' }],
          },
        ],
      },
      'promotions.freezes[0].windows[0]',
    ],
    [{ overrides: { maxDuration: 'long' } }, 'overrides.maxDuration'],
    [
      { overrides: { maxDuration: '0s' } },
      'promotions.overrides.maxDuration: must be between 1 m and 3650 d',
    ],
    [
      { documents: { refreshInterval: { seconds: 0 } } },
      'promotions.documents.refreshInterval: must be between 1 s and 1 d',
    ],
    [
      { documents: { maxBytes: -1 } },
      'promotions.documents.maxBytes: must be between 1024 and 104857600',
    ],
    [
      { documents: { interval: '1m' } },
      'promotions.documents.interval: not a valid setting. Valid settings: refreshInterval, maxBytes, timeout, pushTopics',
    ],
    [
      { discovery: { interval: '1ms' } },
      'promotions.discovery.interval: must be between 1 s and 1 d',
    ],
    [
      { people: { refreshInterval: 'PT25H' } },
      'promotions.people.refreshInterval: must be between 0 ms and 1 d',
    ],
    [{ limits: { passes: 0 } }, 'promotions.limits.passes'],
    [
      {
        grants: [
          { name: 'a', entities: { $not: { 'spec.subcomponentOf': 'x' } } },
        ],
      },
      'promotions.grants[0].entities: cannot select by spec.subcomponentOf. Available fields: apiVersion, kind, metadata.name',
    ],
    [
      {
        senders: [
          {
            name: 'a',
            secrets: ['0123456789abcdef'],
            entities: { $all: [{ kind: 'Component' }, { 'spec.Owner': 'x' }] },
          },
        ],
      },
      'promotions.senders[0].entities: cannot select by spec.Owner',
    ],
    [
      { secrets: { token: 'short' } },
      'promotions.secrets.token: must be at least 8',
    ],
    [
      { secrets: { 'a-b': 'long-enough' } },
      'promotions.secrets.a-b: must contain only letters',
    ],
    [
      { secrets: { token: ' long-enough' } },
      'promotions.secrets.token: must not start or end with whitespace',
    ],
    [
      {
        secrets: { token: 'long-enough' },
        grants: [{ name: 'a', secrets: ['token', 'other'] }],
      },
      'promotions.grants[0].secrets[1]: secret other not found in promotions.secrets',
    ],
  ])('names the invalid key: %j', (promotions, message) => {
    expect(() => read(promotions)).toThrow(message);
  });

  it('does not reveal the value of an invalid secret', () => {
    expect(() => read({ secrets: { token: 's3cret ' } })).toThrow(
      expect.objectContaining({
        message: expect.not.stringContaining('s3cret'),
      }),
    );
  });

  it('reads secrets and their grants', () => {
    const config = read({
      secrets: { token: 'long-enough', other_1: 'long-enough-too' },
      grants: [{ name: 'a', secrets: ['token'] }],
    });
    expect(config.secrets).toEqual(
      new Map([
        ['token', 'long-enough'],
        ['other_1', 'long-enough-too'],
      ]),
    );
    expect(config.grants).toMatchObject([{ name: 'a', secrets: ['token'] }]);
  });
});

describe('configured policies and freezes', () => {
  const config = read({
    policies: [
      {
        name: 'never-ledger',
        entities: { 'metadata.name': 'ledger' },
        autoPromotion: false,
      },
      { name: 'dev', stages: ['dev', 'dev-*'], autoPromotion: true },
      {
        name: 'careful',
        description: 'Production requires approval.',
        labels: { risk: 'high' },
        autoRollback: true,
        rollbackOn: ['deployment', 'health'],
        rollbackGracePeriod: '5m',
        gates: [
          { name: 'release', approval: { from: ['group:release'], count: 2 } },
        ],
      },
    ],
    freezes: [
      {
        name: 'winter',
        reason: 'Winter break.',
        stages: ['prod'],
        windows: [{ from: '2026-12-24T00:00:00Z', to: '2027-01-02T00:00:00Z' }],
      },
    ],
  });
  const rules = (
    entity: Record<string, unknown>,
    name: string,
    labels: Record<string, string> = {},
  ) => rulesFor({ ...config, entity, stage: { name, labels } });

  it('get defaults and an ID based on their source', () => {
    expect(config.policies[1]).toEqual({
      id: 'config:dev',
      source: 'configuration',
      position: 1,
      name: 'dev',
      stages: ['dev', 'dev-*'],
      labels: {},
      autoPromotion: true,
      gates: [],
    });
    expect(config.freezes).toEqual([
      {
        id: 'config:winter',
        source: 'configuration',
        name: 'winter',
        reason: 'Winter break.',
        stages: ['prod'],
        labels: {},
        windows: [
          {
            from: '2026-12-24T00:00:00.000Z',
            to: '2027-01-02T00:00:00.000Z',
          },
        ],
      },
    ]);
  });

  it('apply to the entities and stages that they select', () => {
    expect(rules(component('podinfo'), 'dev-eu')).toEqual({
      autoPromotion: { enabled: true, policy: 'dev' },
      autoRollback: { enabled: false },
      mandatoryGates: [],
      freezes: [],
    });
    expect(rules(component('ledger'), 'dev').autoPromotion).toEqual({
      enabled: false,
      policy: 'never-ledger',
    });
    expect(rules(component('podinfo'), 'prod', { risk: 'high' })).toMatchObject(
      {
        autoPromotion: { enabled: false },
        autoRollback: {
          enabled: true,
          policy: 'careful',
          gracePeriod: 300_000,
        },
        mandatoryGates: [
          {
            policy: 'careful',
            gate: {
              kind: 'approval',
              name: 'release',
              count: 2,
              from: ['group:default/release'],
            },
          },
        ],
        freezes: [{ name: 'winter' }],
      },
    );
  });
});

it('warns about policies that enable automation by stage name or label', () => {
  const { policies } = readConfig(
    new ConfigReader({
      promotions: {
        policies: [
          { name: 'by-label', labels: { risk: 'low' }, autoPromotion: true },
          { name: 'by-name', stages: ['dev'], autoRollback: true },
          { name: 'everywhere', autoPromotion: true },
          { name: 'off', stages: ['prod'], autoPromotion: false },
          { name: 'safe', environments: ['dev'], autoPromotion: true },
        ],
      },
    }),
  );
  expect(policyWarnings(policies)).toEqual([
    expect.stringMatching(/^Policy by-label .* `environments`\.$/),
    expect.stringMatching(/^Policy by-name /),
  ]);
});
