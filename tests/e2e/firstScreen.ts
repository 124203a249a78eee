import { Locator } from 'playwright-core';
import { templated } from '@promotions/demo';
import { Person } from './Browser';
import { Demo, until } from './Demo';
import { expectEqual, expectTrue } from './expect';
import { callOrThrow } from './TestPipeline';

const SCREEN = { width: 1024, height: 768 };
const LAPTOP = { width: 1366, height: 800 };
/** More than the list shows. */
const PAUSES = 6;

/** Checks that a full list and a freeze leave room for the matrix. */
export async function expectMatrixOnFirstScreen(demo: Demo, person: Person) {
  const { page } = person;
  const size = page.viewportSize()!;
  const undo = await pauseAndFreeze(demo);
  try {
    await page.setViewportSize(SCREEN);
    await person.open('/promotions');
    const list = page.getByRole('region', { name: 'Needs attention' });
    await list.getByText(/^Frozen: /).waitFor();
    await person.button('Show all').waitFor();
    expectEqual(await list.getByRole('listitem').count(), 3, 'listed stages');

    const grid = page.getByRole('grid');
    const edge = await edgesOf(grid);
    const production = await edgesOf(
      grid.getByRole('columnheader', { name: 'Production', exact: true }),
    );
    expectTrue(
      production.right <= Math.min(edge.right + 1, SCREEN.width),
      `Production ends at ${production.right} px, the matrix at ${edge.right} px`,
    );
    const { bottom } = await edgesOf(grid.locator('[data-row="1"]'));
    expectTrue(bottom <= SCREEN.height, `the second row ends at ${bottom} px`);

    await page.setViewportSize(LAPTOP);
    await until('the tenth row is in view', async () => {
      const tenth = await edgesOf(grid.locator('[data-row="9"]'));
      return (
        tenth.bottom <= Math.min((await edgesOf(grid)).bottom, LAPTOP.height)
      );
    });

    expectEqual(
      await page.evaluate(() => document.documentElement.scrollHeight),
      LAPTOP.height,
      'the height of the page around the matrix',
    );

    await person.press(person.button('Show all'));
    await list
      .getByRole('listitem')
      .filter({ hasText: /Automation paused.*Load test.*(ago|now)/ })
      .nth(PAUSES - 1)
      .waitFor();
  } finally {
    await undo();
  }
  await page.setViewportSize(size);
}

/** Checks that buttons can be clicked on a laptop's screen without scrolling. */
export async function expectInView(person: Person, names: string[]) {
  const size = person.page.viewportSize()!;
  await person.page.setViewportSize(LAPTOP);
  for (const name of names) {
    await until(`${name} is in view`, () =>
      person.button(name).evaluate(button => {
        const { x, y, width, height } = button.getBoundingClientRect();
        return button.contains(
          document.elementFromPoint(x + width / 2, y + height - 2),
        );
      }),
    );
  }
  await person.page.setViewportSize(size);
}

async function edgesOf(element: Locator) {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { right: x + width, bottom: y + height };
}

/** Returns a function that resumes the automation and ends the freeze. */
async function pauseAndFreeze(demo: Demo) {
  const places = templated
    .flatMap(({ name }) => ['dev', 'staging'].map(stage => ({ name, stage })))
    .slice(0, PAUSES);
  const body = { reason: 'Load test' };
  const routes: string[] = [];
  for (const { name, stage } of places) {
    const { id } = await demo.pipeline(name);
    const [{ origin }] = (await demo.stage(name, stage)).current;
    const route = `/pipelines/${id}/stages/${stage}/holds/${origin}`;
    await callOrThrow(demo, 'sam', route, { method: 'PUT', body });
    routes.push(route);
  }
  const freeze = await callOrThrow<{ id: string }>(demo, 'sam', '/freezes', {
    body: {
      ...body,
      name: 'load-test',
      entities: { 'metadata.name': places[0].name },
      windows: [{ from: new Date().toISOString() }],
    },
  });
  return async () => {
    for (const route of [...routes, `/freezes/${freeze.id}`]) {
      await callOrThrow(demo, 'sam', route, { method: 'DELETE' });
    }
  };
}
