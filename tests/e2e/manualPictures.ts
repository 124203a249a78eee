import { Locator } from 'playwright-core';
import { Browser, Person, UserName } from './Browser';
import { Demo, until } from './Demo';
import { createIncident } from './incident';
import { Subject } from './picture';
import { simulateCanaries } from './screens/canaries';
import { callOrThrow, stageAfter, TestPipeline } from './TestPipeline';

/** A picture in docs/images, and how to reach what it shows. */
export interface Picture {
  name: string;
  /** Defaults to rita. */
  user?: UserName;
  /** Defaults to 1400 × 1200 and light. */
  browser?: Parameters<Browser['person']>[1];
  /**
   * Image pixels per CSS pixel. Defaults to 2. Markdown shows a narrow picture
   * at its full size, so a single card in a guide uses 1.
   */
  scale?: number;
  /** Returns the part to show. */
  open(person: Person, demo: Demo): Promise<Subject>;
}

const DARK = { colorScheme: 'dark' } as const;

/** Fits three stages, and stays readable at the width of a README. */
const NARROW = { width: 1320 };

/** Those that add a component come last, so that the others do not show it. */
export const pictures: Picture[] = [
  { name: 'tab-light', open: openApproval, browser: NARROW },
  { name: 'tab-dark', open: openApproval, browser: { ...NARROW, ...DARK } },
  { name: 'matrix-light', open: openMatrix, scale: 1.5 },
  { name: 'matrix-dark', open: openMatrix, scale: 1.5, browser: DARK },
  {
    name: 'why-light',
    browser: NARROW,
    async open(rita) {
      await rita.openPromotions('checkout');
      await rita.stage('staging-b').getByText(/503/).first().waitFor();
      return stageCards(rita);
    },
  },
  {
    name: 'run-light',
    browser: NARROW,
    async open(rita, demo) {
      const { lastPromotion } = await demo.stage('orders', 'prod');
      await rita.open(`/promotions/runs/${lastPromotion.id}`);
      // Collapse the diff, which has the address of the demo's registry.
      await region(rita, 'Files changed').locator('summary').click();
      await rita.page.mouse.move(0, 0);
      return [
        rita.page.getByRole('link', { name: /^Back to/ }),
        region(rita, 'Steps'),
        region(rita, 'Details'),
      ];
    },
  },
  {
    name: 'card-light',
    async open(rita) {
      const { page } = rita;
      await rita.open('/catalog/default/component/orders');
      await page.getByText('Needs your approval').waitFor();
      const stages = page.getByRole('list', { name: 'Stages of orders' });
      return [
        page.getByText('Component', { exact: true }).first(),
        page.getByRole('article').filter({ has: stages }),
      ];
    },
  },
  {
    name: 'generated-light',
    browser: NARROW,
    async open(rita) {
      // It has the same stages as the guide's example.
      await rita.openPromotions('pricing');
      return [rita.button('Customize'), ...(await stageCards(rita))];
    },
  },
  {
    name: 'approvals',
    browser: { width: 1040 },
    async open(rita) {
      await rita.open('/promotions/approvals');
      await rita.page.getByText('v4.12.1').first().waitFor();
      return [pageTabs(rita), region(rita, 'Needs my approval')];
    },
  },
  {
    name: 'dialog-light',
    async open(rita) {
      await rita.openPromotions('accounts');
      await rita.press(rita.promoteButton('prod'));
      const dialog = rita.page.getByRole('dialog');
      await dialog.getByText('Files changed').click();
      await dialog.getByText('values.yaml').first().waitFor();
      return dialog;
    },
  },
  {
    name: 'on-call-card',
    scale: 1,
    user: 'sam',
    browser: { width: 1280 },
    async open(sam, demo) {
      await createIncident(demo, 'favorites');
      await sam.openPromotions('favorites');
      await control(sam, /^Roll back to 1\.0\.0/).waitFor();
      return sam.stage('prod');
    },
  },
  {
    name: 'on-call-rollback',
    scale: 1,
    user: 'sam',
    async open(sam) {
      await sam.openPromotions('favorites');
      await sam.press(control(sam, /^Roll back to 1\.0\.0/));
      await sam.button('Override and roll back').waitFor();
      return sam.page.getByRole('dialog');
    },
  },
  {
    name: 'canary-light',
    scale: 1,
    async open(rita) {
      await rita.page.route('**/board*', simulateCanaries);
      await rita.openPromotions('favorites');
      await control(rita, /^Continue/).waitFor();
      return rita.stage('prod');
    },
  },
  {
    name: 'start-request',
    scale: 1,
    // Like the guest of Getting started, Sam can request but not approve.
    user: 'sam',
    browser: { width: 1100 },
    async open(sam, demo) {
      const pipeline = await createExample(demo);
      await approve(demo, pipeline, await request(pipeline, '1.0.0'));
      await pipeline.ship(await pipeline.addVersion('1.1.0'), 'dev');
      await sam.openPromotions(pipeline.component);
      await control(sam, /^Request promotion/).waitFor();
      // Only the card, because the rest of the page names the demo's users.
      return sam.stage('prod');
    },
  },
  {
    name: 'start-roll-back',
    scale: 1,
    browser: { width: 1100 },
    async open(rita, demo) {
      const { pipeline, freight } = await demo.board('example-website');
      const example = { id: pipeline.id, component: 'example-website' };
      await callOrThrow(demo, 'rolf', `/pipelines/${pipeline.id}/promotions`, {
        body: { stage: 'prod', freight: freight[0].id, request: true },
      });
      await approve(demo, example, freight[0].id);
      await rita.openPromotions(example.component);
      await rita.press(rita.button('Actions for prod'));
      await rita.page.getByRole('menuitem', { name: /^Roll back/ }).waitFor();
      return rita.stage('prod');
    },
  },
  {
    name: 'train-light',
    browser: { width: 1280 },
    async open(rita) {
      const { page } = rita;
      await rita.open('/promotions/trains');
      await rita.press(
        page.getByRole('link', { name: 'Shop, weekly release' }),
      );
      await rita.press(rita.button('Review and approve'));
      await rita.press(rita.button('Approve 3'));
      await page
        .getByRole('article', { name: /Cart/ })
        .getByText(/deploying/)
        .waitFor({ timeout: 90_000 });
      return [
        page.getByRole('link', { name: /^Back to/ }),
        page.getByRole('list', { name: 'Waves' }),
      ];
    },
  },
];

