import { stringify } from 'yaml';
import { FIRST_VERSION } from './Service';

export const STAGES = ['dev', 'staging', 'prod'] as const;
export type StageName = (typeof STAGES)[number];

/** An entry of a kustomization's `images`, without its name. */
export interface ImageOverride {
  newName?: string;
  newTag?: string;
  digest?: string;
}

export interface Layout {
  /** Each defaults to the tag of the first version. With `null`, the overlay inherits the tag of the base. */
  overlays?: Partial<Record<StageName, ImageOverride | null>>;
  /** Adds a Job with the service's image, whose finished pods stay in the cluster. */
  job?: 'CronJob' | 'PreSync';
}

export const overlayPath = (stage: StageName) =>
  `app/${stage}/kustomization.yaml`;

/** Returns the files of a Kustomize base and of an overlay for each stage. */
export function manifests(image: string, { overlays = {}, job }: Layout) {
  const containers = [{ name: 'app', image: `${image}:${FIRST_VERSION}` }];
  const labels = { app: 'web' };
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      replicas: 1,
      strategy: { type: 'Recreate' },
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    },
  };
  const spec = { template: { spec: { restartPolicy: 'Never', containers } } };
  const jobs = {
    CronJob: {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: 'report' },
      spec: { schedule: '@daily', jobTemplate: { spec } },
    },
    PreSync: {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: {
        name: 'migrate',
        annotations: { 'argocd.argoproj.io/hook': 'PreSync' },
      },
      spec,
    },
  };
  const files: Record<string, string> = {
    'app/base/kustomization.yaml': 'resources: [workloads.yaml]\n',
    'app/base/workloads.yaml': [deployment, ...(job ? [jobs[job]] : [])]
      .map(resource => stringify(resource))
      .join('---\n'),
  };
  for (const stage of STAGES) {
    const { [stage]: override = { newTag: FIRST_VERSION } } = overlays;
    files[overlayPath(stage)] = stringify({
      resources: ['../base'],
      images: override ? [{ name: image, ...override }] : undefined,
    });
  }
  return files;
}
