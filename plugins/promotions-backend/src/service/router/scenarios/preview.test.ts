import { isPermission, Permission } from '@backstage/plugin-permission-common';
import {
  gateApprovePermission,
  promotionCreatePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  ALLOW,
  openApprovalGate,
  BEN,
  component,
  createTestApi,
  declared,
  DENY,
} from '@promotions/testkit/api';

describeSqlite('an approver who may not promote', databases => {
  /** One version waits for Ben and Cy in prod, and for Ada in vault. */
  async function setUp(...denied: Permission[]) {
    const entity = component('shop');
    const api = await createTestApi(await databases.create(), {
      entities: [
        entity,
        ...['ada', 'ben', 'cy'].map(name => ({
          apiVersion: 'backstage.io/v1alpha1',
          kind: 'User',
          metadata: { name, namespace: 'default' },
          spec: {},
        })),
      ],
    });
    const { id } = await api.declare('shop', entity, {
      stages: [
        declared('dev', []),
        declared(
          'prod',
          [],
          [
            openApprovalGate('release', {
              count: 2,
              from: [BEN, 'user:default/cy'],
            }),
          ],
        ),
        declared('vault', [], [openApprovalGate('release', { from: [ADA] })]),
      ],
    });
    const ada = { ref: ADA, kind: 'person' } as const;
    const make = (version: string) =>
      api.engine.createFreight(
        id,
        { artifacts: [{ kind: 'generic', name: 'app', version }] },
        ada,
      );
    const { freight: waiting } = await make('1');
    const { freight: other } = await make('2');
    for (const stage of ['prod', 'vault']) {
      await api.engine.createPromotion(
        id,
        { stage, freight: waiting.id, request: true },
        ada,
      );
    }
    api.state.policy = permission =>
      [promotionCreatePermission, ...denied].some(item =>
        isPermission(permission, item),
      )
        ? DENY
        : ALLOW;
    const preview = async (stage: string, freight: string) =>
      (
        await api
          .call('post', `/pipelines/${id}/preview`, BEN)
          .send({ stage, freight })
      ).status;
    return { ...api, id, waiting, other, preview };
  }

  it('can preview freight that awaits their approval, until they decide', async () => {
    const { preview, waiting, engine, id } = await setUp();
    expect(await preview('prod', waiting.id)).toBe(200);
    expect(await preview('prod', waiting.alias)).toBe(200);

    await engine.approve(
      id,
      {
        stage: 'prod',
        freight: waiting.id,
        gate: 'release',
        decision: 'approve',
      },
      { ref: BEN, kind: 'person' },
    );
    expect(await preview('prod', waiting.id)).toBe(403);
  });

  it("cannot preview other versions, other stages or others' approvals", async () => {
    const { preview, waiting, other } = await setUp();
    expect(await preview('prod', other.id)).toBe(403);
    expect(await preview('dev', waiting.id)).toBe(403);
    expect(await preview('vault', waiting.id)).toBe(403);
  });

  it('cannot preview without the permission to approve', async () => {
    const { preview, waiting } = await setUp(gateApprovePermission);
    expect(await preview('prod', waiting.id)).toBe(403);
  });

  it('cannot detect a hidden stage', async () => {
    const { preview, waiting } = await setUp(stageReadPermission);
    expect(await preview('prod', waiting.id)).toBe(
      await preview('nowhere', waiting.id),
    );
  });
});
