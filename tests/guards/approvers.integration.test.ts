import { until } from '@promotions/testkit/engine';
import { Company, PERMISSIONS, useCompany } from './lib/Company';
import { deniesTo } from './lib/policies';
import { refusalOf } from './lib/refusals';
import { Yaml } from './lib/setUps';
import { overlayPath } from './lib/teams';

const GATE = 'release/release';
const PROMOTE = 'promotions.promotion.create';

const withApproval = (approval: Yaml) => (promotions: Yaml) => {
  const policy = promotions.policies.find((it: Yaml) => it.name === 'release');
  policy.gates[0].approval = approval;
};

/** Requests a new version for production, which is the only stage. */
async function request(company: Company, freight: string, user = 'olga') {
  await company.declare('orders', spec => {
    spec.stages = [{ name: 'prod' }];
  });
  await company.publish('orders', freight);
  company.notifications.length = 0;
  const { promotion } = await company.backend
    .as(user)
    .createPromotion('orders', { stage: 'prod', freight, request: true });
  const invitation = await notified(company, /approval/);
  const vote = { stage: 'prod', freight, gate: GATE };
  return { id: promotion!.id, invitation, vote };
}

function notified({ notifications }: Company, title: RegExp) {
  return until(() => notifications.find(it => title.test(it.payload.title)));
}

describe.each(PERMISSIONS)(
  'an approval without `from`, with permissions %s',
  permissions => {
    const company = useCompany({
      permissions,
      setUp: 'recipe',
      configure: withApproval({ count: 1 }),
    });

    it('takes the decisions only of users who may promote', async () => {
      const { id, vote } = await request(company, '1.1.0');

      for (const user of ['vera', 'paul']) {
        const client = company.backend.as(user);
        expect((await client.listInbox({})).items).toEqual([]);
        for (const decision of ['approve', 'reject'] as const) {
          expect(
            await refusalOf(client.approve('orders', { ...vote, decision })),
          ).toContain(`requires ${PROMOTE} in prod`);
        }
      }
      const colleague = company.backend.as('otto');
      expect((await colleague.listInbox({})).items).toHaveLength(1);
      await colleague.approve('orders', { ...vote, decision: 'approve' });

      expect((await company.ended(id)).phase).toBe('Succeeded');
      expect(
        await company.github.repo.file(overlayPath('orders', 'prod')),
      ).toContain('1.1.0');
    });

    it('invites the release managers, and not the owners, to a reserved environment', async () => {
      await company.restart(undefined, {
        roles: { reservedEnvironments: ['production'] },
      });
      const { invitation, vote } = await request(company, '1.2.0', 'rita');
      const owner = company.backend.as('otto');

      expect(invitation.recipients).toMatchObject({
        entityRef: ['group:default/release'],
      });
      expect(
        await refusalOf(
          owner.approve('orders', { ...vote, decision: 'approve' }),
        ),
      ).toContain(PROMOTE);
      const { items } = await owner.listTimeline('orders', {});
      expect(items.map(it => it.kind)).not.toContain('gate.approverDenied');
    });
  },
);

describe("an approver whom the portal's policy denies", () => {
  const company = useCompany({
    permissions: 'on',
    setUp: 'recipe',
    policy: deniesTo('user:default/rita', 'promotions.gate.approve'),
    configure: withApproval({ from: ['group:default/leads'] }),
  });
  const stateOf = async (id: string) =>
    (await company.backend.as('olga').getPromotion(id)).request?.state;

  it('ends the wait of the requester, until the policy allows it', async () => {
    const { id, vote } = await request(company, '1.1.0');
    expect((await company.backend.as('rita').listInbox({})).items).toEqual([]);

    expect(await stateOf(id)).toBe('unattainable');
    expect(await notified(company, /cannot be met/)).toMatchObject({
      recipients: { entityRef: expect.arrayContaining(['user:default/olga']) },
      payload: {
        description: expect.stringContaining('promotions.gate.approve'),
      },
    });

    await company.restart(undefined, { policy: undefined });
    const rita = company.backend.as('rita');
    expect((await rita.listInbox({})).items).toHaveLength(1);
    expect(await stateOf(id)).toBe('needsApproval');
    await rita.approve('orders', { ...vote, decision: 'approve' });
    expect((await company.ended(id)).phase).toBe('Succeeded');
  });

  it.each([
    [
      'one of several',
      '1.2.0',
      'rita',
      'promotions.gate.approve',
      { from: ['group:default/release'] },
    ],
    [
      'one who cannot see the pipeline',
      '1.3.0',
      'rita',
      'promotions.pipeline.read',
      { from: ['group:default/release'] },
    ],
    ['an owner, without `from`', '1.4.0', 'otto', PROMOTE, { count: 1 }],
  ])(
    'is reported to the requester once: %s',
    async (_, version, user, permission, approval) => {
      await company.restart(withApproval(approval), {
        policy: deniesTo(`user:default/${user}`, permission),
      });
      const { id } = await request(company, version);
      for (const name of ['vera', user, user]) {
        await company.backend.as(name).listInbox({});
      }

      expect(await notified(company, /cannot approve/)).toMatchObject({
        recipients: { entityRef: ['user:default/olga'] },
        payload: { description: expect.stringContaining(user) },
      });
      expect(await stateOf(id)).toBe('needsApproval');
      const owner = company.backend.as('olga');
      const { items } = await owner.listTimeline('orders', {});
      expect(
        items.filter(
          it => it.kind === 'gate.approverDenied' && it.promotionId === id,
        ),
      ).toHaveLength(1);
      await owner.abortPromotion(id);
    },
  );
});
