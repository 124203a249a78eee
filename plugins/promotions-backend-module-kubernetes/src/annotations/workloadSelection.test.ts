import { ConfigReader } from '@backstage/config';
import { readWorkloadSettings } from './settings';
import { readWorkloadSelection, WorkloadSelection } from './workloadSelection';

const entity = {
  metadata: {
    annotations: {
      'backstage.io/kubernetes-id': 'shop',
      'backstage.io/kubernetes-cluster': 'eu',
    },
  },
  relations: [{ type: 'dependsOn', targetRef: 'resource:default/us' }],
};

it.each([
  ['singleTenant', ['eu']],
  ['multiTenant', ['eu', 'us', 'asia']],
  ['catalogRelation', ['us']],
])('selects the clusters of the Kubernetes tab with %s', (type, expected) => {
  const settings = readWorkloadSettings(
    new ConfigReader({
      kubernetes: { serviceLocatorMethod: { type } },
      promotions: {
        kubernetes: { annotations: { clusters: ['*'], namespaces: ['*'] } },
      },
    }),
  )!;
  const { includes } = readWorkloadSelection(
    entity,
    settings,
  ) as WorkloadSelection;

  expect(['eu', 'us', 'asia'].filter(cluster => includes({ cluster }))).toEqual(
    expected,
  );
});
