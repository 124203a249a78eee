import { appAndChart } from '../appAndChart';
import { scene } from './scenes';
import { DIALOG, press, Screen, tabOf } from './Screen';

const TAB = tabOf('warehouse');

/** The set is pending for europe, and can be requested for asia. */
const waiting = scene(async demo => {
  const { pipeline, app, chart } = await appAndChart(demo, 'warehouse');
  await pipeline.promote(app, 'europe', [chart]);
});

/** Versions of several origins that are promoted together. */
export const setScreens: Screen[] = [
  { name: 'set tab', path: waiting(TAB), ready: '[data-stage]' },
  {
    name: 'set dialog',
    path: waiting(TAB),
    act: press(/^Request promotion of .+ to asia/),
    ready: `${DIALOG} >> text="Steps"`,
  },
  ...['why', 'approvals'].map(view => ({
    name: `set ${view === 'why' ? 'panel' : 'request view'}`,
    path: waiting(`${TAB}?stage=europe&view=${view}`),
    ready: 'text=These versions are promoted together',
  })),
  {
    name: 'set inbox',
    path: waiting('/promotions/approvals'),
    ready: 'role=link[name=/^Review .*chart/]',
  },
];
