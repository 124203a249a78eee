import {
  DEFAULT_NAMESPACE,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { ScmIntegrationRegistry } from '@backstage/integration';
import { ClusterPlace } from '@promotions/backstage-plugin-promotions-common';
import { formatList } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  GrantedRepository,
  isTerminal,
  OutboundRequest,
  ownRepository,
} from '@promotions/backstage-plugin-promotions-node';
import { GrantOptions } from './grants';
import { AddressRules } from './addresses';
import { coversCluster, describeClusterResource } from './clusters';
import { RepositoryCredentials } from './integrationCredentials';
import { forgeApi, isBelow, isGraphqlOf } from './forgeApi';
import { coversHost, coversRepository } from './patterns';
import { servesRegistry } from './registries';
import { coversTopic, isReservedTopic } from './topics';
import {
  hostProblem,
  parseHttpUrl,
  parseRepositoryUrl,
  redactUrl,
} from './urls';
import { describeEntryToAdd, WritablePaths } from './writablePaths';

type RegistryAccess = NonNullable<OutboundRequest['registry']>;

export type GitChange = Parameters<
  NonNullable<GrantedRepository['refusal']>
>[0];

/** An allowed URL with its rules, or the reason for refusal. */
export type Permission =
  | { url: URL; rules: AddressRules; credentials?: RepositoryCredentials }
  | { refusal: string };

/**
 * Grant checks for the pipelines of one entity. They need no network access.
 */
export interface Permissions {
  repository(url: string, options?: { registryPush?: boolean }): Permission;
  /** Returns why the grants' `paths` do not allow a change to a git repository. */
  changeRefusal(repository: URL, change: GitChange): string | undefined;
  url(url: string): Permission;
  /** Checks a URL of the API of the repository's forge. */
  forge(url: string, repository: string): Permission;
  /**
   * Checks a URL of the repository's registry, or of a granted host. The
   * entity's own Git repository does not grant images or charts of the same
   * name.
   */
  registry(url: string, access: RegistryAccess): Permission;
  /**
   * The name pattern of the forge's environments, if deployments are reported
   * to it.
   */
  forgeEnvironment(repository: string): string | undefined;
  /** Whether steps may merge past the branch rules of the repository. */
  allowsBypass(repository: URL): boolean;
  /** Granted secret values by name. */
  secrets: ReadonlyMap<string, string>;
  /** Returns why the secret is not allowed, or undefined if it is. */
  secretRefusal(name: string): string | undefined;
  /** Like `secretRefusal`, for a topic of the events service. */
  topicRefusal(topic: string): string | undefined;
  /** Like `secretRefusal`, for a Kubernetes resource. */
  clusterRefusal(place: ClusterPlace): string | undefined;
}

/**
 * Combines all grants that select the entity. The entity's own repository can
 * always be read.
 */
