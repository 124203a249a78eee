import { withEachInput, Scenario } from '../Scenario';
import { accessible } from './accessible';
import { agent } from './agent';
import { approving } from './approving';
import { badImage } from './badImage';
import { commandLine } from './commandLine';
import { company } from './company';
import { crashes } from './crashes';
import { diamond } from './diamond';
import { documents } from './documents';
import { environments } from './environments';
import { generated } from './generated';
import { duringFreeze, rollback, losingHealth, suspect } from './rollback';
import { lastMonth } from './lastMonth';
import { legacy } from './legacy';
import { metrics } from './metrics';
import { matrix } from './matrix';
import { people } from './people';
import { promoting } from './promoting';
import { recipe } from './recipe';
import { refused } from './refused';
import { retry } from './retry';
import { style } from './style';
import { tasks } from './tasks';
import { templates } from './templates';
import { together } from './together';

/** In execution order. Each scenario leaves the demo usable for the next. */
export const scenarios: Scenario[] = [
  ...promoting,
  ...diamond,
  agent,
  ...people,
  matrix,
  ...environments,
  ...withEachInput(approving),
  ...tasks,
  recipe,
  generated,
  // The second story reuses the version that the first one unblocks.
  ...withEachInput(refused, rollback),
  losingHealth,
  duringFreeze,
  suspect,
  badImage,
  ...withEachInput(retry),
  ...documents,
  metrics,
  ...accessible,
  // From here on, newsletter's document is valid.
  ...withEachInput(lastMonth),
  ...templates,
  together,
  ...style,
  commandLine,
  ...crashes,
  // From here on, the backend serves a different app.
  ...legacy,
  company,
];
