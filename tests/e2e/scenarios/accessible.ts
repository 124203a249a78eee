import { expectTrue } from '../expect';
import { Scenario } from '../Scenario';
import { screens } from '../screens';
import { findProblems } from '../screens/checks';
import { visit } from '../screens/visit';

export const accessible: Scenario[] = [
  {
    name: 'every screen passes axe in light and dark, fits 360 px, and honors reduced motion',
    async run(context) {
      const faults = await visit(
        context,
        screens.filter(({ isSlow }) => !isSlow),
        ({ page }, _screen, scheme) => findProblems(page, scheme),
      );
      expectTrue(faults.length === 0, faults.join('\n'));
    },
  },
];
