import { component, createTestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { stageAfter } from '@promotions/testkit/engine';
import { pipeline } from '@promotions/testkit/fixtures';
import { configuredEnvironments } from '../../config/rules';

const NOTHING = 'Matches no stage that you can see.';
const url = 'https://git.example.com/shop/deploy';

describeAnyDatabase('warnings', databases => {
  async function start() {
    const entity = component('podinfo', 'group:default/team-a');
    const prod = {
      ...stageAfter('prod', ['staging']),
      environment: 'production',
    };
    const api = await createTestApi(await databases.create(), {
      entities: [{ ...entity, spec: { ...entity.spec, owner: 'team-a' } }],
      pipeline: pipeline({ stages: [stageAfter('staging', []), prod] }),
    });
    api.state.configured.environments = configuredEnvironments([
      {
        name: 'production',
        owns: { repositories: [{ url, paths: ['prod'] }] },
      },
    ]);
    return api;
  }

  it.each<[object, string[] | undefined]>([
    [{ stages: ['PROD'] }, undefined],
    [{ stages: ['prod, staging'] }, undefined],
    [{ entities: { 'spec.owner': 'group:default/team-a' } }, undefined],
    [{ entities: { 'spec.owner': { $in: ['Group:team-a'] } } }, undefined],
    [{ entities: { 'spec.owner': 'user:default/team-a' } }, [NOTHING]],
    [
      { selection: { environments: ['prodution'] } },
      [
        'Unknown environment or stage `prodution`. Did you mean `production`?',
        NOTHING,
      ],
    ],
    [
      { stages: ['prod', 'stagin'] },
      ['Unknown stage `stagin`. Did you mean `staging`?'],
    ],
    [
      { stages: ['production'] },
      [
        'Unknown stage `production`. To select the environment, use `environments`.',
        NOTHING,
      ],
    ],
    [
      {
        windows: [{ schedule: '0 16 * * 5', duration: '8h', timeZone: 'BST' }],
      },
      [
        'Time zone `BST` is ambiguous and is read as `Asia/Dhaka`. Did you mean `Europe/London`?',
      ],
    ],
    [
      { windows: [{ schedule: '0 8 1-7 * 1', duration: '8h' }] },
      [
        'Schedule `0 8 1-7 * 1` starts on every day that matches either the day of the month (`1-7`) or the day of the week (`1`). For the first Monday of the month, use `0 8 * * 1#1`.',
      ],
    ],
  ])('for the freeze %j', async (fields, warnings) => {
    const { call } = await start();
    const { body } = await call('post', '/freezes')
      .send({
        name: 'incident',
        reason: 'Outage.',
        windows: [{ from: '2000-01-01T00:00:00Z' }],
        ...fields,
      })
      .expect(201);
    expect(body.warnings).toEqual(warnings);
    expect((await call('get', '/freezes')).body.items).toEqual([body]);
  });

  it.each([
    [
      '/freezes',
      {
        reason: 'Outage.',
        windows: [{ from: '2000-01-01T00:00:00Z' }],
        environments: ['prodution'],
      },
    ],
    [
      '/policies',
      { gates: [{ name: 'gate', verifiedIn: { environment: 'prodution' } }] },
    ],
  ])('are errors for an unknown environment in %s', async (path, fields) => {
    const { call } = await start();
    const { body } = await call('post', path)
      .send({ name: 'rule', ...fields })
      .expect(400);

    expect(body.error.message).toContain(
      'Unknown environment `prodution`. Did you mean `production`?',
    );
    expect((await call('get', path)).body.items).toEqual([]);
  });

  it.each([
    ['prod/eu', [expect.stringMatching(/^Overlaps with `production`/)]],
    ['test', undefined],
  ])('for an environment that owns %s', async (path, warnings) => {
    const { call } = await start();
    const { body } = await call('post', '/environments')
      .send({ name: 'mine', owns: { repositories: [{ url, paths: [path] }] } })
      .expect(201);
    expect(body.warnings).toEqual(warnings);
  });

  it('for an environment that shares only part of a resource', async () => {
    const { call, state } = await start();
    const repository = (more: object) => ({ repositories: [{ url, ...more }] });
    const cases: Array<[configured: object, created: object, warns: boolean]> =
      [
        [
          repository({ paths: ['prod'] }),
          repository({ branches: ['main'] }),
          true,
        ],
        [
          repository({ branches: ['env/eu'] }),
          repository({ branches: ['env/*'] }),
          true,
        ],
        [
          repository({ branches: ['*-prod'] }),
          repository({ branches: ['env/*'] }),
          true,
        ],
        [
          repository({ branches: ['prod/*'] }),
          repository({ branches: ['dev/*'] }),
          false,
        ],
        [
          repository({ paths: ['apps/prod'] }),
          repository({ paths: ['apps'] }),
          true,
        ],
        [
          repository({ paths: ['*/prod'] }),
          repository({ paths: ['*/dev'] }),
          false,
        ],
        [
          repository({}),
          repository({ url: 'https://git.example.com/*' }),
          true,
        ],
        [{ targets: ['prod-eu'] }, { targets: ['prod-*'] }, true],
      ];
    for (const [index, [configured, owns, warns]] of cases.entries()) {
      state.configured.environments = configuredEnvironments([
        { name: 'production', owns: configured },
      ]);
      const { body } = await call('post', '/environments')
        .send({ name: `mine-${index}`, owns })
        .expect(201);
      expect([owns, 'warnings' in body]).toEqual([owns, warns]);
    }
  });
});
