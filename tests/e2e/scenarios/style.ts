import assert from 'node:assert/strict';
import os from 'node:os';
import path from 'node:path';
import { Locator } from 'playwright-core';
import { Person } from '../Browser';
import { until } from '../Demo';
import { expectEqual } from '../expect';
import { savePicture } from '../picture';
import { Scenario } from '../Scenario';
import { stageAfter, TestPipeline } from '../TestPipeline';

export const style: Scenario[] = [
  {
    name: 'Back closes a dialog, and a closed dialog leaves no history entry',
    async run({ person }) {
      const rita = await person('rita');
      const { page } = rita;
      await rita.openPromotions('podinfo');
      const tab = page.url();

      const dialog = await openDialog(rita);
      await page.goBack();
      await dialog.waitFor({ state: 'detached' });
      expectEqual(page.url(), tab, 'the page after Back');

      await rita.close(await openDialog(rita));
      await page.waitForTimeout(500);
      await page.goBack();
      await until('the previous page', async () => page.url() !== tab);
    },
  },
  {
    name: 'dialogs, links and inputs have one style',
    async run({ demo, person }) {
      const pipeline = await TestPipeline.create(demo, 'one-style', [
        stageAfter([], 'dev'),
      ]);
      await pipeline.ship(await pipeline.addVersion('1.0.0'), 'dev');
      const rita = await person('rita');
      const { page } = rita;
      await rita.openPromotions(pipeline.component);

      const link = (name: string) =>
        styleOf(
          page.getByRole('link', { name }),
          'color',
          'text-decoration-line',
        );
      expectEqual(
        await link('Rolf Release'),
        await link('1.0.0 to dev'),
        'links',
      );

      const dialog = await openDialog(rita);
      const input = await styleOf(dialog.getByLabel('Alias'), 'outline-style');
      expectEqual(input, ['solid'], 'the edge of an input');
      const dim = (selector: string) =>
        styleOf(page.locator(selector), 'background-color');
      const behindDialog = await dim('.bui-DialogOverlay');
      await rita.close(dialog);
      await rita.press(rita.button('Details of dev'));
      expectEqual(await dim('[class*=MuiBackdrop]'), behindDialog, 'backdrops');
    },
  },
  {
    name: 'no picture is taken of a page that is loading',
    async run({ person }) {
      const rita = await person('rita');
      const { page } = rita;
      const file = path.join(os.tmpdir(), 'promotions-loading.png');
      const expectRefusal = async (indicator: string) => {
        await page.locator(indicator).first().waitFor();
        await assert.rejects(savePicture(page, file, 0), /bar or a skeleton/);
      };
      const never = () => {};

      await page.route('**/api/catalog/entities/by-name/**', never);
      await rita.open('/catalog/default/component/podinfo');
      await expectRefusal('[role=progressbar]');

      await page.unrouteAll({ behavior: 'ignoreErrors' });
      await page.route('**/api/promotions/**', never);
      await rita.open('/promotions');
      await expectRefusal('.bui-Skeleton');
    },
  },
];

async function openDialog(person: Person): Promise<Locator> {
  await person.press(person.button('New version').first());
  const dialog = person.page.getByRole('dialog');
  await dialog.waitFor();
  return dialog;
}

function styleOf(element: Locator, ...properties: string[]) {
  return element
    .first()
    .evaluate(
      (node, names) =>
        names.map(name => getComputedStyle(node).getPropertyValue(name)),
      properties,
    );
}
