import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  RITA,
  startStage,
  TestEngine,
  UMA,
  until,
} from '@promotions/testkit/engine';
import { OutboxRecorder } from '../../../integrations/outbox/__testUtils__/OutboxRecorder';
import { readSnapshot } from '../../../engine/changePipeline';
import { recordStepMessage } from '../../../engine/commands/stepEffects';
import { proposeApprovals } from '../../../fleet/bulk/proposals';
import { notifyRunner } from './notify';

let setup: TestEngine | undefined;
let recorder: OutboxRecorder | undefined;
afterEach(async () => {
  await recorder?.stop();
  await setup?.stop();
  setup = undefined;
});

describeAnyDatabase('notify and publish-event', databases => {
  async function setUp(
    steps: Array<{ uses: string; with: Record<string, unknown> }>,
    gates: StageDocument['gates'] = [],
  ) {
    const testEngine = await startStage(databases, {
      stage: {
        gates,
        promotion: {
          steps: steps.map((step, index) => ({ id: `s${index}`, ...step })),
        },
      },
      people: {
        owners: ['group:default/team'],
        members: { 'group:default/team': [RITA.ref] },
      },
      topics: ['deployments.podinfo'],
    });
    setup = testEngine;
    const outbox = new OutboxRecorder(testEngine.access);
    recorder = outbox;
    return {
      here: testEngine,
      messages: () => outbox.of('pipeline-message'),
      events: () => outbox.events.filter(({ topic }) => topic !== 'promotions'),
      published: outbox.events,
    };
  }

  it('notifies once per step, even if the step is rerun', async () => {
    const { here: testEngine, messages } = await setUp([
      {
        uses: 'notify',
        with: {
          message: '${{ freight.alias }} is on its way',
          to: ['owners', 'requester', 'Group:Release'],
          severity: 'high',
        },
      },
    ]);
    const promotion = await testEngine.promote('1.0.0');
    const { freightDetails } = await testEngine.waitForEnd(promotion);
    await until(async () => messages().length > 0);
    const [message] = messages();
    expect(message).toMatchObject({
      recipients: {
        type: 'entity',
        entityRef: [
          'component:default/podinfo',
          ADA.ref,
          'group:default/release',
        ],
      },
      payload: {
        description: `${freightDetails[0].alias} is on its way`,
        severity: 'high',
        link: `/promotions/runs/${promotion.id}`,
        scope: expect.stringContaining(`${promotion.id}/s0`),
      },
    });
    // Simulates a rerun after the worker crashed right after the write.
    await recordStepMessage(
      testEngine.access,
      {
        pipelineId: testEngine.id,
        stage: 'dev',
        freight: promotion.freight[0],
        promotionId: promotion.id,
        key: `${promotion.id}/s0`,
        startedAt: promotion.createdAt,
      },
      {
        kind: 'step.notified',
        message: 'Again.',
        data: { to: 'user:default/ada', severity: 'low' },
      },
    );
    expect(await testEngine.timelineEntries('step.notified')).toHaveLength(1);
  });

  it.each([
    [
      undefined,
      '2.0.0 will be deployed to dev.',
      'dev will be rolled back to 1.0.0.',
    ],
    ["${{ promotion.rollback ? 'Undo' : 'Ship' }} it", 'Ship it', 'Undo it'],
  ])('names a rollback with the message %s', async (message, forward, back) => {
    setup = await startStage(databases, {
      stage: { promotion: { strategy: 'notification', message } },
    });
    for (const version of ['1.0.0', '2.0.0', '1.0.0']) {
      await setup.waitForEnd(await setup.promote(version));
    }
    const entries = await setup.timelineEntries('step.notified');
    expect(entries.map(entry => entry.message)).toEqual(
      expect.arrayContaining([forward, back]),
    );
  });

  it('notifies each approver of the stage once', async () => {
    const { here: testEngine, messages } = await setUp(
      [
        {
          uses: 'notify',
          with: { message: 'Look.', to: ['approvers', 'owners'] },
        },
      ],
      [
        { name: 'team', approval: { from: ['owner', 'group:release'] } },
        { name: 'uma', approval: { from: [UMA.ref] } },
        { expression: 'true' },
      ],
    );
    const freight = await testEngine.freight('1.0.0');
    const { promotion } = await testEngine.engine.createPromotion(
      testEngine.id,
      { stage: 'dev', freight, request: true },
      ADA,
    );
    for (const [gate, approver] of [
      ['team', RITA],
      ['uma', UMA],
    ] as const) {
      const decision = 'approve';
      await testEngine.engine.approve(
        testEngine.id,
        { stage: 'dev', freight, gate, decision },
        approver,
      );
    }
    expect(await testEngine.waitForEnd(promotion!)).toMatchObject({
      phase: 'Succeeded',
    });
    await until(async () => messages().length > 0);
    expect(messages().map(({ recipients }) => recipients)).toEqual([
      {
        type: 'entity',
        entityRef: [
          'component:default/podinfo',
          'group:default/release',
          UMA.ref,
        ],
      },
    ]);
  });

  it('names every member of a set in approvals, steps and tasks', async () => {
    const origins = ['app', 'chart'];
    const notify = { uses: 'notify', with: { message: 'Look.' } };
    const testEngine = await startStage(databases, {
      origins,
      stage: {
        promotion: { steps: [{ uses: 'wait-for-approval' }, notify] },
        verification: { tasks: [notify] },
      },
    });
    setup = testEngine;
    const outbox = new OutboxRecorder(testEngine.access);
    recorder = outbox;
    for (const origin of origins) {
      await testEngine.engine.createFreight(
        testEngine.id,
        {
          origin,
          alias: origin,
          artifacts: [{ kind: 'generic', name: origin, version: '1.0.0' }],
        },
        ADA,
      );
    }
    const about = { stage: 'dev', freight: 'app' };
    await testEngine.engine.createPromotion(
      testEngine.id,
      { ...about, with: ['chart'] },
      ADA,
    );
    await until(async () => outbox.of('approval-wanted').length > 0);
    expect(outbox.of('approval-wanted')[0].payload.title).toContain(
      'app 1.0.0 and chart 1.0.0 needs approval for dev.',
    );
    const [item] = await testEngine.engine.inboxOf(
      testEngine.id,
      ['dev'],
      RITA,
    );
    expect(item.with).toMatchObject([{ freight: { origin: 'chart' } }]);
    const snapshot = await readSnapshot(testEngine.access, testEngine.id);
    const [stage] = snapshot.pipeline.stages;
    expect(
      proposeApprovals(
        { snapshot, stage, now: testEngine.access.now(), actor: RITA.ref },
        [item],
      ),
    ).toMatchObject([
      {
        with: [item.with?.[0].freight.id],
        message: 'Your decision applies to app 1.0.0 and chart 1.0.0.',
      },
    ]);
    const approveWith = (seen: string[]) =>
      testEngine.engine.approve(
        testEngine.id,
        { ...about, with: seen, gate: item.gates[0], decision: 'approve' },
        RITA,
      );
    // Simulates approving from the card of an earlier promotion of the same
    // app.
    for (const seen of [[], ['older-chart'], ['chart', 'more']]) {
      await expect(approveWith(seen)).rejects.toThrow(
        'now requests approval for app 1.0.0 and chart 1.0.0',
      );
    }
    await approveWith(['chart']);
    await until(async () => outbox.of('pipeline-message').length > 1);
    for (const { payload } of outbox.of('pipeline-message')) {
      expect(payload.title).toContain('app 1.0.0 and chart 1.0.0 in dev.');
    }
  });

  it('publishes to a granted topic, with identifying metadata', async () => {
    const {
      here: testEngine,
      events,
      published,
    } = await setUp([
      {
        uses: 'publish-event',
        with: {
          topic: 'deployments.podinfo',
          payload: { version: '${{ freight.version }}', long: 'x'.repeat(999) },
        },
      },
    ]);
    const promotion = await testEngine.promote('1.0.0');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Succeeded',
    });
    await until(async () => events().length > 0);
    const [entry] = await testEngine.timelineEntries('step.published');
    expect(events()).toEqual([
      {
        topic: 'deployments.podinfo',
        eventPayload: { version: '1.0.0', long: 'x'.repeat(999) },
        metadata: {
          id: entry.id,
          'promotions-pipeline': testEngine.id,
          'promotions-entity': 'component:default/podinfo',
        },
      },
    ]);
    // The payload does not appear on the `promotions` topic.
    const own = published.filter(({ topic }) => topic === 'promotions');
    expect(JSON.stringify(own)).not.toContain('xxx');
  });

  it('adds the ID to the payload under idKey, but replaces no value', async () => {
    const publish = (payload: object) => ({
      uses: 'publish-event',
      with: { topic: 'deployments.podinfo', idKey: 'eventId', payload },
    });
    const { here: testEngine, events } = await setUp([
      publish({ id: 'mine' }),
      publish({ eventId: 'mine' }),
    ]);
    const promotion = await testEngine.promote('1.0.0');
    const { steps } = await testEngine.waitForEnd(promotion);
    expect(steps[1].message).toMatch(/already has the key eventId/);
    await until(async () => events().length > 0);
    const [{ id }] = await testEngine.timelineEntries('step.published');
    expect(events()).toMatchObject([
      { eventPayload: { id: 'mine', eventId: id }, metadata: { id } },
    ]);
  });

  it('does not publish to a topic that is not granted', async () => {
    const { here: testEngine } = await setUp([
      {
        uses: 'publish-event',
        with: { topic: 'catalog.${{ stage.name }}' },
      },
    ]);
    const promotion = await testEngine.promote('1.0.0');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Errored',
      steps: [{ message: 'catalog.dev is not granted.', attempts: 1 }],
    });
    expect(await testEngine.timelineEntries('step.published')).toEqual([]);
  });
});

describe('notify', () => {
  const { schema } = notifyRunner({ access: {} as never });

  it.each<[object, RegExp]>([
    [{}, /message/],
    [{ message: 'Hello', to: 'everybody' }, /Invalid recipient/],
    [{ message: 'Hello', to: ['component:x'] }, /Invalid recipient/],
    [{ message: 'Hello', to: [] }, /to/],
  ])('rejects %j', (config, problem) => {
    const { error } = schema.config.safeParse(config);
    expect(JSON.stringify(error?.issues)).toMatch(problem);
  });
});
