export const IMAGE = 'example.com/acme/shop';
export const OVERLAY = 'shop/kustomization.yaml';
export const MANIFESTS = 'shop/all.json';

export const PAUSE = { pause: {} };

/** Measures the score of the namespace: it passes from 95, fails below 50, and is otherwise inconclusive. */
export const ANALYSIS = {
  analysis: {
    templates: [{ templateName: 'score', clusterScope: true }],
    args: [
      {
        name: 'place',
        valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } },
      },
    ],
  },
};

export function buildAnalysisTemplate(url: string) {
  const metric = {
    name: 'success-rate',
    initialDelay: '15s',
    successCondition: 'result >= 95',
    failureCondition: 'result < 50',
    provider: { web: { url: `${url}/{{args.place}}`, jsonPath: '{$.score}' } },
  };
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'ClusterAnalysisTemplate',
    metadata: { name: 'score' },
    spec: { args: [{ name: 'place' }], metrics: [metric] },
  };
}

export function buildRollout(strategy: object, name = 'web') {
  const labels = { app: name };
  return {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Rollout',
    metadata: { name },
    spec: {
      replicas: 4,
      strategy,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name, image: IMAGE, args: ['--workers=1'] }] },
      },
    },
  };
}

/** A canary that gets a quarter of the traffic, and then runs the steps. */
export function buildCanary(...steps: object[]) {
  return buildRollout({ canary: { steps: [{ setWeight: 25 }, ...steps] } });
}

export function buildBlueGreen(options: object) {
  const blueGreen = { activeService: 'web', scaleDownDelaySeconds: 1 };
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web' },
      spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
    },
    buildRollout({ blueGreen: { ...blueGreen, ...options } }),
  ];
}

export const POST_SYNC_HOOK = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: {
    name: 'smoke',
    annotations: { 'argocd.argoproj.io/hook': 'PostSync' },
  },
  spec: {
    template: {
      spec: {
        restartPolicy: 'Never',
        containers: [{ name: 'smoke', image: 'curl:8' }],
      },
    },
  },
};

/** The files of a repository in which 1.0.0 runs. */
export function buildFiles(items: object[]) {
  return {
    [MANIFESTS]: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    [OVERLAY]: `resources: [all.json]\nimages:\n  - name: ${IMAGE}\n    newTag: 1.0.0\n`,
  };
}
