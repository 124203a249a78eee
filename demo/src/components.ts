import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseAllDocuments } from 'yaml';

const PACKAGE = dirname(require.resolve('@promotions/demo/package.json'));

/** A deployment target in the simulated cluster. */
export interface DemoTarget {
  stage: string;
  /** Also the name of its directory in the deployment repository. */
  name: string;
  /** The health check fails until a user fixes it. */
  brokenAtFirst?: boolean;
}

/** A demo component. Its files are in `components/<name>`. */
export interface DemoComponent {
  name: string;
  entityRef: string;
  /** Empty if the component is not deployed. */
  targets: DemoTarget[];
  /** Releases are pushed to the registry as well. */
  image?: boolean;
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

export const components: DemoComponent[] = [
  component('podinfo', [target('dev'), target('staging'), target('prod')]),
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
  component('ledger', [target('dev'), target('staging'), target('prod')]),
  component('billing', [target('dev'), target('staging'), target('prod')]),
  component('receipts', [target('staging'), target('prod')], { image: true }),
  component('newsletter', []),
];

/** The components that have deployment targets. */
export const deployed = components.filter(({ targets }) => targets.length > 0);

/** A component whose pipeline comes from the template. */
export interface TemplatedComponent {
  name: string;
  owner: string;
}

export function templatedComponents(): TemplatedComponent[] {
  const catalog = readFileSync(join(PACKAGE, 'catalog/fleet.yaml'), 'utf8');
  return parseAllDocuments(catalog).map(document => {
    const { metadata, spec } = document.toJS();
    return { name: metadata.name, owner: spec.owner };
  });
}

/** A repository's URL on the simulated GitHub, for which Backstage links commits. */
export function cloneUrl(gitUrl: string, repository: string): string {
  return `${gitUrl.replace('localhost', '127.0.0.1')}/git/${repository}.git`;
}

/** Directory with the initial files of a component's repository. */
export function filesOf(name: string, kind: 'source' | 'deploy'): string {
  return join(PACKAGE, 'components', name, kind);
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
