import { dirname, join, relative, resolve } from 'node:path';
import { parseAllDocuments, parseDocument } from 'yaml';
import { APP_CONFIG, ConfigurationFile } from '../generate/appConfig';
import { InputFile, readIfExists } from '../generate/readInputs';
import { App } from '../install/App';
import { isInBackend } from '../install/backend';
import { BACKEND } from '../install/packages';
import { Workspace } from '../install/Workspace';
import { Io } from '../io';
import { namesProduction } from '../generate/environmentNames';
import { listAt, textAt, valueAt } from './Manifests';

/** The existing configuration that a new pipeline must fit. */
export interface AppSettings {
  /** The name of the production environment. */
  environment: string;
  /** The name of the environment of the stages before production. */
  earlierEnvironment: string;
  /** The policy that requires an approval there for every pipeline. */
  approvalPolicy?: string;
  /** The permission policy's release managers, or else its admins. */
  managers?: string[];
  /** The local files in `catalog.locations`. */
  catalogFiles: string[];
  /** The folder that their targets are relative to. Absent outside an app. */
  backend?: string;
  /** Absent outside an app. */
  local?: LocalApp;
}

/** The existing setup of the app, read from its files. */
export interface LocalApp {
  /** Whether the app loads the file that gets the configuration. */
  loadsConfiguration: boolean;
  /** Absent if the Kubernetes plugin also discovers clusters. */
  clusters?: string[];
  /** Lowercase entity refs. Absent if the catalog also has remote sources. */
  entities?: string[];
  hasModule(name: string): boolean;
  /** Returns the integrations that have credentials for a repository. */
  integrationsFor(url: string): unknown[];
  unsetVariablesIn(configuration: unknown): string[];
}

const OTHER_CONFIGS = ['app-config.local.yaml', 'app-config.production.yaml'];

/** The hosts of integrations that name none. */
const DEFAULT_HOSTS: Record<string, string> = {
  github: 'github.com',
  azure: 'dev.azure.com',
  bitbucketCloud: 'bitbucket.org',
};

/** Reads the file that gets the configuration, and the app-config beside it. */
export async function readAppSettings(
  { file, existing }: ConfigurationFile,
  io: Io,
): Promise<AppSettings> {
  const root = dirname(file);
  const app = valuesOf(await readIfExists(join(root, APP_CONFIG), io));
  const backend = resolve(io.cwd, root, 'packages/backend');
  const promotions = valueAt(valuesOf(existing), 'promotions');
  const names = listAt(promotions, 'environments').map(
    each => textAt(each, 'name') ?? '',
  );
  const environment =
    names.findLast(name => namesProduction([name])) ?? 'production';
  const policy = listAt(promotions, 'policies').find(each =>
    requiresApproval(each, environment),
  );
  const catalogFiles = listAt(app, 'catalog', 'locations')
    .filter(location => textAt(location, 'type') === 'file')
    .map(location => resolve(backend, textAt(location, 'target') ?? ''))
    .map(path => relative(io.cwd, path));
  return {
    environment,
    // Of several environments that own a file, the last one applies. If
    // `pre-production` exists but is not first, extending it could take a file from an
    // earlier environment, so use another name.
    earlierEnvironment:
      names.indexOf('pre-production') > 0 ? 'non-production' : 'pre-production',
    approvalPolicy: textAt(policy, 'name'),
    managers: ['releaseManagers', 'admins']
      .map(role => listAt(app, 'permission', 'promotions', role).map(String))
      .find(members => members.length > 0),
    catalogFiles,
    backend: app ? backend : undefined,
    local: app
      ? await readLocalApp({ file, existing }, catalogFiles, io)
      : undefined,
  };
}

async function readLocalApp(
  { file, existing }: ConfigurationFile,
  catalogFiles: string[],
  io: Io,
): Promise<LocalApp> {
  const root = dirname(file);
  const read = (paths: string[]) =>
    Promise.all(paths.map(path => readIfExists(path, io)));
  const configs = (
    await read([APP_CONFIG, ...OTHER_CONFIGS].map(name => join(root, name)))
  ).map(valuesOf);
  const all = (...key: string[]) => configs.flatMap(it => listAt(it, ...key));
  const locators = all('kubernetes', 'clusterLocatorMethods');
  const hasRemoteEntities =
    configs.some(config => valueAt(config, 'catalog', 'providers')) ||
    all('catalog', 'locations').some(it => textAt(it, 'type') !== 'file');
  const app = new App(resolve(io.cwd, root));
  const backend = Workspace.find(app, 'backend');
  return {
    loadsConfiguration: Boolean(existing),
    clusters: locators.every(it => textAt(it, 'type') === 'config')
      ? locators
          .flatMap(locator => listAt(locator, 'clusters'))
          .flatMap(cluster => textAt(cluster, 'name') ?? [])
      : undefined,
    entities: hasRemoteEntities
      ? undefined
      : (await read(catalogFiles)).flatMap(entityRefsIn),
    hasModule: name =>
      backend !== undefined &&
      isInBackend(app, backend, `${BACKEND}-module-${name}`),
    integrationsFor: url =>
      configs.flatMap(config => integrationsFor(new URL(url), config)),
    unsetVariablesIn: value =>
      [...JSON.stringify(value).matchAll(/\$\{(\w+)\}/g)]
        .map(([, name]) => name)
        .filter(name => !io.env[name]),
  };
}

function entityRefsIn(file: InputFile | undefined): string[] {
  return parseAllDocuments(file?.text ?? '').map(entity => {
    const name = entity.getIn(['metadata', 'name']);
    const namespace = entity.getIn(['metadata', 'namespace']) ?? 'default';
    return `${entity.get('kind')}:${namespace}/${name}`.toLowerCase();
  });
}

/** The backend sends the credentials of an integration only over HTTPS. */
function integrationsFor({ protocol, host }: URL, config: unknown): unknown[] {
  const types = Object.keys(valueAt(config, 'integrations') ?? {});
  return (protocol === 'https:' ? types : []).flatMap(type =>
    listAt(config, 'integrations', type).filter(
      entry =>
        (textAt(entry, 'host') ?? DEFAULT_HOSTS[type]) === host &&
        Object.keys(Object(entry)).some(key => !/^host$|url$/i.test(key)),
    ),
  );
}

function valuesOf(file: InputFile | undefined): unknown {
  return file && parseDocument(file.text).toJS();
}

function requiresApproval(policy: unknown, environment: string): boolean {
  return (
    ['entities', 'stages', 'labels'].every(key => !valueAt(policy, key)) &&
    listAt(policy, 'environments').includes(environment) &&
    listAt(policy, 'gates').some(gate => valueAt(gate, 'approval'))
  );
}
