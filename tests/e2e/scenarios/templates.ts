import { Locator } from 'playwright-core';
import { Person } from '../Browser';
import { Demo, until } from '../Demo';
import { expectEqual } from '../expect';
import { Scenario } from '../Scenario';

export const templates: Scenario[] = [
  {
    name: 'a platform engineer rolls out a new template to a tenth of the fleet',
    releaseOnly: true,
    async run({ demo, person }) {
      const { id } = await demo.pipeline('inventory');
      const { body } = await demo.api('pia', '/templates');
      expectEqual(
        (await demo.api('ada', '/templates')).status,
        403,
        'status for an owner',
      );
      const pia = await person('pia');
      const { page } = pia;
      const dialog = page.getByRole('dialog');
      const inDialog = (name: string) =>
        dialog.getByRole('button', { name, exact: true });
      const third = page.locator('li li', { hasText: 'Version 3' });
      await pia.open('/promotions/templates');

      await pia.press(pia.button('Publish version'));
      await dialog
        .getByLabel('Document')
        .fill(
          body.items[0].versions[1].document.replace(
            'version: 2',
            'version: 3',
          ),
        );
      await pia.press(inDialog('Publish'));
      await third.getByText('0 components').waitFor();

      await pia.press(pia.button('Roll out'));
      await choose(
        pia,
        dialog.getByRole('button', { name: /Version$/ }),
        'Version 3',
      );
      await pia.press(inDialog('Preview'));
      await dialog.getByText('1 would break').waitFor();
      await dialog.getByText(/must be at least 2/).waitFor();

      await dialog.getByLabel('Share (%)').fill('10');
      await choose(
        pia,
        dialog.getByRole('button', { name: /Assign automatically/ }),
        'Components by name',
      );
      await dialog.getByLabel('Names').fill('handbook');
      expectEqual(
        await inDialog('Roll out').isDisabled(),
        true,
        'disabled without a preview',
      );
      await pia.press(inDialog('Preview'));
      await dialog.getByText('1 would change').waitFor();
      await dialog.getByText('spec.stages.prod.gates').waitFor();
      // The only component whose name hashes into the first 10%.
      await dialog.getByRole('link', { name: 'Inventory' }).waitFor();
      await pia.press(inDialog('Roll out'));
      await third.getByText('1 component').waitFor();
      const { pipeline } = await demo.board('inventory');
      expectEqual(
        `${pipeline.id} ${pipeline.document.ref}`,
        `${id} template:service@3`,
        'the pipeline',
      );

      await untilHandbookIsMarked(demo, true);
      await pia.openPromotions('handbook');
      await page.getByText('Template service@1').waitFor();

      await pia.open('/promotions/templates');
      await pia.press(pia.button('Revert'));
      await pia.press(inDialog('Revert'));
      await third.getByText('0 components').waitFor();
      await untilHandbookIsMarked(demo, false);
    },
  },
];

async function choose(person: Person, select: Locator, name: string) {
  await person.press(select);
  await person.press(person.page.getByRole('option', { name }));
}

/**
 * Refreshes the entity instead of waiting for the catalog's processing loop.
 */
function untilHandbookIsMarked(demo: Demo, isMarked: boolean) {
  const plugin = 'catalog';
  return until('the catalog reflects the assignment', async () => {
    await demo.api('pia', '/refresh', {
      plugin,
      body: { entityRef: 'component:default/handbook' },
    });
    const { body } = await demo.api(
      'pia',
      '/entities/by-name/component/default/handbook',
      { plugin },
    );
    return 'promotions/pipeline-ref' in body.metadata.annotations === isMarked;
  });
}
