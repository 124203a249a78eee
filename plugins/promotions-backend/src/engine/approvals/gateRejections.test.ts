import { startBackend } from '@promotions/testkit/backend';
import { describeSqlite } from '@promotions/testkit/databases';

const gate = 'safe/release';
const freight = 'spring';

describeSqlite('a rejection at a mandatory gate', databases => {
  it.each([
    ['this version', false],
    ['an earlier version', true],
  ])('by %s survives a stage rename', async (_name, isUpgrade) => {
    const { database, knex } = await databases.create();
    const start = (name: string) =>
      startBackend({
        database,
        config: {
          promotions: {
            environments: [{ name: 'production' }],
            policies: [
              {
                name: 'safe',
                environments: ['production'],
                gates: [{ name: 'release', approval: {} }],
              },
            ],
          },
        },
        documents: {
          shop: JSON.stringify({
            apiVersion: 'promotions/v1alpha1',
            kind: 'Pipeline',
            metadata: { name: 'shop' },
            spec: {
              stages: [
                {
                  name,
                  environment: 'production',
                  promotion: {
                    steps: [{ uses: 'compose-output', with: { value: 'x' } }],
                  },
                },
              ],
            },
          }),
        },
      });
    const before = await start('prod');
    const { id } = await before.pipeline();
    await before.client.createFreight(id, {
      alias: freight,
      artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
    });
    await before
      .as('cleo')
      .approve(id, { stage: 'prod', freight, gate, decision: 'reject' })
      .finally(before.stop);
    if (isUpgrade) {
      await knex('data_upgrades').delete();
      await knex('approvals').update({ environment: null });
    }

    const after = await start('live');
    try {
      await after.pipeline();
      const about = { stage: 'live', freight, gate };
      const rejected = await after
        .as('ben')
        .approve(id, { ...about, decision: 'approve' });
      expect(
        rejected.requirements.find(item => item.id === gate),
      ).toMatchObject({
        status: 'Unmet',
        approval: { rejections: [{ stage: 'prod' }] },
      });
      const withdrawn = await after.as('cleo').withdrawApproval(id, about);
      expect(withdrawn.verdict).toBe('Eligible');
    } finally {
      await after.stop();
    }
  });
});
