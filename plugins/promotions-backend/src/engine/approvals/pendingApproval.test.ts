import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  approvalGate,
  createTestEngine,
  linearPipeline,
  RITA,
} from '@promotions/testkit/engine';
import { pendingApproval } from './pendingApproval';

const SAM = { ref: 'user:default/sam', kind: 'person' as const };

describeSqlite('pendingApproval', databases => {
  const people = {
    owners: ['group:default/team'],
    members: {
      'group:default/team': [ADA.ref],
      'group:default/release': [RITA.ref, SAM.ref],
    },
    unknownUsers: [],
  };

  async function setUp(options: Parameters<typeof approvalGate>[1] = {}) {
    const fixture = await createTestEngine(databases, {
      pipeline: linearPipeline({
        dev: [
          approvalGate('release', {
            from: ['owner', 'group:default/release'],
            ...options,
          }),
        ],
      }),
      people,
    });
    const { engine, id } = fixture;
    const freight = await fixture.freight('1.0.0');
    await engine.createPromotion(
      id,
      { stage: 'dev', freight, request: true },
      ADA,
    );
    const approve = (by: typeof RITA) =>
      engine.approve(
        id,
        { stage: 'dev', freight, gate: 'release', decision: 'approve' },
        by,
      );
    return {
      ...fixture,
      approve,
      wanted: () => pendingApproval(fixture.access, id, 'dev', freight),
    };
  }

  it("returns the gates' approvers with owners resolved, and excludes the requester", async () => {
    const { wanted: pendingNow } = await setUp();
    expect(await pendingNow()).toMatchObject({
      requirements: [{ who: ['group:default/team', 'group:default/release'] }],
      promotion: { requestedBy: ADA.ref },
      except: [ADA.ref],
    });
  });

  it('includes the requester if self-approval is allowed', async () => {
    const { wanted: pendingNow } = await setUp({ preventSelfApproval: false });
    expect((await pendingNow())?.except).toEqual([]);
  });

  it('excludes users who have already decided', async () => {
    const { wanted: pendingNow, approve } = await setUp({ count: 2 });
    await approve(RITA);
    expect((await pendingNow())?.except).toEqual([RITA.ref, ADA.ref]);
  });

  it('returns undefined once the promotion is approved or aborted', async () => {
    const done = await setUp();
    await done.approve(RITA);
    expect(await done.wanted()).toBeUndefined();

    const over = await setUp();
    const [pending] = await over.promotions();
    await over.engine.abortPromotion(pending.id, ADA);
    await over.settle();
    expect(await over.wanted()).toBeUndefined();
  });

  it('queues a notification as soon as the wait begins', async () => {
    const { store } = await setUp();
    const entries = await store.claimOutbox('test', new Date(), 1_000, 100);
    expect(entries.filter(({ kind }) => kind === 'notification')).toMatchObject(
      [
        {
          entry: { stage: 'dev', data: { finding: { kind: 'needsApproval' } } },
        },
      ],
    );
  });
});
