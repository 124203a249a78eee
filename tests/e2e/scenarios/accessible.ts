import path from 'node:path';
import { expectTrue } from '../expect';
import { Scenario, ScenarioContext } from '../Scenario';
import { screens } from '../screens';
import { findProblems } from '../screens/checks';
import { entityScreens } from '../screens/entity';
import { Screen } from '../screens/Screen';
import { stateScreens } from '../screens/states';
import { Scheme, visit } from '../screens/visit';

const PICTURES = path.resolve(__dirname, '../../../.test-results/e2e');

const mainScreens = [...stateScreens, ...entityScreens];

export const accessible: Scenario[] = [
  {
    name: 'the main screens pass axe in light, fit 360 px, break no word, show display names, and honor reduced motion',
    run: context => check(context, mainScreens, 'light'),
  },
  {
    name: 'all other screens pass the same checks in light',
    releaseOnly: true,
    run: context =>
      check(
        context,
        screens.filter(screen => !mainScreens.includes(screen)),
        'light',
      ),
  },
  {
    name: 'all screens pass axe in dark',
    releaseOnly: true,
    run: context => check(context, screens, 'dark'),
  },
];

async function check(
  context: ScenarioContext,
  chosen: Screen[],
  scheme: Scheme,
) {
  const problems = await visit(
    context,
    chosen.filter(({ isSlow }) => !isSlow),
    async (viewer, { name, isPictured }) => {
      if (isPictured) {
        const file = `${name.replace(/\W+/g, '-')}-${scheme}.png`;
        await viewer.screenshot(path.join(PICTURES, file));
      }
      return findProblems(viewer.page, scheme);
    },
    [scheme],
  );
  expectTrue(problems.length === 0, problems.join('\n'));
}
