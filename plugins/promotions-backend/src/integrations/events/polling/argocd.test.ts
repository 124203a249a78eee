import { autoPromotionPolicy } from '@promotions/testkit/api';
import {
  describeAnyDatabase,
  describeSqlite,
} from '@promotions/testkit/databases';
import { ADA } from '@promotions/testkit/engine';
import { TestResponse } from '@promotions/testkit/net';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  application,
  applications,
  COMMIT,
  createPollingFixture,
  HOUR,
  stopServers,
} from '../__testUtils__/polling';
import { ALERT } from '../__testUtils__/bodies';

afterEach(stopServers);

describeAnyDatabase('a stage after downtime', databases => {
  it('is verified by polling, and an unchanged poll writes nothing', async () => {
    const unclear = application('1.0.0', {
      annotations: { ...ALERT, 'promotions.entityRef': 'a:b:c' },
    } as {});
    let items = [application('1.0.0', { phase: 'Running' })];
    const api = await createPollingFixture(
      await databases.create(),
      'argocd',
      () => applications({ metadata: { name: 'other' } }, unclear, ...items),
    );
    api.state.configured.policies.push(autoPromotionPolicy('all'));
    const { id } = await api.freight('1.0.0');
    await api.settle();
    await api.finish(api.id, 'dev');
    const isVerified = async () => {
      const snapshot = await api.store.readSnapshot(api.id);
      const freight = snapshot?.freight.find(item => item.id === id);
      return Object.hasOwn(freight?.status.verifiedIn ?? {}, 'dev');
    };
    expect(await api.ask()).toBe('Started 1.0.0');
    expect(await isVerified()).toBe(false);

    // The sync finishes while the backend is down.
    api.pass(HOUR);
    items = [application('1.0.0')];
    expect(await api.ask()).toBe('Succeeded 1.0.0');
    expect(await isVerified()).toBe(true);
    expect(await api.target()).toMatchObject({
      sender: 'cluster',
      url: `${api.server.url}/root/applications/argocd/podinfo-dev`,
      drift: false,
    });

    const before = [await api.revision(), api.state.audited.length];
    api.pass(HOUR);
    await api.ask();
    expect([await api.revision(), api.state.audited.length]).toEqual(before);
    expect(await api.knex('deployment_events').select('*')).toHaveLength(2);
    const [{ path: asked, headers }] = api.server.recorded;
    expect(asked).toContain('/root/api/v1/applications?fields=items.');
    expect(headers.authorization).toBe('Bearer the-token');
  });
});

