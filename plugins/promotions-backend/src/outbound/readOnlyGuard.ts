import { ClusterPlace } from '@promotions/backstage-plugin-promotions-common';
import { OutboundRequest } from '@promotions/backstage-plugin-promotions-node';
import { Environments } from './environments/Environments';
import { ownsRepository } from './environments/ownership';
import { describeClusterResource } from './clusters';
import { RepositoryCredentials } from './integrationCredentials';
import { GitChange, Permissions } from './permissions';
import { parseRepositoryUrl, redactUrl } from './urls';

type Change = GitChange & {
  url: URL;
  /** The credentials of the grant that allowed the repository. */
  credentials?: RepositoryCredentials;
  registryPush?: boolean;
};

/** Servers that honor these headers treat a GET as the named method. */
const METHOD_OVERRIDE = /^x-(http-method(-override)?|method-override)$/i;

export type ReadOnlyGuard = ReturnType<typeof readOnlyGuard>;

/**
 * Limits the writes of a read-only task to those of a stage that belongs to no
 * environment. Each function returns why the write is refused.
 *
 * @param common - the grants that are not limited to environments
 * @param reason - why the task is read-only
 * @param allowedSecrets - the secrets that the task may use nevertheless
 */
export function readOnlyGuard(
  environments: Environments,
  common: Permissions,
  reason: string,
  allowedSecrets: readonly string[] = [],
) {
  const reach = environments.reachOf(new Set(), () => reason);
  const reserved = (subject: string, isReserved: unknown) =>
    isReserved
      ? `${subject} is granted only to the environment. ${reason}`
      : undefined;

  const ownedSecret = (name: string) =>
    reach.secret(name) ??
    reserved(`The secret ${name}`, common.secretRefusal(name));

  /** The API of a forge does not say which files a request changes. */
  const forge = (repository: string) => {
    const url = parseRepositoryUrl(repository);
    return environments.all.some(item => ownsRepository(item, url, 'part'))
      ? `An environment owns files or branches of ${redactUrl(url)}. ${reason}`
      : reserved(redactUrl(url), 'refusal' in common.repository(repository));
  };

  return {
    request(url: URL, request: OutboundRequest) {
      if (!isWrite(request)) {
        return undefined;
      }
      // With an owned secret, a request to any address may change the environment.
      const secret = allowedSecrets.find(ownedSecret);
      if (secret !== undefined) {
        return `A task that uses the secret ${secret} may only send GET and HEAD requests now. ${reason}`;
      }
      if (request.registry) {
        const granted = common.registry(url.href, request.registry);
        return reach.url(url) ?? reserved(url.host, 'refusal' in granted);
      }
      return request.forge
        ? forge(request.forge.repository)
        : (reach.url(url) ??
            reserved(url.host, 'refusal' in common.url(url.href)));
    },
    change({ credentials, registryPush, ...change }: Change) {
      const granted = common.repository(change.url.href, { registryPush });
      return (
        reach.change(change) ??
        reserved(
          redactUrl(change.url),
          'refusal' in granted ||
            granted.credentials !== credentials ||
            (!registryPush && common.changeRefusal(change.url, change)),
        )
      );
    },
    cluster: (place: ClusterPlace) =>
      reach.cluster(place) ??
      reserved(
        `The ${describeClusterResource(place)}`,
        common.clusterRefusal(place),
      ),
    topic: (topic: string) =>
      reach.topic(topic) ??
      reserved(`The topic ${topic}`, common.topicRefusal(topic)),
    /** An edited task could send a secret anywhere, so using one counts as a write. */
    secret: (name: string) =>
      allowedSecrets.includes(name) ? undefined : ownedSecret(name),
  };
}

export function isWrite({
  method = 'GET',
  headers = {},
}: OutboundRequest): boolean {
  return (
    !['GET', 'HEAD'].includes(method.toUpperCase()) ||
    Object.keys(headers).some(name => METHOD_OVERRIDE.test(name))
  );
}
