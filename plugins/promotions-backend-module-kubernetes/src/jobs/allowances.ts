import { Config } from '@backstage/config';
import { InputError } from '@backstage/errors';
import {
  matchesGlob,
  StepProblem,
} from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { JobConfig } from './config';

const KEY = 'promotions.kubernetes.jobs';
const names = z.array(z.string().min(1));
const schema = z.array(
  z.strictObject({
    cluster: z.string().min(1),
    namespaces: names.min(1),
    serviceAccounts: names.default([]),
    secrets: names.default([]),
  }),
);

/** What of their namespaces Jobs may use: Kubernetes would let them use all. */
export type Allowances = z.output<typeof schema>;

export function readAllowances(config: Config): Allowances {
  const { data, error } = schema.safeParse(config.getOptional(KEY) ?? []);
  if (error) {
    const problems = error.issues.map(
      ({ path, message }) => `${KEY}${z.core.toDotPath(path)}: ${message}`,
    );
    throw new InputError(`The configuration is wrong: ${problems.join('; ')}`);
  }
  return data;
}

export function notAllowed(
  allowances: Allowances,
  { cluster, namespace, serviceAccount, envFromSecrets }: JobConfig,
): StepProblem[] {
  const among = (patterns: string[], name: string) =>
    patterns.some(pattern => matchesGlob(pattern, name));
  const here = allowances.filter(
    each =>
      matchesGlob(each.cluster, cluster) && among(each.namespaces, namespace),
  );
  const check = (
    key: 'serviceAccounts' | 'secrets',
    name: string | undefined,
    ...path: StepProblem['path']
  ) =>
    name === undefined || here.some(each => among(each[key], name))
      ? []
      : [
          {
            path,
            message: `Jobs in the namespace ${namespace} of the cluster ${cluster} may not use ${name}. Ask an administrator to add it to \`${key}\` in \`${KEY}\`.`,
          },
        ];
  return [
    ...check('serviceAccounts', serviceAccount, 'serviceAccount'),
    ...envFromSecrets.flatMap((name, index) =>
      check('secrets', name, 'envFromSecrets', index),
    ),
  ];
}
