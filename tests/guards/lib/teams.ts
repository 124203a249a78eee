import { Entity } from '@backstage/catalog-model';
import { stringify } from 'yaml';

export const COMPONENTS = ['orders', 'payments'];
export const STAGES = ['dev', 'staging', 'prod'];
export const FIRST_VERSION = '1.0.0';

/** The members of each group. A component belongs to the group of its name. */
export const GROUPS: Record<string, string[]> = {
  orders: ['olga', 'otto'],
  payments: ['paul'],
  release: ['rita', 'ravi'],
  leads: ['rita'],
  platform: ['adam'],
  visitors: ['vera'],
};

export const sourceUrl = (name: string) =>
  `https://git.example.com/acme/${name}`;

export const documentUrl = (name: string) =>
  `https://documents.example.com/${name}.yaml`;

export const overlayPath = (name: string, stage: string) =>
  `${name}/${stage}/kustomization.yaml`;

export function component(
  name: string,
  { namespace = 'default', repository = sourceUrl(name) } = {},
): Entity {
  const owner = `group:default/${name}`;
  const annotations = {
    'promotions/pipeline-ref': `url:${documentUrl(name)}`,
    'backstage.io/managed-by-location': `url:${repository}/blob/main/catalog-info.yaml`,
  };
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { name, namespace, annotations },
    spec: { type: 'service', lifecycle: 'production', owner },
    relations: [{ type: 'ownedBy', targetRef: owner }],
  };
}

export function groups(): Entity[] {
  return Object.entries(GROUPS).map(([name, members]) => ({
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Group',
    metadata: { name, namespace: 'default' },
    relations: members.map(member => ({
      type: 'hasMember',
      targetRef: `user:default/${member}`,
    })),
  }));
}

/** A base, and an overlay and an Application for each stage. */
export function manifests(name: string, image: string, repoURL: string) {
  const files: Record<string, object> = {
    [`${name}/base/kustomization.yaml`]: { resources: ['deployment.yaml'] },
    [`${name}/base/deployment.yaml`]: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: { template: { spec: { containers: [{ name, image }] } } },
    },
  };
  for (const stage of STAGES) {
    files[overlayPath(name, stage)] = {
      resources: ['../base'],
      images: [{ name: image, newTag: FIRST_VERSION }],
    };
    files[`applications/${name}-${stage}.yaml`] = {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Application',
      metadata: { name: `${name}-${stage}`, namespace: 'argocd' },
      spec: { source: { repoURL, path: `${name}/${stage}` } },
    };
  }
  return Object.fromEntries(
    Object.entries(files).map(([path, value]) => [path, stringify(value)]),
  );
}
