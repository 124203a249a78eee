import { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import {
  describeAnyDatabase,
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  ADA,
  RITA,
  startStage,
  TestEngine,
  until,
} from '@promotions/testkit/engine';
import { brokenDocument, goodDocument } from '@promotions/testkit/fixtures';
import { OutboxRecorder } from './__testUtils__/OutboxRecorder';

const OWNERS = 'component:default/podinfo';

let setup: TestEngine | undefined;
let recorder: OutboxRecorder | undefined;
afterEach(async () => {
  await recorder?.stop();
  await setup?.stop();
  setup = undefined;
});

async function setUp(
  databases: TestDatabases,
  stage: Omit<StageDocument, 'name'>,
) {
  const fixture = await startStage(databases, {
    stage,
    people: {
      owners: ['group:default/team'],
      members: { 'group:default/team': [RITA.ref, ADA.ref] },
    },
  });
  setup = fixture;
  const sent = new OutboxRecorder(fixture.access);
  recorder = sent;
  return { fixture, told: sent };
}

describeEachDatabase('outbox delivery', databases => {
  it('notifies the owners once each time the document breaks', async () => {
    const { fixture, told: sent } = await setUp(databases, {
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const read = (document: ReturnType<typeof goodDocument>) =>
      fixture.store.savePipelineDocument(document, new Date());
    const delivered = () =>
      until(async () => !(await fixture.knex('outbox').first()));
    for (let breakages = 1; breakages <= 2; breakages++) {
      // Several replicas poll it, and keep polling.
      await Promise.all([read(brokenDocument()), read(brokenDocument())]);
      await read(brokenDocument());
      await delivered();
      // Each earlier alarm was followed by its end.
      expect(sent.of('document-broken')).toHaveLength(2 * breakages - 1);
      await read(goodDocument());
    }
    expect(sent.of('document-broken')[0]).toMatchObject({
      recipients: { entityRef: [OWNERS] },
      payload: {
        title: 'podinfo: The pipeline document is invalid or missing.',
        description:
          'Line 3, spec: Add stages. The last valid document stays in use until this is fixed.',
        link: `/catalog/default/component/podinfo/promotions?pipeline=${fixture.id}`,
      },
    });
  });

  it('does not notify about an outage, but about an error found after it', async () => {
    const { fixture, told: sent } = await setUp(databases, {
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const read = async (document: ReturnType<typeof goodDocument>) => {
      await fixture.store.savePipelineDocument(document, new Date());
      await until(async () => !(await fixture.knex('outbox').first()));
    };
    const outage = brokenDocument();
    outage.status.errors = [
      { path: '', line: 0, column: 0, message: 'HTTP 502', transient: true },
    ];
    await read(outage);
    expect(sent.of('document-broken')).toEqual([]);
    await read(brokenDocument());
    expect(sent.of('document-broken')).toHaveLength(1);
  });

  it('publishes every timeline entry in order and signals the frontend', async () => {
    const { fixture, told: sent } = await setUp(databases, {
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    await fixture.waitForEnd(await fixture.promote('1.0.0'));
    const entries = async () => {
      const { items } = await fixture.store.listTimeline(fixture.id, {
        limit: 100,
      });
      return items.reverse();
    };
    await until(async () => sent.events.length >= (await entries()).length);
    expect(
      sent.events.map(({ topic, eventPayload }) => [
        topic,
        Object(eventPayload).kind,
        Object(eventPayload).id,
      ]),
    ).toEqual(
      (await entries()).map(({ kind, id }) => ['promotions', kind, id]),
    );
    await until(async () => sent.signals.length > 0);
    expect(new Set(sent.signals)).toEqual(new Set([fixture.id]));
  });
});

describeAnyDatabase('outbox delivery', databases => {
  it('notifies approvers of a request, and the requester of its result', async () => {
    const { fixture, told: sent } = await setUp(databases, {
      gates: [{ name: 'team', approval: { from: ['owner', 'user:uma'] } }],
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const freight = await fixture.freight('1.0.0');
    const { promotion } = await fixture.engine.createPromotion(
      fixture.id,
      { stage: 'dev', freight, request: true, reason: 'It is urgent.' },
      ADA,
    );
    await until(async () => sent.of('approval-wanted').length > 0);
    expect(sent.of('approval-wanted')).toMatchObject([
      {
        recipients: {
          entityRef: ['group:default/team', 'user:default/uma'],
          excludeEntityRef: expect.arrayContaining([ADA.ref]),
        },
        payload: {
          description: expect.stringContaining('It is urgent.'),
          link: `/promotions/approvals?pipeline=${fixture.id}&stage=dev&freight=${freight}`,
        },
      },
    ]);
    await fixture.engine.approve(
      fixture.id,
      { stage: 'dev', freight, gate: 'team', decision: 'approve' },
      RITA,
    );
    await fixture.waitForEnd(promotion!);
    await until(async () => sent.of('promotion-ended').length > 0);
    expect(sent.of('promotion-ended')).toMatchObject([
      {
        recipients: { entityRef: [ADA.ref] },
        payload: {
          title: expect.stringContaining('was promoted to dev.'),
          link: `/promotions/runs/${promotion!.id}`,
        },
      },
    ]);
  });

  it('notifies the requester of a success after a step has waited for a person', async () => {
    const { fixture, told: sent } = await setUp(databases, {
      targets: [],
      promotion: { steps: [{ uses: 'wait-for-approval', id: 'review' }] },
    });
    const promotion = await fixture.promote('1.0.0');
    await fixture.waitForMessage(promotion, /./);
    const [freight] = promotion.freight;
    await fixture.engine.approve(
      fixture.id,
      { stage: 'dev', freight, gate: 'step:review', decision: 'approve' },
      RITA,
    );
    await until(async () => sent.of('promotion-ended').length > 0);
    expect(sent.of('promotion-ended')).toMatchObject([
      {
        recipients: { entityRef: [ADA.ref] },
        payload: { title: expect.stringContaining('was promoted to dev.') },
      },
    ]);
  });

  it('notifies the requester if a promotion fails or another user aborts it', async () => {
    const { fixture, told: sent } = await setUp(databases, {
      promotion: {
        steps: [
          { uses: 'fail', if: "freight.version == '1.0.0'" },
          { uses: 'wait', with: { duration: '1h' } },
        ],
      },
    });
    await fixture.waitForEnd(await fixture.promote('1.0.0'));
    await until(async () => sent.of('promotion-ended').length > 0);
    const promotion = await fixture.promote('2.0.0');
    await fixture.waitForMessage(promotion, /./);
    await fixture.engine.abortPromotion(promotion.id, RITA);
    await fixture.waitForEnd(promotion);
    await until(async () => sent.of('promotion-ended').length > 1);
    expect(sent.of('promotion-ended')).toMatchObject([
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
    const { fixture, told: sent } = await setUp(databases, {
      gates: [{ name: 'team', approval: { from: ['user:uma'] } }],
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const freight = await fixture.freight('1.0.0');
    const { promotion } = await fixture.engine.createPromotion(
      fixture.id,
      { stage: 'dev', freight, request: true },
      ADA,
    );
    await fixture.engine.abortPromotion(promotion!.id, RITA);
    expect(await fixture.details(promotion!)).toMatchObject({
      phase: 'Aborted',
      message: 'Withdrawn by rita.',
    });
    expect(await fixture.timelineEntries('promotion.aborted')).toMatchObject([
      {
        actor: RITA.ref,
        promotionId: promotion!.id,
        message: expect.stringMatching(
          /^The promotion of 1.0.0 to dev was aborted\. Withdrawn by rita\.$/,
        ),
      },
    ]);
    await until(async () => sent.of('promotion-ended').length > 0);
    expect(sent.of('promotion-ended')).toMatchObject([
      {
        recipients: { entityRef: [ADA.ref] },
        payload: { title: expect.stringMatching(/was aborted\.$/) },
      },
    ]);
  });

  it('notifies owners and requester of a stage failure, and owners of drift', async () => {
    const { fixture, told: sent } = await setUp(databases, {
      targets: [{ name: 'eu' }],
      promotion: { steps: [{ uses: 'compose-output' }] },
      verification: {
        tasks: [{ uses: 'fail', with: { message: 'It smokes.' } }],
      },
    });
    await fixture.freight('0.9.0');
    await fixture.waitForEnd(await fixture.promote('1.0.0'));
    await fixture.reportDeployment('eu', '1.0.0', 'Succeeded');
    await until(async () => sent.of('stage-failed').length > 0);
    expect(sent.of('stage-failed')).toMatchObject([
      {
        recipients: { entityRef: [OWNERS, ADA.ref] },
        payload: { description: expect.stringContaining('It smokes') },
      },
    ]);
    await fixture.reportDeployment('eu', '0.9.0', 'Succeeded');
    await until(async () => sent.of('drift').length > 0);
    expect(sent.of('drift')).toMatchObject([
      { recipients: { entityRef: [OWNERS] } },
    ]);
    expect(sent.of('promotion-ended')).toEqual([]);
  });

  it('notifies the requester of success only after verification', async () => {
    const { fixture, told: sent } = await setUp(databases, {
      targets: [{ name: 'eu' }],
      promotion: { steps: [{ uses: 'compose-output' }] },
    });
    const promotion = await fixture.promote('1.0.0');
    await fixture.waitForEnd(promotion);
    await until(async () =>
      sent.events.some(
        ({ eventPayload }) =>
          Object(eventPayload).kind === 'promotion.succeeded',
      ),
    );
    expect(sent.of('promotion-ended')).toEqual([]);
    await fixture.reportDeployment('eu', '1.0.0', 'Succeeded');
    await until(async () => sent.of('promotion-ended').length > 0);
    expect(sent.of('promotion-ended')).toMatchObject([
      {
        recipients: { entityRef: [ADA.ref] },
        payload: {
          title: expect.stringContaining('was promoted to dev.'),
          link: `/promotions/runs/${promotion.id}`,
        },
      },
    ]);
  });
});
