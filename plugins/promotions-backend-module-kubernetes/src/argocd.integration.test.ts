/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['suite.run'] }] */
import { deploymentScenarios } from './__testUtils__/argocdScenarios/deployments';
import { rollbackScenarios } from './__testUtils__/argocdScenarios/rollbacks';
import { safeguardScenarios } from './__testUtils__/argocdScenarios/safeguards';
import { ScenarioSuite } from './__testUtils__/argocdScenarios/ScenarioSuite';

// Start the slowest first.
const cases = [
  ...rollbackScenarios,
  ...safeguardScenarios,
  ...deploymentScenarios,
]
  .flatMap(scenario =>
    scenario.integrations.map(integration => ({ scenario, integration })),
  )
  .map((item, index) => ({ ...item, name: `shop-${index}` }));

const suite = new ScenarioSuite(cases);

beforeAll(() => suite.start());
afterAll(() => suite.stop());

it.concurrent.each(
  cases.map(item => [item.scenario.title, item.integration, item] as const),
)('%s (%s)', (_title, _integration, item) => suite.run(item), 360_000);
