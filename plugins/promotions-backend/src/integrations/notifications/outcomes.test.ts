import { mockServices } from '@backstage/backend-test-utils';
import { Canary } from '@promotions/backstage-plugin-promotions-common/internal';
import { Gate } from '@promotions/backstage-plugin-promotions-common';
import {
  describeAnyDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  ADA,
  approvalGate,
  createTestEngine,
  linearPipeline,
  RITA,
  stageAfter,
  UMA,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { TestServer } from '@promotions/testkit/net';
import { withConditions } from '../../planner/pass/state/conditions';
import { changePipeline } from '../../engine/changePipeline';
import { OutboxRecorder } from '../outbox/__testUtils__/OutboxRecorder';
import { ChatChannelConfig } from './ChatChannel';

const PROMOTION = 'podinfo: The promotion of 1.0.0 to dev';
const NAMES = { [ADA.ref]: 'Ada Author', [RITA.ref]: 'Rita Release' };
const RELEASE = approvalGate('release', { from: [RITA.ref, UMA.ref] });

async function setUp(
  databases: TestDatabases,
  gates: Gate[],
  chat?: ChatChannelConfig[],
  automatic?: string[],
) {
  const stages = [stageAfter('dev', [], gates, { healthy: ['Healthy'] })];
  const pipeline = { ...linearPipeline(), stages };
  const setup = await createTestEngine(databases, { pipeline, automatic });
  const { engine, id } = setup;
  const sent = async () => {
    setup.advanceSeconds(1);
    await setup.settle();
    return OutboxRecorder.drain(setup, chat, {
      auth: mockServices.auth(),
      catalog: {
        getEntitiesByRefs: async ({ entityRefs }) => ({
          items: entityRefs.map(ref => ({
            apiVersion: 'backstage.io/v1alpha1',
            kind: 'User',
            metadata: { name: ref },
            spec: { profile: { displayName: NAMES[ref] } },
          })),
        }),
      },
    });
  };
  const request = async (freight: string) => {
    const body = { stage: 'dev', freight, request: true };
    return (await engine.createPromotion(id, body, ADA)).promotion!;
  };
  const freight = await setup.freight('1.0.0');
  const promotion = await request(freight);
  const decide = (decision: 'approve' | 'reject', by = RITA, to = freight) =>
    engine.approve(
      id,
      { stage: 'dev', freight: to, gate: 'release', decision, comment: 'Hm.' },
      by,
    );
  const outcomes = async () =>
    (await sent()).filter(it => it.topic === 'approval-wanted');
  const reportPullRequest = (status: 'True' | 'False', reason: string) =>
    changePipeline(setup.access, id, (snapshot, now) => ({
      next: withConditions(snapshot, [
        {
          stage: 'dev',
          type: 'PullRequestOpen',
          source: 'promotion:git-wait-for-pr',
          status,
          reason,
          message: `The pull request is ${reason}.`,
          observedAt: now.toISOString(),
          lastTransitionAt: now.toISOString(),
        },
      ]),
      result: undefined,
    }));
  const reportCanaries = (canaries: Canary[]) =>
    changePipeline(setup.access, id, (snapshot, now) => ({
      next: withConditions(snapshot, [
        {
          stage: 'dev',
          type: 'Healthy',
          source: 'step:argocd-sync',
          status: canaries.length > 0 ? 'Unknown' : 'True',
          diagnosis: { canaries },
          observedAt: now.toISOString(),
          lastTransitionAt: now.toISOString(),
        },
      ]),
      result: undefined,
    }));
  const declareGates = async (next: Gate[]) => {
    const document = goodDocument({
      pipeline: { ...pipeline, stages: [{ ...stages[0], gates: next }] },
    });
    await setup.store.savePipelineDocument(document, setup.clock.now);
    await engine.reconcile(id);
  };
  return {
    ...setup,
    reportCanaries,
    declareGates,
    promotion,
    request,
    decide,
    sent,
    outcomes,
    reportPullRequest,
  };
}

describeAnyDatabase('the outcome of a request', databases => {
  it('replaces the request for the same recipients, after the last approval', async () => {
    const gate = approvalGate('release', {
      from: [RITA.ref, UMA.ref],
      count: 2,
    });
    const { decide, outcomes, knex } = await setUp(databases, [gate]);
    const [asked] = await outcomes();
    expect(asked.description).toMatch(
      /^Requested by Ada Author.* from Rita Release or uma\./,
    );
    await decide('approve');
    expect(await outcomes()).toEqual([]);
    await decide('approve', UMA);
    expect(await outcomes()).toEqual([
      {
        ...asked,
        title: `${PROMOTION} was approved by Rita Release and uma.`,
        description: expect.stringMatching(
          /Hm\. The request was: 1\.0\.0 needs approval for dev\.$/,
        ),
        severity: 'low',
      },
    ]);
    expect(await knex('alarms')).toEqual([]);
  });

  it('is a rejection, even if another requirement still waits', async () => {
    const other = approvalGate('other', { from: [UMA.ref] });
    const { decide, outcomes } = await setUp(databases, [RELEASE, other]);
    await outcomes();
    await decide('reject');
    expect(await outcomes()).toMatchObject([
      { title: `${PROMOTION} was rejected by Rita Release.` },
    ]);
  });

  it('says who has withdrawn it, in one line to a chat', async () => {
    const server = await TestServer.start(() => ({}));
    try {
      const { engine, promotion, outcomes } = await setUp(
        databases,
        [RELEASE],
        [
          {
            name: 'releases',
            url: server.url,
            format: 'slack',
            entities: () => true,
            kinds: ['approval-wanted'],
          },
        ],
      );
      await outcomes();
      await engine.abortPromotion(promotion.id, ADA);
      const title = `${PROMOTION} was withdrawn by Ada Author.`;
      expect(await outcomes()).toMatchObject([{ title }]);
      expect(server.recorded.map(it => it.body)).toEqual([
        expect.stringContaining('needs approval'),
        expect.stringContaining(title),
      ]);
    } finally {
      await server.stop();
    }
  });

  it('says that it was superseded', async () => {
    const { request, decide, outcomes, ...setup } = await setUp(databases, [
      RELEASE,
    ]);
    await outcomes();
    const newer = await setup.freight('2.0.0');
    await request(newer);
    await decide('approve', RITA, newer);
    await setup.finish('dev');
    expect(await outcomes()).toMatchObject([
      { title: `${PROMOTION} was superseded.` },
    ]);
  });

  it('names the version that automatic promotion waits for instead', async () => {
    const { engine, id, decide, finish, outcomes, freight } = await setUp(
      databases,
      [RELEASE],
      undefined,
      ['dev'],
    );
    await decide('approve');
    await finish('dev');

    await freight('2.0.0');
    expect(await outcomes()).toMatchObject([
      { title: expect.stringContaining('2.0.0 needs approval') },
    ]);
    const newest = await freight('3.0.0');
    expect((await outcomes()).map(it => it.title)).toContain(
      'podinfo: The promotion of 2.0.0 to dev was superseded by 3.0.0.',
    );
    // An older version takes its place, but does not supersede it.
    await engine.retractFreight(id, { freight: newest }, ADA);
    expect((await outcomes()).map(it => it.title)).toContain(
      'podinfo: The promotion of 3.0.0 to dev no longer waits for approval.',
    );
  });

  it('replaces a requirement that cannot be met, but not the request that follows', async () => {
    const gate = approvalGate('release', { from: [RITA.ref], count: 2 });
    const { declareGates, outcomes } = await setUp(databases, [gate]);
    const [blocked] = await outcomes();
    expect(blocked.title).toContain('cannot be met');

    await declareGates([RELEASE]);

    const sent = await outcomes();
    expect(sent).toHaveLength(2);
    expect(sent.filter(it => it.scope === blocked.scope)).toMatchObject([
      {
        title: `${PROMOTION} no longer has a requirement that cannot be met.`,
        severity: 'low',
      },
    ]);
  });

  it('says that a paused rollout no longer waits', async () => {
    const { finish, event, reportCanaries, outcomes } = await setUp(
      databases,
      [],
    );
    const pausedAt = (step: number) => [
      {
        cluster: 'main',
        namespace: 'argocd',
        application: 'shop',
        name: 'web',
        revision: '2',
        state: 'paused' as const,
        step,
      },
    ];
    await finish('dev');
    await event('arrived', 'dev', '1.0.0');
    await reportCanaries(pausedAt(2));
    const [paused] = await outcomes();
    await reportCanaries(pausedAt(4));
    expect(await outcomes()).toMatchObject([
      { scope: paused.scope, title: 'podinfo: A rollout in dev is paused.' },
    ]);

    await reportCanaries([]);

    expect(await outcomes()).toMatchObject([
      {
        scope: paused.scope,
        title: 'podinfo: The rollout in dev no longer waits for a person.',
        severity: 'low',
      },
    ]);
  });

  it('is not sent if the request never was', async () => {
    const { decide, outcomes } = await setUp(databases, [RELEASE]);
    await decide('approve');
    expect(await outcomes()).toEqual([]);
  });

  it.each([
    ['Merged', 'False', 'was merged'],
    ['Closed', 'False', 'was closed without a merge'],
    ['Blocked', 'True', 'is no longer ready to merge'],
  ] as const)(
    'says that a pull request is %s',
    async (end, isOpen, outcome) => {
      const { reportPullRequest, outcomes } = await setUp(databases, []);
      await reportPullRequest('True', 'Open');
      const [{ scope }] = await outcomes();
      await reportPullRequest(isOpen, end);
      expect(await outcomes()).toMatchObject([
        {
          scope,
          title: `podinfo: The pull request of 1.0.0 for dev ${outcome}.`,
        },
      ]);
    },
  );

  it('names the freeze that keeps a pull request from being merged', async () => {
    const setup = await setUp(databases, []);
    await setup.reportPullRequest('True', 'Open');
    await setup.outcomes();
    const windows = [{ from: setup.clock.now.toISOString() }];
    await setup.engine.createFreeze(
      { name: 'sale', reason: 'Sale weekend', windows },
      RITA,
    );
    expect(await setup.outcomes()).toMatchObject([
      {
        title: expect.stringContaining('is no longer ready to merge'),
        description: expect.stringContaining('Sale weekend'),
      },
    ]);
  });
});

describeAnyDatabase('an alarm', databases => {
  it('has the display name of the user who made the last change', async () => {
    const { finish, event, reportCondition, sent } = await setUp(databases, []);
    await finish('dev');
    await event('e1', 'dev', '1.0.0');
    await reportCondition('Healthy', 'True');
    await sent();
    await reportCondition('Healthy', 'False');
    expect(await sent()).toMatchObject([
      { description: expect.stringContaining('1.0.0 by Ada Author at') },
    ]);
  });
});
