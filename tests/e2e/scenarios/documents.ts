import { until } from '../Demo';
import { expectEqual, expectMatch } from '../expect';
import { withClone } from '../git';
import { Scenario } from '../Scenario';

export const documents: Scenario[] = [
  {
    name: 'a broken document is shown with all its errors, and the last valid one stays in effect',
    async run({ demo, person }) {
      const rita = await person('rita');
      const before = await demo.board('ledger');
      const good = await withClone(demo, 'ledger', async clone => {
        const text = await clone.read('promotions.yaml');
        await clone.write(
          'promotions.yaml',
          text
            .replace(/stages:/, 'colour: blue\n  stages:')
            .replace(/uses: http/, 'uses: htpp'),
        );
        await clone.git('commit', '-qam', 'Break the pipeline');
        await clone.git('push', '-q');
        return text;
      });
      const broken = await until('the document is broken', async () => {
        const pipeline = await demo.pipeline('ledger');
        return pipeline.document.state === 'Broken' && pipeline;
      });
      expectEqual(broken.document.errors.length >= 2, true, 'several errors');
      await rita.openPromotions('ledger');
      const alert = rita.page.getByRole('alert').first();
      await alert.waitFor();
      const alertText = await alert.textContent();
      expectMatch(alertText, /spec\.colour/);
      expectMatch(alertText, /htpp/);
      const during = await demo.board('ledger');
      expectEqual(
        during.stages.map((s: any) => s.name),
        before.stages.map((s: any) => s.name),
        'stages in effect',
      );
      await withClone(demo, 'ledger', async clone => {
        await clone.write('promotions.yaml', good);
        await clone.git('commit', '-qam', 'Fix the pipeline');
        await clone.git('push', '-q');
      });
      await until('the document is valid again', async () => {
        const pipeline = await demo.pipeline('ledger');
        return pipeline.document.state === 'Good';
      });
      await alert.waitFor({ state: 'detached' });
    },
  },
];
