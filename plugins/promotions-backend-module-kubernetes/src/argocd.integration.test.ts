/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['suite.run'] }] */
import { deploymentScenarios } from './__testUtils__/argocdScenarios/deployments';
import { interventionScenarios } from './__testUtils__/argocdScenarios/interventions';
import { obstacleScenarios } from './__testUtils__/argocdScenarios/obstacles';
import { rollbackScenarios } from './__testUtils__/argocdScenarios/rollbacks';
import { safeguardScenarios } from './__testUtils__/argocdScenarios/safeguards';
import { Integration } from './__testUtils__/argocdScenarios/Scenario';
import { ScenarioSuite } from './__testUtils__/argocdScenarios/ScenarioSuite';

jest.setTimeout(120_000);

/** The release suite runs the failures with or without automated sync, whichever they do not list. */
const isRelease = process.env.PROMOTIONS_ARGOCD_CASES === 'release';
const WITH_AND_WITHOUT: Integration[] = [
  'argocd-sync',
  'argocd-sync-and-auto-sync',
];

// Start the slowest first.
const failures = [...rollbackScenarios, ...obstacleScenarios];
const scenarios = isRelease
  ? failures.map(scenario => ({
      ...scenario,
      integrations: WITH_AND_WITHOUT.filter(
        item => !scenario.integrations.includes(item),
      ),
    }))
  : [
      ...failures,
      ...interventionScenarios,
      ...safeguardScenarios,
      ...deploymentScenarios,
    ];
const cases = [
  ...scenarios.filter(({ exclusive }) => !exclusive),
  ...scenarios.filter(({ exclusive }) => exclusive),
]
  .flatMap(scenario =>
    scenario.integrations.map(integration => ({ scenario, integration })),
  )
  .map((item, index) => ({ ...item, name: `shop-${index}` }));

const suite = new ScenarioSuite(cases);

beforeAll(() => suite.start({ persistHealth: !isRelease }));
afterAll(() => suite.stop());

it.concurrent.each(
  cases.map(item => [item.scenario.title, item.integration, item] as const),
)('%s (%s)', (_title, _integration, item) => suite.run(item), 360_000);
