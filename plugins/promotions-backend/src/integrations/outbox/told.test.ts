import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  RITA,
  startStage,
  TestEngine,
  until,
} from '@promotions/testkit/engine';
import { OutboxRecorder } from './__testUtils__/OutboxRecorder';

const OWNERS = 'component:default/podinfo';

let setup: TestEngine | undefined;
let recorder: OutboxRecorder | undefined;
afterEach(async () => {
  await recorder?.stop();
  await setup?.stop();
  setup = undefined;
});

describeEachDatabase('outbox delivery', databases => {
  async function setUp(stage: Omit<StageDocument, 'name'>) {
    const here = await startStage(databases, {
      stage,
      people: {
        owners: ['group:default/team'],
        members: { 'group:default/team': [RITA.ref, ADA.ref] },
      },
    });
    setup = here;
    const told = new OutboxRecorder(here.access);
    recorder = told;
    return { here, told };
  }

  it('notifies approvers of a request, and the requester of its result', async () => {
    const { here, told } = await setUp({
      gates: [{ name: 'team', approval: { from: ['owner', 'user:uma'] } }],
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const freight = await here.freight('1.0.0');
    const { promotion } = await here.engine.createPromotion(
      here.id,
      { stage: 'dev', freight, request: true, reason: 'It is urgent.' },
      ADA,
    );
    await until(async () => told.of('approval-wanted').length > 0);
    expect(told.of('approval-wanted')).toMatchObject([
      {
        recipients: {
          entityRef: ['group:default/team', 'user:default/uma'],
          excludeEntityRef: expect.arrayContaining([ADA.ref]),
        },
        payload: {
          description: expect.stringContaining('It is urgent.'),
          link: `/promotions/approvals?pipeline=${here.id}&stage=dev&freight=${freight}`,
        },
      },
    ]);
    await here.engine.approve(
      here.id,
      { stage: 'dev', freight, gate: 'team', decision: 'approve' },
      RITA,
    );
    await here.waitForEnd(promotion!);
    await until(async () => told.of('promotion-ended').length > 0);
    expect(told.of('promotion-ended')).toMatchObject([
      {
        recipients: { entityRef: [ADA.ref] },
        payload: {
          title: expect.stringContaining('was promoted to dev.'),
          link: `/promotions/runs/${promotion!.id}`,
        },
      },
    ]);
  });

  it('notifies the requester if a promotion fails or another user aborts it', async () => {
    const { here, told } = await setUp({
      promotion: {
        steps: [
          { uses: 'fail', if: "freight.version == '1.0.0'" },
          { uses: 'wait', with: { duration: '1h' } },
        ],
      },
    });
    await here.waitForEnd(await here.promote('1.0.0'));
    await until(async () => told.of('promotion-ended').length > 0);
    const promotion = await here.promote('2.0.0');
    await here.waitForMessage(promotion, /./);
    await here.engine.abortPromotion(promotion.id, RITA);
    await here.waitForEnd(promotion);
    await until(async () => told.of('promotion-ended').length > 1);
    expect(told.of('promotion-ended')).toMatchObject([
      {
        recipients: { entityRef: [ADA.ref] },
        payload: {
          title: expect.stringMatching(/failed\.$/),
          severity: 'high',
        },
      },
      {
        recipients: { entityRef: [ADA.ref] },
        payload: { title: expect.stringMatching(/was aborted\.$/) },
      },
    ]);
  });

  it('notifies the requester if another user aborts a pending promotion', async () => {
    const { here, told } = await setUp({
      gates: [{ name: 'team', approval: { from: ['user:uma'] } }],
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const freight = await here.freight('1.0.0');
    const { promotion } = await here.engine.createPromotion(
      here.id,
      { stage: 'dev', freight, request: true },
      ADA,
    );
    await here.engine.abortPromotion(promotion!.id, RITA);
    expect(await here.details(promotion!)).toMatchObject({
      phase: 'Aborted',
      message: 'Aborted by rita.',
    });
    expect(await here.timelineEntries('promotion.aborted')).toMatchObject([
      {
        actor: RITA.ref,
        promotionId: promotion!.id,
        message: expect.stringMatching(
          /^The promotion of 1.0.0 to dev ended as Aborted\. Aborted by rita\.$/,
        ),
      },
    ]);
    await until(async () => told.of('promotion-ended').length > 0);
    expect(told.of('promotion-ended')).toMatchObject([
      {
        recipients: { entityRef: [ADA.ref] },
        payload: { title: expect.stringMatching(/was aborted\.$/) },
      },
    ]);
  });

  it('notifies owners and requester of a stage failure, and owners of drift', async () => {
    const { here, told } = await setUp({
      targets: [{ name: 'eu' }],
      promotion: { steps: [{ uses: 'compose-output' }] },
      verification: {
        tasks: [{ uses: 'fail', with: { message: 'It smokes.' } }],
      },
    });
    await here.freight('0.9.0');
    await here.waitForEnd(await here.promote('1.0.0'));
    await here.reportDeployment('eu', '1.0.0', 'Succeeded');
    await until(async () => told.of('stage-failed').length > 0);
    expect(told.of('stage-failed')).toMatchObject([
      {
        recipients: { entityRef: [OWNERS, ADA.ref] },
        payload: { description: expect.stringContaining('It smokes') },
      },
    ]);
    await here.reportDeployment('eu', '0.9.0', 'Succeeded');
    await until(async () => told.of('drift').length > 0);
    expect(told.of('drift')).toMatchObject([
      { recipients: { entityRef: [OWNERS] } },
    ]);
    expect(told.of('promotion-ended')).toEqual([]);
  });

  it('notifies the requester of success only after verification', async () => {
    const { here, told } = await setUp({
      targets: [{ name: 'eu' }],
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const promotion = await here.promote('1.0.0');
    await here.waitForEnd(promotion);
    await until(async () =>
      told.events.some(
        ({ eventPayload }) =>
          Object(eventPayload).kind === 'promotion.succeeded',
      ),
    );
    expect(told.of('promotion-ended')).toEqual([]);
    await here.reportDeployment('eu', '1.0.0', 'Succeeded');
    await until(async () => told.of('promotion-ended').length > 0);
    expect(told.of('promotion-ended')).toMatchObject([
      {
        recipients: { entityRef: [ADA.ref] },
        payload: {
          title: expect.stringContaining('was promoted to dev.'),
          link: `/promotions/runs/${promotion.id}`,
        },
      },
    ]);
  });

  it('publishes every timeline entry in order and signals the frontend', async () => {
    const { here, told } = await setUp({
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    await here.waitForEnd(await here.promote('1.0.0'));
    const entries = async () => {
      const { items } = await here.store.listTimeline(here.id, { limit: 100 });
      return items.reverse();
    };
    await until(async () => told.events.length >= (await entries()).length);
    expect(
      told.events.map(({ topic, eventPayload }) => [
        topic,
        Object(eventPayload).kind,
        Object(eventPayload).id,
      ]),
    ).toEqual(
      (await entries()).map(({ kind, id }) => ['promotions', kind, id]),
    );
    await until(async () => told.signals.length > 0);
    expect(new Set(told.signals)).toEqual(new Set([here.id]));
  });
});
