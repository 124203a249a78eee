import { longNames, manyStages, manyVersions, unused } from './scenes';
import { DIALOG, entityPage, press, Screen, tabOf } from './Screen';

const STAGE = '[data-stage]';
const tab = ({ component }: { component: string }) => tabOf(component);
const card = ({ component }: { component: string }) => entityPage(component);

/** Stress cases: very long names, and many stages and versions. */
export const extremeScreens: Screen[] = [
  { name: 'long names tab', path: longNames(tab), ready: STAGE },
  {
    name: 'long names card',
    path: longNames(card),
    ready: 'text=View promotions',
  },
  ...['now', 'why', 'history'].map(view => ({
    name: `long names panel ${view}`,
    path: longNames(
      data =>
        `${tab(data)}?stage=${data.prod}&view=${view}&freight=${data.bad}`,
    ),
    ready: `${DIALOG} [role=tabpanel]`,
  })),
  {
    name: 'long names dialog',
    path: longNames(tab),
    act: press(/^Request promotion of .+ to banks/),
    ready: DIALOG,
  },
  {
    name: 'long names promotion',
    path: longNames(data => `/promotions/runs/${data.failed}`),
    ready: 'text=Verify again',
  },
  {
    name: 'long names inbox',
    path: longNames('/promotions/approvals'),
    ready: 'text=partners-',
  },
  {
    name: 'long names request view',
    path: longNames('/promotions/approvals'),
    act: page =>
      page
        .getByRole('link', { name: /^Review .*partners-/ })
        .first()
        .click(),
    ready: `${DIALOG} >> text="Approve"`,
  },
  {
    name: 'long names pipelines',
    path: longNames('/promotions?name=delivery-'),
    ready: 'main >> text=delivery-',
  },
  {
    name: 'long row without versions',
    path: unused(tab),
    ready: 'text=No versions yet',
  },
  { name: '50 stages', path: manyStages(tab), ready: 'text=prod-01 … prod-46' },
  {
    name: '50 stages unfolded',
    path: manyStages(tab),
    act: press(/^Show all stages/),
    ready: '[data-stage=prod-46]',
  },
  { name: '50 stages card', path: manyStages(card), ready: 'text=and 42 more' },
  {
    name: '5000 versions',
    path: manyVersions(tab),
    ready: 'text=/of 5,?000/',
    isSlow: true,
  },
  {
    name: '5000 versions search',
    path: manyVersions(tab),
    act: page =>
      page.getByRole('searchbox', { name: 'Search versions' }).fill('1.0.0'),
    ready: '[role=option]:has-text("1.0.0")',
    isSlow: true,
  },
];
