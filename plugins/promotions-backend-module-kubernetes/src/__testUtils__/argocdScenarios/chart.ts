import { listen, RunningServer } from '@promotions/testkit/http';
import { execFile } from 'node:child_process';
import { createReadStream } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';

export const APP_IMAGE = 'example.com/shop';
export const MIGRATION_IMAGE = 'example.com/migration';
export const VALUES_FILE = 'chart/values.yaml';

const MANIFESTS = `{{- if .Values.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: '${APP_IMAGE}:{{ .Values.tag }}' }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
{{- end }}
`;

/** A Helm chart with a one-replica Deployment and a volume claim. */
export const CHART = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 0.7.0\n',
  'chart/templates/shop.yaml': MANIFESTS,
  [VALUES_FILE]: 'enabled: true\ntag: 0.1.0\n',
};

/** Makes the chart render nothing. */
export const TYPO = {
  'chart/templates/shop.yaml': MANIFESTS.replace('.enabled', '.enabeld'),
};

export const MIGRATION_HOOK = {
  'chart/templates/migration.yaml': `apiVersion: batch/v1
kind: Job
metadata:
  name: migration
  annotations: { argocd.argoproj.io/hook: PreSync }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: job, image: '${MIGRATION_IMAGE}:{{ .Values.tag }}' }]
`,
};

/** Runs once the Deployment is healthy, so a sync waits for that. */
export const SMOKE_TEST_HOOK = {
  'chart/templates/smoke-test.yaml': MIGRATION_HOOK[
    'chart/templates/migration.yaml'
  ].replace('PreSync', 'PostSync'),
};

/** A simulated Argo Rollout, which pauses at version 2.0.0. */
export const CANARY = {
  'chart/templates/canary.yaml': `apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata: { name: canary }
spec: {}
status:
  phase: {{ eq .Values.tag "2.0.0" | ternary "Paused" "Healthy" }}
`,
};

export const CRON_JOB = {
  'chart/templates/report.yaml': `apiVersion: batch/v1
kind: CronJob
metadata: { name: report }
spec:
  schedule: 0 0 29 2 *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{ name: job, image: example.com/report:1 }]
`,
};

export const CART_IMAGE = 'example.com/cart:9';

/** Another team's Deployment, which is Degraded as soon as it is not ready. */
export const CART = {
  'chart/templates/cart.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: cart }
spec:
  progressDeadlineSeconds: 1
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      containers: [{ name: cart, image: '${CART_IMAGE}' }]
`,
};

/** No controller gives it an address, so it stays Progressing. */
export const INGRESS = {
  'chart/templates/ingress.yaml': `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  defaultBackend: { service: { name: web, port: { number: 80 } } }
`,
};

/** Packages the chart of a checkout, and serves it as a Helm repository. */
export async function serveChart(checkout: string): Promise<RunningServer> {
  const folder = join(checkout, '../charts');
  const helm = (...args: string[]) => promisify(execFile)('helm', args);
  await helm('package', join(checkout, 'chart'), '--destination', folder);
  await helm('repo', 'index', folder);
  return listen(
    (request, response) =>
      createReadStream(join(folder, basename(request.url ?? '')))
        .on('error', () => response.writeHead(404).end())
        .pipe(response),
    { port: 0, host: '127.0.0.1' },
  );
}
