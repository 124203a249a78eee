import { until } from '@promotions/testkit/engine';
import { PERMISSIONS, useCompany } from './lib/Company';
import { overlayPath } from './lib/teams';

describe.each(PERMISSIONS)(
  'with the set-up of init, with permissions %s',
  permissions => {
    const company = useCompany({ permissions, setUp: 'init' });
    const path = overlayPath('orders', 'prod');

    /** Production copies staging's overlay, and dev is omitted. */
    const declare = (message: string) =>
      company.declare('orders', spec => {
        const from = overlayPath('orders', 'staging');
        const steps = [
          { uses: 'git-clone', with: { url: company.github.cloneUrl } },
          { uses: 'copy', with: { from, to: path } },
          { uses: 'git-commit', with: { message } },
          { uses: 'git-push' },
        ];
        const [, staging, prod] = spec.stages;
        const promotion = { ...spec.promotion, ...staging.promotion };
        delete spec.promotion;
        spec.stages = [
          { ...staging, promotion },
          { ...prod, promotion: { steps } },
        ];
      });

    async function release(version: string, stages: string[]) {
      const { id } = await company.pipeline('orders');
      const rita = company.backend.as('rita');
      await company.publish('orders', version);
      for (const stage of stages) {
        const about = { stage, freight: version };
        const { items } = await rita.getDecisions(id, about);
        for (const { id: gate, kind } of items[0].requirements) {
          if (kind === 'approval') {
            await rita.approve(id, { ...about, gate, decision: 'approve' });
          }
        }
        const { phase } = await company.promote('orders', stage, version);
        expect(phase).toBe('Succeeded');
        await until(
          async () =>
            (await rita.getFreight(id, version)).status.verifiedIn[stage],
        );
      }
    }

    it('a rollback after a reworded commit message needs no approver, and cannot ship what staging has moved on to', async () => {
      await declare('Deploy');
      await release('1.1.0', ['staging', 'prod']);
      await declare('Release');
      await release('1.2.0', ['staging', 'prod']);
      await release('1.3.0', ['staging']);
      const before = await company.refs();

      const { message } = await company.promote('orders', 'prod', '1.1.0');

      expect(message).toContain(`${path} would deploy 1.3.0 instead of 1.1.0`);
      expect(await company.refs()).toEqual(before);
    });
  },
);
