import {
  CheckGate,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import {
  adviceOf,
  explainStage,
  findingsOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StepResult } from '@promotions/backstage-plugin-promotions-node';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  boardStages,
  createTestEngine,
  RITA,
  singleStagePipeline,
  TestEngine,
  TestEngineOptions,
  until,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { claimCheck } from '../../planner/pass/checks';
import { downTo } from '../../database/__testUtils__/migrations';
import { migrate } from '../../database/migrations/migrate';
import { changePipeline } from '../../engine/changePipeline';
import { OutboxRecorder } from '../../integrations/outbox/__testUtils__/OutboxRecorder';
import { runnerOf } from '../worker/__testUtils__/work';

const MINUTE = 60;
const OWNERS = 'component:default/podinfo';
const DEFAULTS = { progressDeadline: 15 * 60_000, healthGracePeriod: 60_000 };
const ABOUT_PROBLEMS = ['stage-unhealthy', 'stage-stalled'];

type StageFields = Omit<StageDocument, 'name'>;

describeAnyDatabase('a release in progress', databases => {
  let started: TestEngine | undefined;
  afterEach(() => started?.stop());

  /** `dev` has the target `dev`, and has verified 1.0.0. */
  async function setUp(fields: StageFields = {}, more?: TestEngineOptions) {
    const stage = {
      targets: [{ name: 'dev' }],
      healthy: ['Healthy'],
      promotion: { steps: [{ uses: 'deploy' }] },
      ...fields,
    };
    const setup = await createTestEngine(databases, {
      pipeline: singleStagePipeline({ stage }),
      releases: DEFAULTS,
      ...more,
    });
    started = setup;
    const { engine, id, knex } = setup;
    const pass = async (seconds: number) => {
      setup.advanceSeconds(seconds);
      await setup.settle();
    };
    const report = async (version: string, target = 'dev') => {
      await pass(1);
      await setup.reportDeployment(target, version, 'Succeeded');
      await engine.reconcile(id);
    };
    const health = async (status: string, reason?: string) => {
      await pass(1);
      const message = reason ?? (status === 'False' ? 'HTTP 503' : undefined);
      const condition = { status, reason, message };
      await engine.reportCondition(id, 'dev', 'Healthy', condition, ADA);
    };
    const push = async (version: string) => {
      const promotion = await setup.promote(version);
      await setup.finish('dev');
      return promotion;
    };
    const card = async () => {
      const [board] = await boardStages(setup);
      const { freight } = await setup.snapshot();
      const [first] = findingsOf(board);
      const why = explainStage({
        board: { stages: [board], freight },
        stage: board,
      });
      const actions = first.actions.map(({ kind }) => kind);
      return { ...first, advice: adviceOf(first), actions, why };
    };
    const notifications = async () => {
      const sender = new OutboxRecorder(setup.access);
      await until(async () => !(await knex('outbox').first()));
      await sender.stop();
      return sender.notifications
        .filter(({ payload }) => ABOUT_PROBLEMS.includes(`${payload.topic}`))
        .map(({ recipients, payload }) => ({ ...recipients, ...payload }));
    };
    await push('1.0.0');
    for (const { name } of stage.targets) {
      await report('1.0.0', name);
    }
    await health('True');
    for (const task of (await setup.snapshot()).tasks) {
      await setup.finishWork({ kind: 'task', id: task.id });
    }
    const edit = (changes: StageFields) => {
      const pipeline = singleStagePipeline({ stage: { ...stage, ...changes } });
      return setup.store.savePipelineDocument(
        goodDocument({ pipeline, etag: 'edited', source: '# edited' }),
        setup.access.now(),
      );
    };
    return { ...setup, edit, pass, report, health, push, card, notifications };
  }

  describe('that is unhealthy', () => {
    it('is an incident after the grace period, and can still succeed', async () => {
      const { push, report, health, pass, card, notifications, details } =
        await setUp();
      const promotion = await push('2.0.0');
      await report('2.0.0');
      await health('False');
      await pass(59);
      expect(await card()).toMatchObject({ tone: 'waiting' });
      expect(await notifications()).toEqual([]);

      await pass(1);
      expect(await card()).toMatchObject({
        label: 'Unhealthy',
        tone: 'danger',
        summary: 'dev is unhealthy: HTTP 503.',
        actions: ['rollBack', 'investigate'],
      });
      expect((await details(promotion)).outcome).toMatchObject({
        state: 'Deploying',
        problem: 'unhealthy',
      });
      await health('Unknown');
      await pass(60 * MINUTE);
      expect(await card()).toMatchObject({ tone: 'danger' });
      await health('False');
      expect(await notifications()).toMatchObject([
        {
          entityRef: [OWNERS, ADA.ref],
          title: 'podinfo: dev is unhealthy.',
          description:
            'HTTP 503. Last change: release of 2.0.0 by ada at 2026-01-10 12:00 UTC. Roll back dev to 1.0.0.',
          link: expect.stringContaining(promotion.id),
          severity: 'high',
        },
      ]);

      await health('True');
      expect(await card()).toMatchObject({ label: 'Verified' });
      expect((await details(promotion)).outcome?.problem).toBeUndefined();
    });

    it.each<[string, StageFields, TestEngineOptions]>([
      ['the stage', { healthGracePeriod: '5m' }, {}],
      [
        'automatic rollback',
        {},
        {
          policies: [
            aPolicy('safe', { autoRollback: true, rollbackGracePeriod: 3e5 }),
          ],
        },
      ],
    ])('has the grace period of %s', async (_, stage, options) => {
      const { push, report, health, pass, card } = await setUp(stage, options);
      await push('2.0.0');
      await report('2.0.0');
      await health('False');
      await pass(4 * MINUTE);
      expect((await card()).tone).toBe('waiting');
      await pass(MINUTE);
      expect((await card()).tone).toBe('danger');
    });

    it('is an incident in a stage without targets', async () => {
      const { push, health, pass, card } = await setUp({ targets: [] });
      await push('2.0.0');
      await health('False');
      await pass(MINUTE);
      expect(await card()).toMatchObject({ tone: 'danger' });
    });

    it('is an incident if it breaks the stage and never arrives', async () => {
      const { push, health, pass, notifications } = await setUp();
      await push('2.0.0');
      await health('False');
      await pass(MINUTE);
      expect(await notifications()).toHaveLength(1);
    });

    it('is one incident while its steps run and afterward', async () => {
      const { promote, finish, health, pass, card, notifications } =
        await setUp();
      await promote('2.0.0');
      await health('False');
      await pass(MINUTE);
      expect(await card()).toMatchObject({
        tone: 'danger',
        summary: 'dev is unhealthy while 2.0.0 rolls out: HTTP 503.',
        actions: ['abort'],
      });
      await finish('dev');
      await pass(MINUTE);
      // The failure began before the steps had changed anything.
      expect(await card()).toMatchObject({
        actions: ['investigate', 'rollBack'],
      });
      expect(await notifications()).toHaveLength(1);
    });

    it('is not blamed for an outage that it is about to fix', async () => {
      const { push, report, health, pass, notifications } = await setUp();
      await health('False');
      expect(await notifications()).toHaveLength(1);
      await push('2.0.0');
      await pass(10 * MINUTE);
      await report('2.0.0');
      await pass(4 * MINUTE);
      expect(await notifications()).toEqual([]);
      await health('False');
      expect(await notifications()).toHaveLength(1);
    });

    it('is not blamed while its pull request is open', async () => {
      const steps = [{ uses: 'git-wait-for-pr' }];
      const setup = await setUp({ promotion: { steps } });
      const waiting = { status: 'Running', waitingFor: 'person' };
      const wait = () => ({
        ...waiting,
        message: 'Open',
        retryAfterMs: 1e7,
        conditions: [
          { type: 'PullRequestOpen', status: 'True', reason: 'Open' },
        ],
      });
      setup.startWorker({ runners: [runnerOf('git-wait-for-pr', wait)] });
      const promotion = await setup.promote('2.0.0');
      await setup.waitForMessage(promotion, /Open/);
      await setup.health('False');
      await setup.pass(10 * MINUTE);
      expect((await setup.details(promotion)).outcome).toEqual({
        state: 'Promoting',
      });
    });
  });

  describe('that makes no progress', () => {
    const regions = {
      targets: [{ name: 'eu' }, { name: 'us' }],
      requiredTargets: 'all',
    } satisfies StageFields;

    it('is stalled, notifies once, is not rolled back, and can still succeed', async () => {
      const { push, report, health, pass, card, notifications, promotions } =
        await setUp(regions, {
          policies: [aPolicy('safe', { autoRollback: true })],
        });
      await push('2.0.0');
      await pass(15 * MINUTE - 1);
      expect(await card()).toMatchObject({ label: 'Deploying' });
      await pass(1);
      const advice = expect.stringMatching(/^Check that the deployment tool/);
      const sentence =
        'The release of 2.0.0 in dev is stalled: No progress for over 15m. Waiting for eu and us to report the deployment.';
      expect(await card()).toMatchObject({
        label: 'Stalled',
        tone: 'warning',
        summary: sentence,
        advice,
        actions: ['checkTargets', 'rollBack'],
        why: { status: 'InProgress', summary: sentence, action: advice },
      });

      await report('2.0.0', 'eu');
      expect(await card()).toMatchObject({ label: 'Deploying' });
      await pass(15 * MINUTE);
      expect((await card()).summary).toContain('Waiting for us to report');
      expect(await notifications()).toMatchObject([
        {
          entityRef: [OWNERS, ADA.ref],
          title: 'podinfo: The release of 2.0.0 in dev is stalled.',
          description: expect.stringMatching(/eu and us .* Check that/),
        },
      ]);
      expect(await promotions()).toHaveLength(2);

      await report('2.0.0', 'us');
      await health('True');
      expect(await card()).toMatchObject({ label: 'Verified' });
    });

    it('does not count repeated reports as progress', async () => {
      const { push, report, pass, card } = await setUp(regions);
      await push('2.0.0');
      for (let commits = 0; commits < 4; commits++) {
        await report('2.0.0', 'eu');
        await pass(4 * MINUTE);
      }
      expect(await card()).toMatchObject({ label: 'Stalled' });
    });

    it("has its stage's deadline, and notifies again for the next release", async () => {
      const { push, pass, notifications } = await setUp({
        progressDeadline: '1h',
      });
      await push('2.0.0');
      await pass(59 * MINUTE);
      expect(await notifications()).toEqual([]);
      await pass(MINUTE);
      await push('3.0.0');
      await pass(60 * MINUTE);
      expect(await notifications()).toHaveLength(2);
    });

    it.each([
      ['SyncWindowClosed', 'syncWindow'],
      ['RolloutPaused', 'waiting'],
    ])('is not stalled while a condition is %s', async (reason, kind) => {
      const { push, health, pass, card } = await setUp();
      await push('2.0.0');
      await health('Unknown', reason);
      await pass(600 * MINUTE);
      expect(await card()).toMatchObject({
        label: 'Deploying',
        why: { causes: [{ kind: 'inProgress' }, { kind }] },
      });
      await health('Unknown', 'Syncing');
      await pass(14 * MINUTE);
      expect(await card()).toMatchObject({ label: 'Deploying' });
      await pass(MINUTE);
      expect(await card()).toMatchObject({ label: 'Stalled' });
    });

    it('is stalled in one target while another waits for its window', async () => {
      const { push, pass, card, engine, id } = await setUp(regions);
      await push('2.0.0');
      const closed = { status: 'Unknown', reason: 'SyncWindowClosed' };
      const inUs = { ...closed, target: 'us' };
      await engine.reportCondition(id, 'dev', 'Synced', inUs, ADA);
      await pass(15 * MINUTE);
      expect(await card()).toMatchObject({ label: 'Stalled' });
    });

    it('is stalled as a request only once it waits for nobody', async () => {
      const setup = await setUp();
      const { engine, id, pass, card, notifications } = setup;
      const gates = [
        { name: 'release', approval: {} },
        {
          name: 'calendar',
          condition: { stage: 'dev', type: 'Open', equals: 'True' },
        },
      ];
      await setup.edit({ gates });
      await setup.reportCondition('Open', 'True');
      const request = { stage: 'dev', freight: await setup.freight('2.0.0') };
      await engine.createPromotion(id, { ...request, request: true }, ADA);
      await setup.reportCondition('Open', 'False');
      await pass(600 * MINUTE);
      expect((await card()).why.causes[1].action).toMatch(/^An approver can/);
      const approval = { gate: 'release', decision: 'approve' } as const;
      await engine.approve(id, { ...request, ...approval }, RITA);
      await pass(14 * MINUTE);
      expect(await notifications()).toEqual([]);
      await pass(MINUTE);
      expect(await card()).toMatchObject({
        label: 'Stalled',
        why: { action: expect.stringMatching(/^Check that requirement/) },
      });
      expect(await notifications()).toMatchObject([
        { description: expect.stringContaining('calendar') },
      ]);
      await setup.reportCondition('Open', 'True');
      expect(await card()).toMatchObject({ label: 'Promoting' });
    });

    it('is stalled after a minute as a rollback whose check does not answer', async () => {
      const setup = await setUp();
      const { engine, id, push, report, pass, card, notifications } = setup;
      await push('2.0.0');
      await report('2.0.0');
      const gate: CheckGate = {
        kind: 'check',
        name: 'ticket',
        uses: 'http',
        config: { url: 'https://tickets.test' },
        ttl: 600_000,
        timeout: 1000,
        giveUpAfter: 3_600_000,
      };
      setup.access.configured.policies = [
        aPolicy('changes', { gates: [gate] }),
      ];
      const request = {
        stage: 'dev',
        freight: await setup.freight('1.0.0'),
        rollback: true,
      };
      await engine.createPromotion(id, { ...request, request: true }, ADA);
      await changePipeline(setup.access, id, (snapshot, now) => {
        const [freight] = snapshot.promotions.find(
          it => it.phase === 'Pending',
        )!.freight;
        const key = { stage: 'dev', freight, gate: 'changes/ticket' };
        const checks = [claimCheck(key, gate, undefined, now)];
        return { next: { ...snapshot, checks }, result: undefined };
      });
      await pass(MINUTE);

      expect(await card()).toMatchObject({
        label: 'Rollback stalled',
        why: { action: expect.stringMatching(/ask .* to override it/) },
      });
      expect(await notifications()).toMatchObject([
        { description: expect.stringContaining('ticket') },
      ]);
    });

    it('is named as the reason why a fix does not start', async () => {
      const { promote, freight, pass, card } = await setUp();
      await promote('2.0.0');
      await freight('2.0.1');
      await pass(15 * MINUTE);
      expect((await card()).why).toMatchObject({
        summary: expect.stringMatching(/^2.0.1 is ready.* 2.0.0 .* is stalled/),
        action: expect.stringMatching(/^Ask an administrator to check/),
      });
    });

    it('names a task that no worker runs', async () => {
      const { push, report, health, pass, card } = await setUp({
        verification: { tasks: [{ id: 'smoke', uses: 'deploy' }] },
      });
      await push('2.0.0');
      await report('2.0.0');
      await health('True');
      await pass(15 * MINUTE);
      expect((await card()).summary).toContain(
        'Waiting for a worker to run the task smoke.',
      );
    });

    it('is stalled in a step only while the wait is not expected', async () => {
      const setup = await setUp();
      const { promote, pass, card, waitForMessage, notifications } = setup;
      let result: Partial<StepResult> = {};
      const deploy = () =>
        ({ status: 'Running', retryAfterMs: 1_000, ...result }) as StepResult;
      setup.startWorker({ runners: [runnerOf('deploy', deploy)] });
      const promotion = await promote('2.0.0');
      const waitFor = async (message: string, waitingFor?: string) => {
        result = { message, waitingFor } as typeof result;
        setup.advanceSeconds(2);
        await waitForMessage(promotion, new RegExp(message));
      };

      for (const waitingFor of ['person', 'time', 'window']) {
        await waitFor(`Waiting for a ${waitingFor}`, waitingFor);
        await pass(600 * MINUTE);
        expect(await card()).toMatchObject({ label: 'Promoting' });
      }
      expect((await card()).why.causes).toMatchObject([
        { kind: 'inProgress' },
        { kind: 'syncWindow', message: 'Waiting for a window' },
      ]);
      await waitFor('Syncing');
      await pass(14 * MINUTE);
      expect(await notifications()).toEqual([]);
      await pass(2 * MINUTE);
      expect(await card()).toMatchObject({
        summary:
          'The release of 2.0.0 in dev is stalled: No progress for over 15m. Waiting for the step deploy (Syncing).',
        actions: ['checkStep', 'abort'],
      });
      expect(await notifications()).toHaveLength(1);

      await waitFor('Paused', 'person');
      await pass(30);
      expect(await card()).toMatchObject({ label: 'Promoting' });
    });

    it.each([
      ['shows an old stall without notifying', 60, 0],
      ['notifies of a release that stalls later', 5, 1],
    ])('%s after an upgrade', async (_, minutesAgo, count) => {
      const startTime = new Date(Date.now() - minutesAgo * 60_000);
      const { push, pass, card, notifications, knex, store, access } =
        await setUp({}, { startTime: startTime.toISOString() });
      await push('2.0.0');
      await downTo(knex, '20270104000020_release_problems.js');
      await knex('pipelines').update({ wake_at: null });
      await migrate(knex);
      await store.wakeReleasesInProgress(access.now());
      await pass(60 * MINUTE);
      expect(await card()).toMatchObject({ label: 'Stalled' });
      expect(await notifications()).toHaveLength(count);
    });
  });

  it('notifies nobody and leaves no timer if it is uneventful', async () => {
    const { push, report, health, pass, notifications, snapshot } =
      await setUp();
    await push('2.0.0');
    await pass(10 * MINUTE);
    await health('False');
    await pass(30);
    await report('2.0.0');
    await health('True');
    expect((await snapshot()).wakeAt).toBeNull();
    expect(await notifications()).toEqual([]);
  });
});
