import { stringifyEntityRef } from '@backstage/catalog-model';
import { ScmIntegrationRegistry } from '@backstage/integration';
import { ClusterPlace } from '@promotions/backstage-plugin-promotions-common';
import { listed } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  isTerminal,
  ownRepository,
} from '@promotions/backstage-plugin-promotions-node';
import { GrantOptions } from './grants';
import { AddressRules } from './addresses';
import { coversCluster, shownPlace } from './clusters';
import { RepositoryCredentials } from './integrationCredentials';
import { forgeApi, isBelow } from './forgeApi';
import { coversHost, coversRepository } from './patterns';
import { servesRegistry } from './registries';
import { coversTopic, isOwnTopic } from './topics';
import {
  hostProblem,
  parseHttpUrl,
  parseRepositoryUrl,
  shownUrl,
} from './urls';

/** What may be done, or the sentence that says why not. */
export type Permission =
  | { url: URL; rules: AddressRules; credentials?: RepositoryCredentials }
  | { refusal: string };

/** What the pipelines of one entity may reach, as far as can be told without asking the network. */
export interface Permissions {
  repository(url: string): Permission;
  url(url: string): Permission;
  /** An address of the API of the forge that has the repository. */
  forge(url: string, repository: string): Permission;
  /**
   * An address of the registry that has the repository, or of a granted host.
   * The entity's own git repository opens no images or charts of the same name.
   */
  registry(url: string, repository: string): Permission;
  /** How the forge of the repository names environments, if it is told of deployments. */
  forgeEnvironment(repository: string): string | undefined;
  /** By name, with what they are. */
  secrets: ReadonlyMap<string, string>;
  /** Why the secret may not be had; nothing where it may. */
  secretRefusal(name: string): string | undefined;
  /** The same of a topic of the events service. */
  topicRefusal(topic: string): string | undefined;
  /** The same of a place in a Kubernetes cluster. */
  clusterRefusal(place: ClusterPlace): string | undefined;
}

/**
 * The grants whose filter selects the entity hold together; beside them there
 * is the entity's own repository.
 */
export function permissionsFor(
  entity: Record<string, unknown>,
  options: GrantOptions & {
    integrations: ScmIntegrationRegistry;
    /** That the stages belong to; absent: whatever a stage may be granted. */
    environments?: ReadonlySet<string | undefined>;
  },
): Permissions {
  // Little is found out before it is asked for: most calls want one thing.
  const { environments } = options;
  const selecting = options.grants.filter(grant => grant.entities(entity));
  const grants = selecting.filter(
    grant =>
      !grant.environments ||
      !environments ||
      grant.environments.some(name => environments.has(name)),
  );
  const secretNames = () => new Set(grants.flatMap(grant => grant.secrets));
  const lacks = (what: string, key: string) => {
    const elsewhere = selecting
      .filter(grant => !grants.includes(grant))
      .map(
        grant => `"${grant.name}" only in ${listed(grant.environments ?? [])}`,
      );
    const found = [...grants.map(grant => `"${grant.name}"`), ...elsewhere];
    return `The pipelines of ${refOf(
      entity,
    )} may not ${what}. They lack a grant that lists it: ask an administrator to add it to \`${key}\` in a grant of \`promotions.grants\` that selects this entity (${
      found.length > 0 ? `selected by ${found.join(', ')}` : 'selected by none'
    }).`;
  };
  const byHost = (url: URL): Permission => {
    const grant = grants
      .flatMap(({ hosts }) => hosts)
      .find(({ host }) => coversHost(host, url));
    return grant
      ? checked(url, grant)
      : { refusal: lacks(`reach the host ${url.host}`, 'hosts') };
  };
  const repository = (text: string, { orOwn = true } = {}) =>
    reading(text, parseRepositoryUrl, url => {
      const grant = grants
        .flatMap(({ repositories }) => repositories)
        .find(({ url: pattern }) => coversRepository(pattern, url));
      if (grant) {
        return checked(url, grant, grant.credentials);
      }
      const own = orOwn && ownRepository(entity, options.integrations);
      return own && coversRepository(own.href, url)
        ? checked(url, { allowLoopback: false })
        : {
            refusal: lacks(
              `reach the repository ${shownUrl(url)}`,
              'repositories',
            ),
          };
    });
  return {
    repository,
    forgeEnvironment: text => {
      const granted = repository(text);
      return 'refusal' in granted
        ? undefined
        : grants
            .flatMap(({ repositories }) => repositories)
            .find(
              one => one.deployments && coversRepository(one.url, granted.url),
            )?.deployments;
    },
    forge: (text, of) => {
      const granted = repository(of);
      if ('refusal' in granted) {
        return granted;
      }
      return reading(text, parseHttpUrl, url => {
        const api = forgeApi(granted.url, options.integrations);
        return api && isBelow(api, url)
          ? checked(url, granted.rules)
          : {
              refusal: `${shownUrl(
                url,
              )} does not belong to the API of the forge of ${shownUrl(
                granted.url,
              )}. Ask an administrator to configure the integration of ${
                granted.url.host
              } with its \`apiBaseUrl\`.`,
            };
      });
    },
    registry: (text, of) => {
      const granted = repository(of, { orOwn: false });
      if ('refusal' in granted) {
        return granted;
      }
      return reading(text, parseHttpUrl, url =>
        servesRegistry(url, granted.url)
          ? checked(url, granted.rules)
          : byHost(url),
      );
    },
    url: text => reading(text, parseHttpUrl, byHost),
    get secrets() {
      const names = secretNames();
      return new Map([...options.secrets].filter(([name]) => names.has(name)));
    },
    secretRefusal: name =>
      options.secrets.has(name) && secretNames().has(name)
        ? undefined
        : lacks(`use the secret ${name}`, 'secrets'),
    clusterRefusal: place =>
      grants.some(grant =>
        grant.clusters?.some(part => coversCluster(part, place)),
      )
        ? undefined
        : lacks(`reach the ${shownPlace(place)}`, 'clusters'),
    topicRefusal: topic => {
      if (isOwnTopic(topic)) {
        return `Pipelines may not publish to the topic ${topic}: it belongs to promotions themselves. Use another one.`;
      }
      const topics = grants.flatMap(grant => grant.topics ?? []);
      return topics.some(granted => coversTopic(granted, topic))
        ? undefined
        : lacks(`publish to the topic ${topic}`, 'topics');
    },
  };
}

function reading(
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

function checked(
  url: URL,
  { allowLoopback }: AddressRules,
  credentials?: RepositoryCredentials,
): Permission {
  const problem = hostProblem(url, { allowLoopback });
  return problem
    ? { refusal: `The host ${url.host} is ${problem}.` }
    : { url, rules: { allowLoopback }, credentials };
}

function refOf(entity: Record<string, unknown>): string {
  const { name, namespace } = (entity.metadata ?? {}) as {
    name?: string;
    namespace?: string;
  };
  return stringifyEntityRef({
    kind: String(entity.kind ?? 'unknown'),
    namespace,
    name: name ?? 'unknown',
  });
}
