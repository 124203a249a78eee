import { dirname, join } from 'node:path';

const PACKAGE = dirname(require.resolve('@promotions/demo/package.json'));

/** A deployment target in the simulated cluster. */
export interface DemoTarget {
  stage: string;
  /** Also the name of its directory in the deployment repository. */
  name: string;
  /** The health check fails until a user fixes it. */
  brokenAtFirst?: boolean;
}

/** A demo component. Its files are in `components/<name>`, or in `components/templated`. */
export interface DemoComponent {
  name: string;
  entityRef: string;
  /** Empty if the component is not deployed. */
  targets: DemoTarget[];
  /** Follows the GitOps recipe: its releases are images, which Argo CD deploys. */
  isRecipe?: boolean;
  /** Its pipeline comes from the template, and its entity from `catalog/fleet.yaml`. */
  isTemplated?: boolean;
  /** Replaces the version in its initial files. */
  firstVersion?: string;
}

const component = (
  name: string,
  targets: DemoTarget[],
  more: Partial<DemoComponent> = {},
): DemoComponent => ({
  name,
  entityRef: `component:default/${name}`,
  targets,
  ...more,
});

const target = (stage: string, name = stage): DemoTarget => ({ stage, name });

const LINEAR = [target('dev'), target('staging'), target('prod')];

/** The components whose pipelines come from the template. */
export const templated = Object.entries({
  accounts: '3.4.0',
  cart: '2.5.0',
  inventory: '1.10.0',
  mailer: '4.2.0',
}).map(([name, firstVersion]) =>
  component(name, LINEAR, { isTemplated: true, firstVersion }),
);

export const components: DemoComponent[] = [
  component('orders', LINEAR, { isRecipe: true }),
  component('podinfo', LINEAR),
  component('checkout', [
    target('dev'),
    target('staging-a'),
    { ...target('staging-b'), brokenAtFirst: true },
    target('prod'),
  ]),
  component('search', [
    target('dev'),
    target('staging'),
    target('prod', 'eu'),
    target('prod', 'us'),
  ]),
  component('ledger', LINEAR),
  component('billing', LINEAR),
  component('newsletter', []),
  ...templated,
];

/** The components that have deployment targets. */
export const deployed = components.filter(({ targets }) => targets.length > 0);

/** A repository's URL on the simulated GitHub, for which Backstage links commits. */
export function cloneUrl(gitUrl: string, repository: string): string {
  return `${gitUrl.replace('localhost', '127.0.0.1')}/git/${repository}.git`;
}

/** Directory with the initial files of a component's repository. */
export function filesOf(
  { name, isTemplated }: DemoComponent,
  kind: 'source' | 'deploy',
): string {
  return join(PACKAGE, 'components', isTemplated ? 'templated' : name, kind);
}

/** Path of the file that names a target's version, in the deployment repository. */
export function versionFile({ isRecipe }: DemoComponent, { name }: DemoTarget) {
  return `${name}/${isRecipe ? 'kustomization' : 'values'}.yaml`;
}

/** Name of the Argo CD Application that deploys a target. */
export function applicationName(
  { name }: DemoComponent,
  { stage }: DemoTarget,
) {
  return `${name}-${stage}`;
}

/** Name of a component's deployment repository. */
export function deployRepository({ name }: Pick<DemoComponent, 'name'>) {
  return `${name}-deploy`;
}

/** @throws Error that lists the components if the name is unknown */
export function findComponent(name: unknown): DemoComponent {
  const found = components.find(candidate => candidate.name === name);
  if (!found) {
    const names = components.map(candidate => candidate.name).join(', ');
    throw new Error(
      `Unknown component "${name}". Available components: ${names}.`,
    );
  }
  return found;
}
