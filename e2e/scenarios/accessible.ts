import fs from 'node:fs/promises';
import { expectEqual } from '../expect';
import { Scenario } from '../Scenario';

const TAB = '/catalog/default/component/billing/promotions';

/** Every page, and what has to be there before it is looked at. */
const PAGES: Array<[path: string, ready: string]> = [
  ['/catalog/default/component/billing', 'h3:has-text("Promotions")'],
  [TAB, '[data-stage]'],
  ...['now', 'why', 'approvals', 'conditions', 'history', 'configuration'].map(
    (view): [string, string] => [
      `${TAB}?stage=prod&view=${view}`,
      '[role=dialog] [role=tabpanel]',
    ],
  ),
  ['/promotions', 'main a'],
  ['/promotions/approvals', 'main a'],
  ['/promotions/freezes', 'main a'],
  ['/promotions/policies', 'main a'],
  ['/promotions/environments', 'main a'],
];

export const accessible: Scenario[] = (['light', 'dark'] as const).map(
  colorScheme => ({
    name: `axe finds no fault on any page, ${colorScheme}`,
    async run({ demo, person }) {
      const axe = await fs.readFile(
        require.resolve('axe-core/axe.min.js'),
        'utf8',
      );
      const { page } = await person('rita', { colorScheme });
      const faults: string[] = [];
      const { id } = await demo.pipeline('search');
      const { body } = await demo.api('rita', `/pipelines/${id}/promotions`);
      const release = `/promotions/runs/${body.items[0].id}`;
      for (const [path, ready] of [...PAGES, [release, 'main h1, main h2']]) {
        await page.goto(`${demo.url}${path}`);
        await page.locator(ready).first().waitFor();
        // Texts that fade in have another contrast.
        await page.waitForTimeout(500);
        await page.evaluate(axe);
        const found: string[] = await page.evaluate(async () => {
          // What is around the pages belongs to Backstage.
          const ours =
            document.querySelector('[role=dialog]') ??
            document.querySelector('main') ??
            document.body;
          const { violations } = await (window as any).axe.run(ours);
          return violations.flatMap(({ id: rule, nodes }: any) =>
            nodes.map(({ html }: any) => `${rule}: ${html.slice(0, 200)}`),
          );
        });
        faults.push(...found.map(fault => `${path} ${fault}`));
      }
      expectEqual(faults, [], 'faults');
    },
  }),
);
