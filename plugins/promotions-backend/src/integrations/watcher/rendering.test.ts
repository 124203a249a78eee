import { ConditionWatch } from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import { ADA } from '@promotions/testkit/engine';
import { TestServer } from '@promotions/testkit/net';
import { CheckRequest } from '../../planner/pass/checks';
import {
  httpWatch,
  TOKEN,
  versionedStage,
} from './__testUtils__/versionedStage';
import { runCheck } from '../probes/checks';

let server: TestServer;
beforeAll(async () => {
  server = await TestServer.start(({ path }) => ({
    body: JSON.stringify({ version: '1.0.0', path }),
  }));
});
afterAll(() => server.stop());
beforeEach(() => {
  server.recorded.length = 0;
});

const paths = () => server.recorded.map(({ path }) => path);

describeSqlite('expressions in a watched condition', databases => {
  async function probed(config: ConditionWatch['config'], version = '1.0.0') {
    const here = await versionedStage(databases, server, {
      conditions: [httpWatch(config, { target: 'dev' })],
    });
    await here.enter(version);
    return { ...here, result: await here.probe() };
  }

  it('see the version, stage, target, pipeline and entity', async () => {
    await probed({
      url: `${server.url}/\${{ [freight.version, stage.name, target.name, pipeline.name, entity.kind].join('/') }}`,
    });
    expect(paths()).toEqual(['/1.0.0/dev/dev/podinfo/Component']);
  });

  it('send a granted secret, which is neither stored nor logged', async () => {
    const { result, context, knex } = await probed({
      url: `${server.url}/?t=\${{ secrets.token }}`,
    });
    expect(paths()).toEqual([`/?t=${TOKEN}`]);
    expect(result).toMatchObject({ url: `${server.url}/?t=***` });
    expect(
      JSON.stringify([
        await knex('conditions'),
        await knex('condition_transitions'),
        context.logger.info.mock.calls,
      ]),
    ).not.toContain(TOKEN);
  });

  it('make the condition Unknown if a secret is granted only to another environment', async () => {
    const { result } = await probed({
      url: `${server.url}/\${{ secrets.prod }}`,
    });
    expect(result).toMatchObject({
      status: 'Unknown',
      message: expect.stringMatching(/may not use the secret prod/),
    });
    expect(paths()).toEqual([]);
  });

  it('cannot reach the environment of another stage', async () => {
    const url = `${server.url}/\${{ freight.version }}`;
    const { result } = await probed({ url }, 'prod');
    expect(result).toMatchObject({
      status: 'Unknown',
      message: expect.stringMatching(/belongs to the environment production/),
    });
    expect(paths()).toEqual([]);
  });

  it('put the stage into the environment that its target selects', async () => {
    const here = await versionedStage(databases, server, {
      targets: [{ name: 'dev', labels: { path: 'prod' } }],
      conditions: [
        httpWatch(
          { url: `${server.url}/\${{ target.labels.path }}` },
          { target: 'dev' },
        ),
      ],
    });
    expect(await here.probe()).toMatchObject({ status: 'True' });
  });

  it('are plain text in a health check that a step registered', async () => {
    const here = await versionedStage(databases, server, {});
    const note = '${{ secrets.token }}';
    const watch = httpWatch({ url: server.url, headers: { note } });
    const freight = await here.enter('1.0.0');
    await here.knex('stays').update({ health_checks: JSON.stringify([watch]) });
    expect(await here.probe(watch, 'step')).toMatchObject({ freight });
    expect(server.recorded).toMatchObject([{ headers: { note } }]);
  });
});

describeSqlite('expressions in a check gate', databases => {
  async function checked(config: ConditionWatch['config'], version: string) {
    const { uses, ttl, timeout } = httpWatch(config);
    const check = { uses, config, ttl, timeout, giveUpAfter: ttl };
    const here = await versionedStage(databases, server, {
      gates: [{ kind: 'check', name: 'check', ...check }],
    });
    const asks: CheckRequest[] = [];
    here.access.written = (_id, planned) => asks.push(...planned.checks);
    const freight = await here.freight(version);
    const request = { stage: 'dev', freight, request: true };
    await here.engine.createPromotion(here.id, request, ADA);
    await here.settle();
    await runCheck(here.context, here.id, asks[0]);
    return (await here.snapshot()).checks[0];
  }

  it.each([
    ['1.0.0', 'True'],
    ['2.0.0', 'False'],
  ])('compare with the candidate %s: %s', async (version, status) => {
    const expression = 'response.body.version == freight.version';
    const check = await checked({ url: server.url, expression }, version);
    expect(check.answer).toMatchObject({ status });
  });

  it('send a granted secret, which is masked in the stored answer', async () => {
    const url = `${server.url}/\${{ secrets.token }}`;
    const check = await checked({ url }, '1.0.0');
    expect(paths()).toEqual([`/${TOKEN}`]);
    expect(check.answer).toMatchObject({
      response: { body: { path: '/***' } },
    });
  });

  it('do not send a secret to the environment of another stage', async () => {
    const url = `${server.url}/\${{ freight.version }}/\${{ secrets.token }}`;
    const check = await checked({ url }, 'prod');
    expect(check.error).toMatch(/belongs to the environment production/);
    expect(check.error).not.toContain(TOKEN);
    expect(paths()).toEqual([]);
  });
});
