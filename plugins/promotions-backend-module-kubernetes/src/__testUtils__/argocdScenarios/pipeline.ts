import { ARGOCD_NAMESPACE } from '../ArgoCd';
import { VALUES_FILE } from './chart';
import { CLUSTERS, Integration, Scenario, Transport } from './Scenario';

export const STAGE = 'prod';

const WITH_STEP: Integration[] = [
  'argocd-sync',
  'argocd-sync-and-condition',
  'argocd-sync-and-auto-sync',
];
const WITH_CONDITION: Integration[] = [
  'argocd-sync-and-condition',
  'auto-sync',
];

/** Returns the document of a pipeline whose first stage commits the version to git. */
export function pipelineDocument(options: {
  name: string;
  repository: string;
  integration: Integration;
  scenario: Scenario;
  transport: Transport;
}): string {
  const { name, repository, integration, scenario } = options;
  const applications = {
    cluster: CLUSTERS[options.transport],
    namespace: ARGOCD_NAMESPACE,
    ...(scenario.byLabel ? { selector: `shop=${name}` } : { name }),
  };
  const version = '${{ freight.version }}';
  const steps = [
    { uses: 'git-clone', with: { url: repository } },
    { uses: 'yaml-update', with: { path: VALUES_FILE, set: { tag: version } } },
    { uses: 'git-commit', with: { message: `Deploy ${version}` } },
    { uses: 'git-push' },
    ...(WITH_STEP.includes(integration)
      ? [
          {
            uses: 'argocd-sync',
            with: applications,
            retry: { timeout: scenario.timeout },
          },
        ]
      : []),
  ];
  const update = {
    uses: 'argocd-update',
    with: { ...applications, sources: [{ parameters: { tag: version } }] },
  };
  const health = {
    healthy: ['Healthy'],
    conditions: [{ type: 'Healthy', uses: 'argocd', with: applications }],
  };
  const stage = {
    name: STAGE,
    targets: [{ name: 'eu' }],
    promotion: { steps: scenario.byUpdate ? [update] : steps },
    ...(WITH_CONDITION.includes(integration) && health),
  };
  const next = scenario.nextStage?.(options);
  return JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: { stages: next ? [stage, next] : [stage] },
  });
}
