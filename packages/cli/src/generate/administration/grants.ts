import {
  grantedCluster,
  grantedHost,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { nonEmpty, unique } from '../lists';
import { Needs, WHOLE_REPOSITORY } from '../Needs';

export const ALL_PATHS = '**';

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;

/** Whether a URL is free of placeholders, wildcards and credentials. */
export function isGrantable(url: string): boolean {
  return (
    /^https?:\/\/[\w.:[\]-]+(\/[\w.~%+/-]*)?$/.test(url) && URL.canParse(url)
  );
}

/** Whether the backend accepts the names. A placeholder would stop its start. */
export function isGrantableCluster(need: {
  cluster: string;
  namespace: string;
  names?: string[];
}): boolean {
  const { cluster, namespace, names } = need;
  return (
    !cluster.includes('${') &&
    grantedCluster.safeParse({ cluster, namespaces: [namespace], names })
      .success
  );
}

function loopback(url: string) {
  return LOOPBACK.test(new URL(url).hostname) ? { allowLoopback: true } : {};
}

const placeOf = (need: { cluster: string; namespace: string }) =>
  `${need.cluster}/${need.namespace}`;

/** The resources of a grant, and those that cannot be granted. */
export function grantedResources(needs: Needs) {
  const repositories = needs.ofType('repository');
  const urls = unique(repositories.map(({ url }) => url));
  const isPushedTo = (url: string) =>
    repositories.some(need => need.registryPush && need.url === url);
  const pathsIn = (url: string) => {
    const paths = unique(
      repositories.flatMap(need => (need.url === url && need.paths) || []),
    );
    return paths.includes(WHOLE_REPOSITORY) ? [ALL_PATHS] : nonEmpty(paths);
  };
  const hosts = unique(needs.ofType('host').map(({ host }) => host));
  const isHost = (host: string) =>
    isGrantable(`https://${host}`) && grantedHost.safeParse(host).success;
  const clusters = needs.ofType('cluster');
  const resources = {
    repositories: nonEmpty(
      urls.filter(isGrantable).map(url => ({
        url,
        paths: pathsIn(url),
        ...(isPushedTo(url) && { allowRegistryPush: true }),
        ...loopback(url),
      })),
    ),
    hosts: nonEmpty(
      hosts
        .filter(isHost)
        .map(host => ({ host, ...loopback(`https://${host}`) })),
    ),
    secrets: nonEmpty(unique(needs.ofType('secret').map(({ name }) => name))),
    clusters: nonEmpty(
      [
        ...Map.groupBy(clusters.filter(isGrantableCluster), placeOf).values(),
      ].map(group => ({
        cluster: group[0].cluster,
        namespaces: [group[0].namespace],
        names: group.every(({ names }) => names)
          ? unique(group.flatMap(({ names = [] }) => names))
          : undefined,
      })),
    ),
  };
  const invalid = [
    ...urls.filter(url => !isGrantable(url)),
    ...hosts.filter(host => !isHost(host)),
    ...clusters
      .filter(need => !isGrantableCluster(need))
      .map(need => [placeOf(need), ...(need.names ?? [])].join('/')),
  ];
  return { resources, invalid };
}

const JOB_KEYS = [
  'serviceAccounts',
  'secrets',
  'configMaps',
  'tolerations',
  'podLabels',
  'podAnnotations',
] as const;

/** The entries of `promotions.kubernetes.jobs`. */
export function jobAllowances(needs: Needs[]) {
  const jobs = needs
    .flatMap(each => each.ofType('job'))
    .filter(isGrantableCluster)
    .filter(job => JOB_KEYS.some(key => job[key]?.length));
  return [...Map.groupBy(jobs, placeOf).values()].map(group => ({
    cluster: group[0].cluster,
    namespaces: [group[0].namespace],
    ...Object.fromEntries(
      JOB_KEYS.map(key => [
        key,
        nonEmpty(unique(group.flatMap(job => job[key] ?? []))),
      ]),
    ),
  }));
}
