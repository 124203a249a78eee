/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['suite.run'] }] */
import { deploymentScenarios } from './__testUtils__/argocdScenarios/deployments';
import { interventionScenarios } from './__testUtils__/argocdScenarios/interventions';
import { obstacleScenarios } from './__testUtils__/argocdScenarios/obstacles';
import { rollbackScenarios } from './__testUtils__/argocdScenarios/rollbacks';
import { safeguardScenarios } from './__testUtils__/argocdScenarios/safeguards';
import {
  Integration,
  Scenario,
  Transport,
} from './__testUtils__/argocdScenarios/Scenario';
import { ScenarioSuite } from './__testUtils__/argocdScenarios/ScenarioSuite';

jest.setTimeout(120_000);

const selection = process.env.PROMOTIONS_ARGOCD_CASES;
const WITH_AND_WITHOUT: Integration[] = [
  'argocd-sync',
  'argocd-sync-and-auto-sync',
];

// Start the slowest first.
const failures = [...rollbackScenarios, ...obstacleScenarios];
const all = [
  ...failures,
  ...interventionScenarios,
  ...safeguardScenarios,
  ...deploymentScenarios,
];

function expand(
  scenarios: Scenario[],
  transport: Transport,
  select: (scenario: Scenario) => Integration[],
) {
  return scenarios.flatMap(scenario =>
    select(scenario).map(integration => ({ scenario, integration, transport })),
  );
}

function selectCases() {
  if (selection === 'release') {
    // The failures with or without automated sync, whichever they do not list.
    return expand(failures, 'kubernetes', ({ integrations }) =>
      WITH_AND_WITHOUT.filter(it => !integrations.includes(it)),
    );
  }
  if (selection === 'api') {
    // Updates need Kubernetes, and events use no transport.
    return expand(
      all.filter(it => !it.byUpdate),
      'api',
      ({ integrations }) =>
        integrations.length > 0
          ? integrations.filter(
              it => it !== 'notifications' && it !== 'polling',
            )
          : ['argocd-sync'],
    );
  }
  return [
    ...expand(all, 'kubernetes', it => it.integrations),
    ...expand(all, 'api', it => (it.overApi ? [it.overApi] : [])),
  ];
}

const cases = selectCases()
  .sort((a, b) => Number(!b.scenario.exclusive) - Number(!a.scenario.exclusive))
  .map((item, index) => ({ ...item, name: `shop-${index}` }));

const suite = new ScenarioSuite(cases);

beforeAll(() => suite.start({ persistHealth: !selection }));
afterAll(() => suite.stop());

it.concurrent.each(
  cases.map(
    item =>
      [item.scenario.title, item.integration, item.transport, item] as const,
  ),
)(
  '%s (%s, %s)',
  (_title, _integration, _transport, item) => suite.run(item),
  360_000,
);
