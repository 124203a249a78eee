import { OwnedPlaces } from '@promotions/backstage-plugin-promotions-common';
import { Texts } from '../../texts/useTexts';
import { patternsText } from '../ScopeFacts/scopeText';

/** Describes the resources of an environment, omitting kinds without any. */
export function describeResources(
  owns: OwnedPlaces,
  t: Texts,
): Array<{ label: string; items: string[] }> {
  const limited = (whole: string, limits: Array<string | undefined>) => {
    const parts = limits.filter(Boolean).join('; ');
    return parts ? t('resources.limited', { whole, parts }) : whole;
  };
  // Describe only a prefix pattern such as `apps/*` in words. Other patterns
  // are shown as written, because `*` in a path does not match a slash, unlike
  // in a name.
  const pathText = (path: string) =>
    /^[^*?]+\*$/.test(path) ? patternsText([path], t) : path;
  const inPaths = (paths?: string[]) =>
    paths && t('resources.paths', { paths: paths.map(pathText).join(', ') });
  const named = (key: 'branches' | 'namespaces' | 'names', names?: string[]) =>
    names && t(`resources.${key}`, { names: patternsText(names, t) });

  const items = {
    repositories: owns.repositories.map(({ url, branches, paths }) =>
      limited(
        url.endsWith('/*')
          ? t('resources.allUnder', { url: url.slice(0, -2) })
          : url,
        [inPaths(paths), named('branches', branches)],
      ),
    ),
    hosts: owns.hosts.map(({ host, paths }) =>
      limited(
        host.startsWith('*.')
          ? t('resources.subdomains', { host: host.slice(2) })
          : host,
        [inPaths(paths)],
      ),
    ),
    clusters: (owns.clusters ?? []).map(({ cluster, namespaces, names }) =>
      limited(patternsText([cluster], t), [
        named('namespaces', namespaces),
        named('names', names),
      ]),
    ),
    secrets: [owns.secrets.join(', ')],
    targets: [patternsText(owns.targets, t)],
    topics: [owns.topics.join(', ')],
    senders: [owns.senders.join(', ')],
  };
  return (Object.keys(items) as Array<keyof typeof items>)
    .map(kind => ({
      label: t(`resources.${kind}`),
      items: items[kind].filter(Boolean),
    }))
    .filter(resource => resource.items.length > 0);
}