/** A button or a link on the card of prod. */
function control(person: Person, name: RegExp): Locator {
  const card = person.stage('prod');
  return card
    .getByRole('button', { name })
    .or(card.getByRole('link', { name }))
    .first();
}

function region({ page }: Person, name: string): Locator {
  return page.getByRole('region', { name: new RegExp(`^${name}`) });
}

function pageTabs({ page }: Person): Locator {
  return page.getByRole('navigation', { name: 'Promotions', exact: true });
}

/** The cards without the origin above them, which is an address of the demo. */
function stageCards({ page }: Person): Promise<Locator[]> {
  return page.locator('[data-stage]').all();
}

async function openApproval(rita: Person) {
  await rita.openPromotions('orders');
  await control(rita, /^Review/).waitFor();
  return [...(await stageCards(rita)), region(rita, 'Versions')];
}

async function openMatrix(rita: Person) {
  await rita.open('/promotions');
  const matrix = rita.page.getByRole('grid');
  await matrix.getByText('Billing').first().waitFor();
  return [pageTabs(rita), matrix];
}

/** The stages of Getting started. */
function createExample(demo: Demo) {
  const approval = { from: ['group:default/release-managers'] };
  return TestPipeline.create(demo, 'example-website', [
    stageAfter([], 'dev'),
    stageAfter(['dev'], 'prod', { gates: [{ name: 'release', approval }] }),
  ]);
}

/** Ships a new version to dev, requests it for prod, and returns its ID. */
async function request(pipeline: TestPipeline, version: string) {
  const freight = await pipeline.addVersion(version);
  await pipeline.ship(freight, 'dev');
  await pipeline.promote(freight, 'prod');
  return freight;
}

async function approve(
  demo: Demo,
  { id, component }: Pick<TestPipeline, 'id' | 'component'>,
  freight: string,
) {
  await callOrThrow(demo, 'rita', `/pipelines/${id}/approvals`, {
    body: { stage: 'prod', freight, gate: 'release', decision: 'approve' },
  });
  await until('prod to verify the version', async () => {
    const { run } = await demo.stage(component, 'prod');
    return run?.freight === freight && run.state === 'Succeeded';
  });
}
