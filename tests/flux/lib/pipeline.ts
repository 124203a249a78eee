import { Layout } from './layouts';
import { Recipe } from './Recipe';
import { ScenarioCase } from './Scenario';

/** Returns the `spec` of a case's pipeline. */
export function createPipelineSpec(
  item: ScenarioCase,
  recipe: Recipe,
  layout: Layout,
  chartsUrl: string,
): object {
  if (layout.hasDev) {
    return recipe.object('Pipeline').spec!;
  }
  return {
    ...(layout.promotesCharts && subscribeToChart(chartsUrl, item.component)),
    stages: [
      {
        name: 'prod',
        targets: [{ name: 'prod' }],
        ...connectStage(item, recipe, layout),
      },
    ],
  };
}

export function subscribeToChart(repository: string, chart: string) {
  return {
    origins: [
      { name: 'default', subscriptions: [{ chart: { repository, chart } }] },
    ],
  };
}

function connectStage(
  { integration, scenario }: ScenarioCase,
  recipe: Recipe,
  layout: Layout,
) {
  const { deployer, field, revisionFrom } = layout;
  const { name, namespace } = deployer.metadata;
  const place = { cluster: 'limited', kind: deployer.kind, namespace, name };
  const promotion = { ...layout.promotion, flux: undefined };
  if (integration === 'events') {
    return { promotion: layout.promotionForEvents ?? promotion };
  }
  if (integration === 'condition') {
    return {
      promotion,
      healthy: ['Healthy'],
      conditions: [
        { type: 'Healthy', uses: 'flux', with: { ...place, revisionFrom } },
      ],
    };
  }
  const version = '${{ freight.version }}';
  const steps = [
    { uses: 'git-clone', with: { url: recipe.repository } },
    {
      uses: 'yaml-update',
      with: { path: field.path, set: { [field.key]: version } },
    },
    { uses: 'git-commit', with: { message: `Deploy ${version}` } },
    { uses: 'git-push' },
    { uses: 'flux-reconcile', with: place },
    { uses: 'compose-output', with: { done: true } },
  ];
  return { promotion: scenario.hasLaterStep ? { steps } : layout.promotion };
}