export function permissionsFor(
  entity: Record<string, unknown>,
  options: GrantOptions & {
    integrations: ScmIntegrationRegistry;
    /**
     * The environments of the stages. If omitted, the grants of all
     * environments apply.
     */
    environments?: ReadonlySet<string | undefined>;
  },
): Permissions {
  // Compute lazily: most callers need only one check.
  const { environments } = options;
  const selecting = options.grants.filter(grant => grant.entities(entity));
  const grants = selecting.filter(
    grant =>
      !grant.environments ||
      !environments ||
      grant.environments.some(name => environments.has(name)),
  );
  const secretNames = () => new Set(grants.flatMap(grant => grant.secrets));
  const describeGrantToAdd = (edit: string) => {
    const elsewhere = selecting
      .filter(grant => !grants.includes(grant))
      .map(
        grant =>
          `"${grant.name}" only in ${formatList(grant.environments ?? [])}`,
      );
    const found = [...grants.map(grant => `"${grant.name}"`), ...elsewhere];
    return `${edit} in a grant of \`promotions.grants\` that selects this entity (${
      found.length > 0 ? `selected by ${found.join(', ')}` : 'selected by none'
    }).`;
  };
  const mayNot = (action: string) =>
    `The pipelines of ${refOf(entity)} may not ${action}.`;
  const notGranted = (action: string, key: string, setting?: string) =>
    `${mayNot(action)} Ask an administrator to ${describeGrantToAdd(
      `add it to \`${key}\`${setting ? `, with \`${setting}\`,` : ''}`,
    )}`;
  const byHost = (url: URL): Permission => {
    const grant = grants
      .flatMap(({ hosts }) => hosts)
      .find(({ host }) => coversHost(host, url));
    return grant
      ? checkHost(url, grant)
      : { refusal: notGranted(`reach the host ${url.host}`, 'hosts') };
  };
  const repository = (
    text: string,
    { orOwn = true, registryPush = false } = {},
  ) =>
    withParsedUrl(text, parseRepositoryUrl, url => {
      const grant = grants
        .flatMap(({ repositories }) => repositories)
        .filter(item => !registryPush || item.allowRegistryPush)
        .find(({ url: pattern }) => coversRepository(pattern, url));
      if (grant) {
        return checkHost(url, grant, grant.credentials);
      }
      if (registryPush) {
        return {
          refusal: notGranted(
            `push to ${redactUrl(url)}`,
            'repositories',
            'allowRegistryPush: true',
          ),
        };
      }
      const own = orOwn && ownRepository(entity, options.integrations);
      return own && coversRepository(own.href, url)
        ? checkHost(url, { allowLoopback: false })
        : {
            refusal: notGranted(
              `reach the repository ${redactUrl(url)}`,
              'repositories',
            ),
          };
    });
  const changeRefusal = (url: URL, { paths, inherited }: GitChange) => {
    const entries = grants
      .flatMap(({ repositories }) => repositories)
      .filter(item => coversRepository(item.url, url));
    const granted = entries.flatMap(item => item.paths ?? []);
    const writable = new WritablePaths(granted, nameOf(entity));
    const { patterns } = writable;
    const denied = inherited ? [] : writable.listDenied(paths);
    if (denied.length === 0 && patterns.length > 0) {
      return undefined;
    }
    const limit =
      patterns.length > 0
        ? `they are limited to ${formatList(patterns)}`
        : 'they may only read it';
    const file = paths?.find(it => denied.includes(it)) ?? 'files';
    const address = redactUrl(url);
    // The first matching entry has the credentials, so the new one must follow it.
    const grant = grants.find(it => it.repositories.includes(entries[0]));
    const entry = describeEntryToAdd(address, denied, nameOf(entity));
    return [
      mayNot(`change ${file} in ${address}: ${limit}`),
      'If the pipeline document is right, ask an administrator to',
      grant
        ? `append ${entry} to \`repositories\` of "${grant.name}" in \`promotions.grants\`.`
        : describeGrantToAdd(`add ${entry} to \`repositories\``),
      'It applies to every entity that the grant selects.',
    ].join(' ');
  };
  return {
    repository,
    changeRefusal,
    forgeEnvironment: text => {
      const granted = repository(text);
      return 'refusal' in granted
        ? undefined
        : grants
            .flatMap(({ repositories }) => repositories)
            .find(
              item =>
                item.deployments && coversRepository(item.url, granted.url),
            )?.deployments;
    },
    allowsBypass: url =>
      grants
        .flatMap(({ repositories }) => repositories)
        .some(item => item.allowBypass && coversRepository(item.url, url)),
    forge: (text, of) => {
      const granted = repository(of);
      if ('refusal' in granted) {
        return granted;
      }
      return withParsedUrl(text, parseHttpUrl, url => {
        const api = forgeApi(granted.url, options.integrations);
        return api && (isBelow(api, url) || isGraphqlOf(api, url))
          ? checkHost(url, granted.rules)
          : {
              refusal: `${redactUrl(
                url,
              )} is not part of the forge API of ${redactUrl(
                granted.url,
              )}. Ask an administrator to set \`apiBaseUrl\` in the integration for ${
                granted.url.host
              }.`,
            };
      });
    },
    registry: (text, { repository: of, push: registryPush }) => {
      const granted = repository(of, { orOwn: false, registryPush });
      if ('refusal' in granted) {
        return granted;
      }
      return withParsedUrl(text, parseHttpUrl, url =>
        servesRegistry(url, granted.url)
          ? checkHost(url, granted.rules)
          : byHost(url),
      );
    },
    url: text => withParsedUrl(text, parseHttpUrl, byHost),
    get secrets() {
      const names = secretNames();
      return new Map([...options.secrets].filter(([name]) => names.has(name)));
    },
    secretRefusal: name =>
      options.secrets.has(name) && secretNames().has(name)
        ? undefined
        : notGranted(`use the secret ${name}`, 'secrets'),
    clusterRefusal: place =>
      grants.some(grant =>
        grant.clusters?.some(part => coversCluster(part, place)),
      )
        ? undefined
        : notGranted(`reach the ${describeClusterResource(place)}`, 'clusters'),
    topicRefusal: topic => {
      if (isReservedTopic(topic)) {
        return `Pipelines may not publish to the topic ${topic}: it is reserved for this plugin. Use another topic.`;
      }
      const topics = grants.flatMap(grant => grant.topics ?? []);
      return topics.some(granted => coversTopic(granted, topic))
        ? undefined
        : notGranted(`publish to the topic ${topic}`, 'topics');
    },
  };
}

function withParsedUrl(
  text: string,
  parse: (text: string) => URL,
  decide: (url: URL) => Permission,
): Permission {
  let url: URL;
  try {
    url = parse(text);
  } catch (error) {
    if (isTerminal(error) && error instanceof Error) {
      return { refusal: error.message };
    }
    throw error;
  }
  return decide(url);
}

function checkHost(
  url: URL,
  { allowLoopback }: AddressRules,
  credentials?: RepositoryCredentials,
): Permission {
  const problem = hostProblem(url, { allowLoopback });
  return problem
    ? { refusal: `The host ${url.host} is ${problem}.` }
    : { url, rules: { allowLoopback }, credentials };
}

export function nameOf(entity: Record<string, unknown>) {
  const { name = 'unknown', namespace = DEFAULT_NAMESPACE } =
    (entity.metadata ?? {}) as { name?: string; namespace?: string };
  return { name, namespace };
}

function refOf(entity: Record<string, unknown>): string {
  const kind = String(entity.kind ?? 'unknown');
  return stringifyEntityRef({ kind, ...nameOf(entity) });
}
