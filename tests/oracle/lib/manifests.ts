import { FIRST_VERSION, formatName, Setup, StageName } from './setup';

export const REPLICAS = 2;
export const KUBERNETES_ID = 'backstage.io/kubernetes-id';
export const NEIGHBOR_IMAGE = 'example.com/acme/worker:7';

const SIDECAR = { name: 'proxy', image: 'example.com/tools/proxy:3' };

/** Short, so that a crashing release can reach it between two events. */
const PROGRESS_DEADLINE_SECONDS = 20;

export const overlayPath = (stage: StageName) => `${stage}/kustomization.yaml`;

export function buildOverlay(image: string, version: string): string {
  return `resources: [all.json]\nimages:\n  - name: ${image}\n    newTag: ${version}\n`;
}

/** Returns the files of a repository. `dev` also has a neighbor, `worker`. */
export function buildFiles(setup: Setup, image: string) {
  const replicas = setup.hasReplicasInGit ? REPLICAS : undefined;
  const web = buildDeployment('web', image, replicas, SIDECAR);
  const labels = { [KUBERNETES_ID]: formatName(setup) };
  const list = (...items: Array<{ metadata: object }>) =>
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: items.map(it => ({ ...it, metadata: { ...it.metadata, labels } })),
    });
  return {
    'dev/all.json': list(
      setup.hasRollout ? convertToRollout(web) : web,
      buildDeployment('worker', NEIGHBOR_IMAGE, 1),
    ),
    'prod/all.json': list(buildDeployment('web', image, 1)),
    [overlayPath('dev')]: buildOverlay(image, FIRST_VERSION),
    [overlayPath('prod')]: buildOverlay(image, FIRST_VERSION),
  };
}

export function buildDeployment(
  name: string,
  image: string,
  replicas?: number,
  ...sidecars: object[]
) {
  const labels = { app: name };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas,
      progressDeadlineSeconds: PROGRESS_DEADLINE_SECONDS,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name, image }, ...sidecars] },
      },
    },
  };
}

function convertToRollout(deployment: ReturnType<typeof buildDeployment>) {
  const steps = [{ setWeight: 50 }, { pause: {} }];
  return {
    ...deployment,
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Rollout',
    spec: { ...deployment.spec, strategy: { canary: { steps } } },
  };
}
