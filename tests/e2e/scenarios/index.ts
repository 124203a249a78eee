import { byEitherInput, Scenario } from '../Scenario';
import { accessible } from './accessible';
import { approving } from './approving';
import { badImage } from './badImage';
import { crashes } from './crashes';
import { diamond } from './diamond';
import { documents } from './documents';
import { environments } from './environments';
import { goingBack, losingHealth, suspect } from './goingBack';
import { lastMonth } from './lastMonth';
import { legacy } from './legacy';
import { metrics } from './metrics';
import { matrix } from './matrix';
import { people } from './people';
import { promoting } from './promoting';
import { refused } from './refused';
import { registry } from './registry';
import { tasks } from './tasks';
import { templates } from './templates';
import { together } from './together';

/** In the order in which they run; each leaves the demo fit for the next. */
export const scenarios: Scenario[] = [
  ...promoting,
  ...diamond,
  ...people,
  matrix,
  ...environments,
  ...byEitherInput(approving),
  ...tasks,
  registry,
  // The version that the one lets through is there for the other to fail with.
  ...byEitherInput(refused, goingBack),
  losingHealth,
  suspect,
  badImage,
  ...documents,
  metrics,
  ...accessible,
  // The document of newsletter has no errors from then on.
  ...byEitherInput(lastMonth),
  ...templates,
  together,
  ...crashes,
  // The backend serves another app from then on.
  ...legacy,
];
