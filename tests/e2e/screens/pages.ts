import { foundImage } from '../sharedImage';
import { deliverLastQuarter } from '../lastQuarter';
import { allStates, everyday, scene } from './scenes';
import { DIALOG, press, Screen, tabOf } from './Screen';

const STEPS = 'role=region[name="Steps"]';
const freezes = everyday('/promotions/freezes');
const running = allStates(data => `/promotions/runs/${data.running}`);

/** The plugin's own pages, with their dialogs. */
export const pageScreens: Screen[] = [
  {
    name: 'pipelines',
    path: everyday('/promotions'),
    ready: 'text=Needs approval:',
  },
  {
    name: 'pipelines grouped and selected',
    path: everyday('/promotions?group=system&tag=java,go'),
    act: page =>
      page
        .getByRole('grid')
        .getByRole('link', { name: 'Billing' })
        .press('Space'),
    ready: 'text=1 selected',
  },
  {
    name: 'dialog promote cell',
    path: everyday('/promotions?name=podinfo'),
    act: press('Promote Podinfo to staging'),
    ready: `${DIALOG} >> text=Podinfo:`,
  },
  {
    name: 'home page widget',
    path: everyday('/home'),
    ready: 'text=My components',
  },
  {
    name: 'pipelines filter',
    path: '/promotions',
    act: press('Filters', 'Status'),
    ready: '[role=listbox]',
  },
  {
    name: 'dialog save view',
    path: '/promotions',
    act: press('Save view'),
    ready: 'text=Saves the current filters',
  },
  {
    name: 'inbox',
    path: everyday('/promotions/approvals'),
    ready: 'text=The new invoices.',
  },
  {
    name: 'inbox empty',
    user: 'guest',
    path: '/promotions/approvals',
    ready: 'text=No pending approvals',
  },
  { name: 'find a version', path: foundImage, ready: 'text=Running in live' },
  {
    name: 'dialog bulk roll back',
    path: foundImage,
    act: press('Roll back everywhere'),
    ready: 'text=Blocked: 1',
  },
  {
    name: 'calendar',
    path: everyday('/promotions/calendar'),
    // A phone lists only a day's first rules, which other scenarios may have made.
    ready: 'text=/^Frozen: /',
  },
  {
    name: 'freezes',
    path: freezes,
    ready: 'text=End freeze',
  },
  {
    name: 'dialog new freeze',
    path: freezes,
    async act(page) {
      await press('New freeze')(page);
      await page.getByText('Recurring').click();
      await page.getByText('Selected stages').click();
      await page.getByLabel('Stage names').fill('prod');
    },
    ready: `${DIALOG} >> text=pipelines in`,
  },
  {
    name: 'dialog edit freeze',
    path: freezes,
    act: press('Edit audit'),
    ready: DIALOG,
  },
  {
    name: 'dialog end freeze',
    path: freezes,
    act: press('End freeze audit'),
    ready: DIALOG,
  },
  {
    name: 'metrics',
    path: scene(deliverLastQuarter)('/promotions/metrics?range=lastQuarter'),
    ready: 'text=2.0.0 to live',
  },
  {
    name: 'metrics of a group',
    path: allStates('/catalog/default/group/team-web'),
    ready: 'text=Change failure rate',
  },
  {
    name: 'change log',
    path: everyday('/promotions/change-log?category=writes'),
    ready: 'text=No approval',
  },
  {
    name: 'change log of rules',
    path: everyday('/promotions/change-log?category=rules&range=custom'),
    act: async page => {
      const policy = page.getByRole('row', { name: /^Policy / }).first();
      const more = page.getByRole('button', { name: 'Show more' });
      // Changes by other scenarios may fill the first pages.
      await policy.or(more).first().waitFor();
      while (!(await policy.isVisible())) {
        const rows = page.getByRole('row');
        const shown = await rows.count();
        await more.click();
        await rows.nth(shown).waitFor();
      }
      await policy.getByRole('button', { name: 'Details' }).click();
    },
    ready: 'text=Changed values',
  },
  {
    name: 'policies',
    user: 'pia',
    path: '/promotions/policies',
    ready: 'text=clean-production',
  },
  {
    name: 'dialog new policy',
    user: 'pia',
    path: '/promotions/policies',
    async act(page) {
      await press('New policy', 'Add requirement')(page);
      await page.getByText('Selected stages').click();
      await press('Add filter', 'Add label', /^Create$/)(page);
    },
    ready: `${DIALOG} >> text=This field is required.`,
  },
  {
    name: 'tab without a pipeline',
    path: tabOf('handbook'),
    ready: 'text=Add a pipeline',
  },
  {
    name: 'environments',
    user: 'pia',
    path: '/promotions/environments',
    ready: 'text=Payments',
  },
  {
    name: 'dialog new environment',
    user: 'pia',
    path: '/promotions/environments',
    act: press('New environment', 'Add repository', 'Add cluster'),
    ready: DIALOG,
  },
  {
    name: 'templates',
    user: 'pia',
    path: '/promotions/templates',
    ready: 'text=4 components',
  },
  {
    name: 'dialog publish template',
    user: 'pia',
    path: '/promotions/templates',
    act: press('Publish version'),
    ready: DIALOG,
  },
  {
    name: 'dialog roll out template',
    user: 'pia',
    path: '/promotions/templates',
    async act(page) {
      await page.getByText('4 components').waitFor();
      await press('Preview version 2')(page);
    },
    ready: 'text=1 would break',
  },
  {
    name: 'promotion succeeded',
    path: everyday(data => `/promotions/runs/${data.succeeded}`),
    act: press(/push/),
    ready: STEPS,
  },
  {
    name: 'promotion log search',
    path: everyday(data => `/promotions/runs/${data.succeeded}`),
    act: page =>
      page.getByRole('searchbox', { name: 'Search logs' }).fill('commit'),
    ready: 'mark[aria-current]',
  },
  {
    name: 'promotion waiting',
    path: everyday(data => `/promotions/runs/${data.waiting}`),
    ready: 'article >> text=The new invoices.',
  },
  { name: 'promotion running', path: running, ready: STEPS },
  {
    name: 'promotion failed',
    path: allStates(data => `/promotions/runs/${data.failed}`),
    ready: 'text=Verify again',
  },
  {
    name: 'promotion not found',
    path: '/promotions/runs/none',
    ready: 'main [role=alert]',
  },
  {
    name: 'dialog abort promotion',
    path: running,
    act: press('Abort'),
    ready: DIALOG,
  },
  {
    name: 'dialog abort checks',
    path: allStates(data => `/promotions/runs/${data.verifying}`),
    act: press('Abort'),
    ready: DIALOG,
  },
];
