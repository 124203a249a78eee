/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['runJourney', 'suite.run'] }] */
import { FluxTarget } from '../journeys/lib/FluxTarget';
import { JOURNEY_TIMEOUT_MS, runJourney } from '../journeys/lib/Journey';
import { StartTarget } from '../journeys/lib/Target';
import { playAdoption } from '../journeys/stories/adoption';
import { playHarmlessEdits } from '../journeys/stories/harmlessEdits';
import { playReverts } from '../journeys/stories/reverts';
import { playRollbackInGit } from '../journeys/stories/rollbackInGit';
import { playTakeover } from '../journeys/stories/takeover';
import { Flux } from './lib/Flux';
import { listCases } from './lib/Scenario';
import { ScenarioSuite } from './lib/ScenarioSuite';
import { failureScenarios } from './scenarios/failures';
import { obstacleScenarios } from './scenarios/obstacles';
import { rollbackScenarios } from './scenarios/rollbacks';
import { setupScenarios } from './scenarios/setups';

jest.setTimeout(JOURNEY_TIMEOUT_MS);

// Start the slowest first.
const cases = listCases([
  ...obstacleScenarios,
  ...failureScenarios,
  ...rollbackScenarios,
  ...setupScenarios,
]);
const suite = new ScenarioSuite(cases);

let flux: Flux;

beforeAll(async () => {
  flux = await Flux.start();
  await suite.start(flux);
});
afterAll(async () => {
  await suite.stop();
  await flux?.stop();
});

const target: StartTarget<FluxTarget> = (component, git) =>
  FluxTarget.start(flux, component, git);

it.concurrent(
  'journey: follows production through reverts and pull requests',
  () => runJourney({ name: 'revert', target }, playReverts),
);

it.concurrent('journey: raises no alarm for edits that keep the version', () =>
  runJourney({ name: 'harmless', target }, playHarmlessEdits),
);

it.concurrent(
  'journey: rolls the first release back to an unlisted version',
  () =>
    runJourney(
      { name: 'adoption', target, overlays: { staging: null } },
      playAdoption,
    ),
);

it.concurrent('journey: ships no version that was rolled back in git', () =>
  runJourney({ name: 'incident', target }, playRollbackInGit),
);

it.concurrent('journey: goes from watching to owning production', () =>
  runJourney({ name: 'takeover', target, isWatching: true }, playTakeover),
);

it.concurrent.each(
  cases.map(
    item => [item.scenario.title, item.layout, item.integration, item] as const,
  ),
)('scenario: %s (%s, %s)', (_title, _layout, _integration, item) =>
  suite.run(item),
);