describeSqlite('polling Argo CD', databases => {
  const argoCd = async (
    answer: Parameters<typeof createPollingFixture>[2],
    options?: Parameters<typeof createPollingFixture>[3],
  ) =>
    createPollingFixture(await databases.create(), 'argocd', answer, options);

  it('fetches the full Application to distinguish a dry run from a sync', async () => {
    const { metadata, status } = application('2.0.0');
    const state = {
      ...status.operationState,
      finishedAt: '2026-01-10T12:00:00Z',
    };
    const sync = { status: 'OutOfSync' };
    let dryRun = true;
    const whole = () => ({
      ...state,
      operation: { sync: { dryRun } },
      syncResult: { revision: '2.0.0' },
    });
    const api = await argoCd(({ path }) =>
      applications(
        path.includes('fields=')
          ? { metadata, status: { ...status, sync, operationState: state } }
          : {
              metadata,
              spec: {},
              status: { ...status, sync, operationState: whole() },
            },
      ),
    );
    expect(await api.ask()).toBeUndefined();
    dryRun = false;
    expect(await api.ask()).toBe('Succeeded 2.0.0');
  });

  it('reports the source that matches a version', async () => {
    const { metadata, status } = application('');
    const operation = { sync: { revisions: ['a'.repeat(40), '1.0.0'] } };
    const operationState = { phase: 'Succeeded', operation };
    const api = await argoCd(() =>
      applications({ metadata, status: { ...status, operationState } }),
    );
    await api.freight('1.0.0');
    expect(await api.ask()).toBe('Succeeded 1.0.0');
  });

  it('reports the image that runs instead of the promoted one, once', async () => {
    const { metadata, status } = application('2.0.0');
    const summary = { images: ['acme/app:1.0.0'] };
    const api = await argoCd(() =>
      applications({ metadata, status: { ...status, summary } }),
    );
    api.state.configured.policies.push(autoPromotionPolicy('all'));
    const image = {
      kind: 'image',
      repository: 'acme/app',
      tag: '2.0.0',
    } as const;
    await api.engine.createFreight(api.id, { artifacts: [image] }, ADA);
    await api.settle();
    await api.finish(api.id, 'dev');
    expect(await api.ask()).toBe('Succeeded acme/app:1.0.0');
    api.pass(HOUR);
    await api.ask();
    expect(await api.knex('deployment_events').select('*')).toHaveLength(1);
  });

  it('does not credit a commit while git is too slow to compare its images', async () => {
    const { metadata, status } = application(COMMIT);
    const summary = { images: ['acme/app:1.0.0'] };
    const commit = 'a'.repeat(40);
    const held = () => sleep(1_200, [commit]);
    const api = await argoCd(
      () => applications({ metadata, status: { ...status, summary } }),
      { resolver: { histories: () => [{ held }] } },
    );
    api.state.configured.policies.push(autoPromotionPolicy('all'));
    const artifacts = [
      { kind: 'image' as const, repository: 'acme/app', tag: '2.0.0' },
      {
        kind: 'commit' as const,
        repository: 'https://git.example.com/a',
        commit,
      },
    ];
    await api.engine.createFreight(api.id, { artifacts }, ADA);
    await api.settle();
    await api.finish(api.id, 'dev');
    expect(await api.ask()).toBeUndefined();
    await held();
    expect(await api.ask()).toBe('Succeeded acme/app:1.0.0');
  });

  it('does not override a more recent report', async () => {
    const api = await argoCd(() => applications(application('1.0.0')));
    const report = (revision: string, at: number) =>
      api.receiver.receive(
        api.senders.get('cluster')!,
        Buffer.from(
          JSON.stringify({
            id: revision,
            at: new Date(at).toISOString(),
            entityRef: 'component:default/podinfo',
            stage: 'dev',
            target: 'dev',
            revision,
            phase: 'Succeeded',
          }),
        ),
        'promotions',
      );
    await report('2.0.0', api.state.now.getTime() + 60_000);
    await api.settle();
    expect(await api.ask()).toBe('Succeeded 2.0.0');
    // The timestamp of the sender's report is still in the future.
    api.pass(30_000);
    expect(await api.ask()).toBe('Succeeded 1.0.0');
  });

  it('detects the return of a known version after an unknown one', async () => {
    let revision = '';
    const api = await argoCd(() => applications(application(revision)));
    await api.freight('1.0.0');
    for (revision of ['1.0.0', '6.6.6', '1.0.0']) {
      api.pass(HOUR);
      expect(await api.ask()).toBe(`Succeeded ${revision}`);
    }
  });

  it('ignores unknown stages, deleted Applications and pipelines without a grant', async () => {
    const nowhere = { annotations: { ...ALERT, 'promotions.stage': 'no' } };
    const api = await argoCd(() =>
      applications(
        application('1.0.0', nowhere as {}),
        application('1.0.0', {
          deletionTimestamp: '2026-12-01T12:00:00Z',
        } as {}),
      ),
    );
    expect(await api.ask()).toBeUndefined();
    api.state.granted.clear();
    expect(await api.ask()).toBeUndefined();
    expect(api.state.audited).toEqual([]);
    expect(api.logger.warn).not.toHaveBeenCalled();
  });

  it('does not flap if several Applications map to one target', async () => {
    const api = await argoCd(() =>
      applications(
        application('1.0.0', { name: 'a' } as {}),
        application('2.0.0', { name: 'b' } as {}),
      ),
    );
    const first = await api.ask();
    const before = await api.revision();
    api.pass(HOUR);
    expect(await api.ask()).toBe(first);
    expect(await api.revision()).toBe(before);
  });

  it('uses the configured namespaces and label selector', async () => {
    const api = await argoCd(() => applications(), {
      ask: { namespaces: ['a', 'b'], selector: 'team=shop' },
    });
    await api.ask();
    expect(
      api.server.recorded.map(({ path: asked }) => {
        const { searchParams } = new URL(asked, api.server.url);
        return `${searchParams.get('appNamespace')} ${searchParams.get(
          'selector',
        )}`;
      }),
    ).toEqual(['a team=shop', 'b team=shop']);
  });

  it('logs each failure and the recovery once', async () => {
    let answer: TestResponse | undefined = {
      status: 401,
      body: '{"error":"no session","code":16,"message":"no session information"}',
    };
    const api = await argoCd(() => answer);
    const warnings = () =>
      api.logger.warn.mock.calls.map(([message]) => message as string);
    await api.ask();
    await api.ask();
    expect(warnings()).toEqual([
      expect.stringMatching(
        /^Failed to poll the controller of sender cluster: http:.* returned 401: no session information\. The token is missing, wrong or expired\.$/,
      ),
    ]);
    answer = { body: '<html>Log in</html>' };
    await api.ask();
    expect(warnings()[1]).toContain(
      'Check that `url` is the address of the API.',
    );
    answer = undefined;
    await api.ask({ timeout: 1000 });
    expect(warnings()[2]).toContain('did not respond within 1s.');
    expect(await api.store.readSenderPolls()).toEqual([
      expect.objectContaining({ error: expect.stringContaining('1s.') }),
    ]);
    answer = applications(application('1.0.0'));
    await api.ask();
    await api.ask();
    expect(warnings()).toHaveLength(3);
    expect(api.logger.info.mock.calls).toEqual([
      [
        'Polling the controller of sender cluster succeeded: found 1 deployments.',
      ],
    ]);
  });

  it('compares ten thousand unchanged Applications in batches, and writes nothing', async () => {
    const names = Array.from({ length: 10_000 }, (_, n) => `app-${n}`);
    const body = applications(
      ...names.map(name => application('1.0.0', { name } as {})),
    );
    const mappings = [{ name: '*', target: '$1' }];
    const api = await argoCd(() => body, { sender: { mappings } });
    const at = api.state.now.getTime();
    await api.knex.batchInsert(
      'target_states',
      names.map(target => ({
        pipeline_id: api.id,
        stage: 'dev',
        target,
        revision: '1.0.0',
        phase: 'Succeeded',
        drift: false,
        at,
        received_at: at,
      })),
      100,
    );
    await api.settle();
    const before = await api.revision();
    const statements = jest.fn();
    api.knex.on('query', statements);
    await api.ask();
    api.knex.off('query', statements);
    expect(statements).toHaveBeenCalled();
    expect(statements.mock.calls.length).toBeLessThan(names.length / 10);
    expect(await api.revision()).toBe(before);
    expect(api.logger.warn).not.toHaveBeenCalled();
  });
});
