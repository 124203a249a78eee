import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  boardStages,
  CLUSTER,
  createTestEngine,
  createTestResolver,
  singleStagePipeline,
} from '@promotions/testkit/engine';
import { withDesiredState } from '../../planner/pass/state/desiredStates';
import { releaseActions } from '../../engine/__testUtils__/releaseActions';
import { changePipeline } from '../../engine/changePipeline';
import {
  ALERT,
  aSender,
  helmRelease,
  kustomization,
} from './__testUtils__/bodies';
import { readFormat } from './formats';

const PASSED = 'Health check passed in 40ms';
const CHANGED = 'Deployment/apps/web configured';
const SLOW = 'Reconciliation finished in 10.1s, next run in 10m0s';
const QUICK = 'Reconciliation finished in 84.2ms, next run in 10m0s';
const unready = (name: string) =>
  `health check failed after 45.01s: timeout waiting for: [Deployment/apps/${name} status: 'InProgress']`;

/** Images that are tagged with their commit, which a Kustomization's events then name. */
const [OLD, NEW] = ['a', 'b'].map(digit => digit.repeat(40));

describeSqlite('a release that Flux reports with events', databases => {
  /** Releases the first version, if any, and ends the steps of the second. */
  async function setUp(
    first: string | undefined,
    second: string,
    autoRollback = true,
  ) {
    const setup = await createTestEngine(databases, {
      pipeline: singleStagePipeline({
        stage: {
          targets: [{ name: 'dev' }],
          promotion: { steps: [{ uses: 'compose-output', with: {} }] },
        },
      }),
      policies: [
        aPolicy('safe', { autoRollback, rollbackGracePeriod: 60_000 }),
      ],
      releases: { progressDeadline: 900_000, healthGracePeriod: 60_000 },
    });
    const freight = async (tag: string) => {
      const artifacts = [
        { kind: 'image' as const, repository: 'example.com/app', tag },
      ];
      return (await setup.engine.createFreight(setup.id, { artifacts }, ADA))
        .freight.id;
    };
    const actions = releaseActions({ ...setup, freight });
    if (first) {
      await actions.release(first, 'dev');
    }
    await actions.request(second, 'dev');
    await setup.finish('dev');
    const send =
      (body: (options: Record<string, unknown>) => object, defaults: object) =>
      async (reason: string, message: string, more = {}, delaySeconds = 0) => {
        setup.advanceSeconds(1);
        const severity = reason.endsWith('Failed') ? 'error' : 'info';
        const timestamp = new Date(
          setup.clock.now.getTime() - delaySeconds * 1000,
        ).toISOString();
        const metadata = { ...ALERT, ...defaults, ...more };
        const read = readFormat(
          'flux',
          body({ reason, message, severity, timestamp, metadata }),
          aSender(),
        );
        if ('event' in read) {
          await createTestResolver(setup.access).accept(
            { ...read.event, pipeline: setup.id },
            CLUSTER,
          );
        }
        await setup.settle();
      };
    const findings = async () => (await boardStages(setup))[0].findings!;
    return {
      ...actions,
      setup,
      findings,
      kinds: async () => (await findings()).map(it => it.kind),
      kustomize: send(kustomization, { revision: `main@sha1:${second}` }),
      helm: send(helmRelease, { revision: '0.1.0' }),
    };
  }

  it('is rolled back if its workload stays unready for the grace period', async () => {
    const { kustomize, kinds, wait } = await setUp(OLD, NEW);
    await kustomize('HealthCheckFailed', unready('podinfo'), {
      'promotions.sharedWith': '*',
    });
    expect(await kinds()).not.toContain('deployFailed');
    await wait(61);
    expect(await kinds()).toContain('rollingBack');
  });

  it("outlasts another component's failure", async () => {
    const { kustomize, kinds, wait, findings } = await setUp(OLD, NEW);
    await kustomize('HealthCheckFailed', unready('billing'), {
      'promotions.sharedWith': '*',
    });
    await wait(120);
    expect(await kinds()).not.toContain('rollingBack');
    expect((await findings())[0]).toMatchObject({
      needs: 'owners',
      summary: expect.stringContaining(
        'Deployment billing is deployed, but not ready',
      ),
    });
    await kustomize('ReconciliationSucceeded', QUICK);
    expect(await kinds()).toEqual(['verified']);
  });

  it('waits for the repair of a manifest, unless the error names the version', async () => {
    const { kustomize, kinds, findings, wait } = await setUp(OLD, NEW);
    await kustomize('BuildFailed', 'ingress.yaml: no such file');
    await wait(120);
    const [{ kind, cause, actions }] = await findings();
    expect([kind, cause.message, actions[0].kind]).toEqual([
      'stalled',
      'ingress.yaml: no such file',
      'fixBlocker',
    ]);
    await kustomize(
      'ReconciliationFailed',
      `example.com/app:${NEW} is not signed`,
    );
    expect((await kinds())[0]).toBe('deployFailed');
  });

  /** Sends the events of a run. Each has its message, and the seconds by which it is delayed. */
  async function sendRun(
    { kustomize }: Awaited<ReturnType<typeof setUp>>,
    events: Array<[string, number?]>,
  ) {
    for (const [message, delay] of events) {
      const isEnd = [SLOW, QUICK].includes(message);
      const reason = isEnd ? 'ReconciliationSucceeded' : 'Progressing';
      await kustomize(reason, message, {}, delay);
    }
  }

  describe.each([
    ['a later release', OLD],
    ['the first release', undefined],
  ])('as %s', (_release, first) => {
    it.each<[string, boolean, Array<[string, number?]>]>([
      ['a slow run without a check', false, [[CHANGED], [SLOW]]],
      ['a run whose start arrives late', false, [[SLOW], [CHANGED, 11]]],
      ['a late start in the same second', false, [[QUICK], [CHANGED, 1]]],
      ['a quick run with a check', true, [[CHANGED], [PASSED], [QUICK]]],
      ['a check that arrives late', true, [[CHANGED], [QUICK], [PASSED, 1.5]]],
      ['a check that is added later', true, [[CHANGED], [SLOW], [PASSED]]],
      ['a late check and start', true, [[SLOW], [PASSED, 2], [CHANGED, 12]]],
      ['a late start and check', true, [[SLOW], [CHANGED, 11], [PASSED, 3]]],
      ['a start after its check', true, [[PASSED], [SLOW], [CHANGED, 12]]],
    ])('after %s has checked workloads: %s', async (_, isChecked, events) => {
      const release = await setUp(first, NEW);
      const expected = isChecked ? ['verified'] : ['running'];
      await sendRun(release, events);
      expect(await release.kinds()).toEqual(expected);

      // Flux reports no check at an interval, or when it corrects drift.
      await sendRun(release, [[QUICK], [CHANGED], [SLOW]]);
      expect(await release.kinds()).toEqual(expected);
    });
  });

  it('has no evidence for a first release whose start has not arrived', async () => {
    const release = await setUp(undefined, NEW);
    await sendRun(release, [[SLOW]]);
    const { freight } = (await release.setup.store.readSnapshot(
      release.setup.id,
    ))!;
    expect(freight[0].status.verifiedIn.dev.evidenceGap).toBe('unwatched');
  });

  it('waits for a change if the version is a variable', async () => {
    const { setup, kustomize, kinds, freight } = await setUp(OLD, NEW);
    const state = {
      stage: 'dev',
      repository: 'https://git.example.com/deploy.git',
      branch: 'main',
      fields: [
        {
          path: 'app.yaml',
          key: ['spec', 'postBuild', 'substitute', 'tag'],
          value: NEW,
        },
      ],
      freight: [await freight(NEW)],
    };
    await changePipeline(setup.access, setup.id, (snapshot, now) => ({
      next: withDesiredState(snapshot, snapshot.pipeline.stages[0], state, {
        now,
      }),
      result: undefined,
    }));
    await kustomize('ReconciliationSucceeded', QUICK);
    await kustomize('ReconciliationSucceeded', SLOW);
    expect(await kinds()).toEqual(['deploying']);
    await kustomize('Progressing', 'Deployment/apps/web configured');
    await kustomize('ReconciliationSucceeded', SLOW);
    expect(await kinds()).toEqual(['running']);
    await kustomize('Progressing', PASSED);
    expect(await kinds()).toEqual(['verified']);
  });

  it('says what to set if they name only the chart', async () => {
    const { helm, kinds, findings } = await setUp('1.0.0', '1.1.0');
    await helm('UpgradeSucceeded', 'Helm upgrade succeeded');
    expect(await kinds()).toEqual(['stalled', 'deploying']);
    expect((await findings())[0].summary).toContain(
      'event.toolkit.fluxcd.io/promotions.version',
    );
    await helm('UpgradeSucceeded', 'Helm upgrade succeeded', {
      'promotions.version': '1.1.0',
    });
    expect(await kinds()).toEqual(['verified']);
  });

  it.each([
    [
      'an annotation',
      { 'promotions.version': '1.1.0' },
      { 'promotions.version': '1.1.0' },
    ],
    ['the chart', { revision: '1.1.0' }, { revision: '1.0.0' }],
  ])(
    'has one failure if Helm rolls back, with the version in %s',
    async (_, failed, restored) => {
      const { setup, helm, findings, request } = await setUp(
        '1.0.0',
        '1.1.0',
        false,
      );
      await helm(
        'UpgradeFailed',
        `${unready('web')}\n\nLast Helm logs:\n\nwaiting`,
        failed,
      );
      await helm('RollbackSucceeded', 'Helm rollback succeeded', restored);
      const [{ summary, actions }, ...others] = await findings();
      expect([actions[0].kind, ...others]).toEqual(['rollBack']);
      expect(summary).toMatch(
        /^1.1.0 failed to deploy .* web .* Helm restored 1.0.0.$/,
      );
      expect(summary).not.toContain('logs');

      await request('1.0.0', 'dev', { rollback: true });
      await setup.finish('dev');
      expect((await findings())[0].summary).toBe('1.0.0 is verified in dev.');
    },
  );
});
