import { Config } from '@backstage/config';
import {
  matchesGlob,
  StepProblem,
} from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { readList } from '../readList';
import { JobConfig } from './config';

const KEY = 'promotions.kubernetes.jobs';
const names = z.array(z.string().min(1));
const schema = z.strictObject({
  cluster: z.string().min(1),
  namespaces: names.min(1),
  serviceAccounts: names.default([]),
  secrets: names.default([]),
  configMaps: names.default([]),
  tolerations: names.default([]),
  // Labels and annotations select network policies, cloud identities and sidecars.
  podLabels: names.default([]),
  podAnnotations: names.default([]),
});

/**
 * The namespace resources that Jobs may use. Kubernetes itself would allow all
 * of them.
 */
export type Allowances = z.output<typeof schema>[];

export function readAllowances(config: Config): Allowances {
  return readList(config, KEY, schema);
}

export function findDisallowed(
  allowances: Allowances,
  {
    cluster,
    namespace,
    serviceAccount,
    envFromSecrets,
    volumes,
    tolerations,
    podLabels,
    podAnnotations,
  }: JobConfig,
): StepProblem[] {
  const matchesAny = (patterns: string[], name: string) =>
    patterns.some(pattern => matchesGlob(pattern, name));
  const applicable = allowances.filter(
    each =>
      matchesGlob(each.cluster, cluster) &&
      matchesAny(each.namespaces, namespace),
  );
  const check = (
    key: Exclude<keyof Allowances[number], 'cluster' | 'namespaces'>,
    name: string | undefined,
    ...path: StepProblem['path']
  ) =>
    name === undefined ||
    applicable.some(each => each[key].some(pattern => allows(pattern, name)))
      ? []
      : [
          {
            path,
            message: `Jobs in namespace ${namespace} of cluster ${cluster} may not use ${name}. Ask an administrator to add it to \`${key}\` in \`${KEY}\`.`,
          },
        ];
  return [
    ...check('serviceAccounts', serviceAccount, 'serviceAccount'),
    ...envFromSecrets.flatMap((name, index) =>
      check('secrets', name, 'envFromSecrets', index),
    ),
    ...volumes.flatMap(({ secret, configMap }, index) => [
      ...check('secrets', secret, 'volumes', index, 'secret'),
      ...check('configMaps', configMap, 'volumes', index, 'configMap'),
    ]),
    ...tolerations.flatMap(({ key }, index) =>
      check('tolerations', key, 'tolerations', index, 'key'),
    ),
    ...Object.entries(podLabels).flatMap(([key, value]) =>
      check('podLabels', `${key}=${value}`, 'podLabels', key),
    ),
    ...Object.entries(podAnnotations).flatMap(([key, value]) =>
      check('podAnnotations', `${key}=${value}`, 'podAnnotations', key),
    ),
  ];
}

/** Matches a name or `key=value`. A wildcard in the key never spans the `=`. */
function allows(pattern: string, entry: string): boolean {
  const [keyPattern, valuePattern = '*'] = pattern.split(/=(.*)/s);
  const [key, value = ''] = entry.split(/=(.*)/s);
  return matchesGlob(keyPattern, key) && matchesGlob(valuePattern, value);
}
