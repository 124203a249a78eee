/*
 * The files and the configuration of the GitOps recipe, for many components.
 * Unlike on the page, an approved promotion to production commits directly, and
 * all components share one grant.
 */
import { stringify } from 'yaml';

export const STAGES = ['dev', 'staging', 'prod'] as const;
export type Stage = (typeof STAGES)[number];

/** How the backend learns the state of Applications. The recipe watches them. */
export type Mode = 'watched' | 'notified';

export const CLUSTER = 'main';
export const NAMESPACE = 'argocd';
export const SENDER = { name: 'argocd', secret: 'the-secret-of-argo-cd' };
export const WEBHOOK_SECRET = 'the-secret-of-the-registry';
export const USERS = { developer: 'ada', approver: 'rita' };
export const GROUP = 'group:default/release';
export const OWNER = 'group:default/shop';

export const PERMISSION_CONFIG = {
  enabled: true,
  promotions: { admins: ['group:default/platform'], releaseManagers: [GROUP] },
};

export const RELEASE_POLICY = {
  name: 'release',
  environments: ['production'],
  gates: [{ name: 'release', approval: { from: [GROUP] } }],
};

export const componentNames = (count: number) =>
  Array.from({ length: count }, (_, n) => `service-${n}`);

/** Versions are numbered from 0. */
export const tagOf = (version: number) => `1.${version}.0`;

export const versionOf = (tag: string) => Number(tag.split('.')[1]);

/** @param host - of the git server and the registry, with the port */
const imageOf = (host: string, component: string) =>
  `${host}/acme/${component}`;

export const annotationsOf = (target: { component: string; stage: Stage }) => ({
  'promotions.entityRef': `component:default/${target.component}`,
  'promotions.stage': target.stage,
});

export const gitOpsUrl = (host: string) => `http://${host}/git/gitops.git`;

/** Returns a component's Kustomize base and overlays. */
export function manifests(
  host: string,
  component: string,
  pinned: { newTag: string; digest: string },
): Record<string, string> {
  const image = imageOf(host, component);
  const labels = { app: component };
  const overlay = stringify({
    resources: ['../base'],
    images: [{ name: image, ...pinned }],
  });
  return {
    [`${component}/base/kustomization.yaml`]: 'resources: [deployment.yaml]\n',
    [`${component}/base/deployment.yaml`]: stringify({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: component },
      spec: {
        selector: { matchLabels: { ...labels } },
        template: {
          metadata: { labels },
          spec: { containers: [{ name: component, image }] },
        },
      },
    }),
    ...Object.fromEntries(
      STAGES.map(stage => [
        `${component}/${stage}/kustomization.yaml`,
        overlay,
      ]),
    ),
  };
}

/** Returns the files of the source repositories, by the path of their URL. */
export function sourceFiles(host: string, components: string[], mode: Mode) {
  const entity = (kind: string, metadata: object, spec: object) =>
    stringify({ apiVersion: 'backstage.io/v1alpha1', kind, metadata, spec });
  const annotations = { 'promotions/pipeline-ref': 'dir:.' };
  const targets = components.map(name => `./${name}/catalog-info.yaml`);
  const files = new Map<string, string>();
  files.set(
    '/acme/all.yaml',
    [
      entity('User', { name: USERS.developer }, { memberOf: [OWNER] }),
      entity('User', { name: USERS.approver }, { memberOf: [GROUP] }),
      entity('Group', { name: 'release' }, { type: 'team', children: [] }),
      entity('Group', { name: 'shop' }, { type: 'team', children: [] }),
      entity('Location', { name: 'components' }, { targets }),
    ].join('---\n'),
  );
  for (const name of components) {
    files.set(
      `/acme/${name}/catalog-info.yaml`,
      entity(
        'Component',
        { name, annotations },
        { type: 'service', owner: OWNER, lifecycle: 'production' },
      ),
    );
    files.set(
      `/acme/${name}/promotions.yaml`,
      pipelineDocument(host, name, mode),
    );
  }
  return files;
}

function pipelineDocument(host: string, component: string, mode: Mode): string {
  const isWatched = mode === 'watched';
  const argocd = { cluster: CLUSTER, name: `${component}-\${{ stage.name }}` };
  return stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: component },
    spec: {
      image: `http://${imageOf(host, component)}`,
      promotion: {
        strategy: 'commit',
        repository: gitOpsUrl(host),
        kustomize: { path: `${component}/\${{ stage.name }}` },
        ...(isWatched && { argocd }),
      },
      stages: STAGES.map(name =>
        isWatched ? { name } : { name, targets: [{ name }] },
      ),
    },
  });
}

export function catalogConfig(host: string) {
  return {
    // The catalog's own periodic work would hide that of Promotions.
    processingInterval: { hours: 24 },
    rules: [{ allow: ['Component', 'Group', 'Location', 'User'] }],
    locations: [{ type: 'url', target: `http://${host}/acme/all.yaml` }],
  };
}

/** Leaves all intervals and limits at their defaults. */
export function promotionsConfig(host: string, mode: Mode) {
  const applications = { cluster: CLUSTER, namespaces: [NAMESPACE] };
  const sender = {
    name: SENDER.name,
    secrets: [SENDER.secret],
    format: 'argocd',
  };
  const url = gitOpsUrl(host);
  const folders = (...paths: string[]) => ({ repositories: [{ url, paths }] });
  return {
    senders: mode === 'notified' ? [sender] : [],
    oci: { webhookSecrets: [WEBHOOK_SECRET] },
    grants: [
      {
        name: 'gitops',
        entities: { kind: 'Component', 'metadata.namespace': 'default' },
        repositories: [
          { url, paths: ['{entity}'], allowLoopback: true },
          { url: `http://${host}/acme/*`, allowLoopback: true },
        ],
        clusters: [applications],
      },
    ],
    environments: [
      { name: 'pre-production', owns: folders('*/dev', '*/staging') },
      {
        name: 'production',
        owns: {
          ...folders('*/prod', '*/prod-*', '*/base'),
          clusters: [{ ...applications, names: ['*-prod', '*-prod-*'] }],
        },
      },
    ],
    policies: [
      {
        name: 'automatic',
        environments: ['pre-production'],
        autoPromotion: true,
      },
      RELEASE_POLICY,
    ],
  };
}
