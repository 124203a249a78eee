import { freightMatchesRevision } from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionSource,
  createConditionSource,
} from '@promotions/backstage-plugin-promotions-node';
import { withSharedSystem } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { Clusters, objectName, locationFields } from '../cluster';
import { clusterName } from '../cluster/errors';
import { rolloutOf } from './rollout';
import { WORKLOAD_KINDS } from './kinds';
import { toWorkloadState } from './state';

export function workloadSource(clusters: Clusters): ConditionSource {
  const source = createConditionSource({
    uses: 'kubernetes-workload',
    description:
      'Whether a Deployment, StatefulSet or DaemonSet is rolled out and ready.',
    schema: z.strictObject({
      ...locationFields,
      kind: z
        .enum(['Deployment', 'StatefulSet', 'DaemonSet'])
        .default('Deployment')
        .describe('Kind of the workload.'),
      name: objectName.describe('Name of the workload.'),
    }),
    needs: ({ cluster, namespace, name }) => ({
      clusters: [{ cluster, namespace, name }],
    }),
    async probe(context) {
      const { kind, namespace, name } = context.config;
      const cluster = await clusters.connect(context, context.config);
      const workload = await cluster.get(WORKLOAD_KINDS[kind], name);
      const isDesired = (image: string) =>
        (context.freight ?? []).some(item =>
          freightMatchesRevision(item, image),
        );
      const { description, ...report } = workload
        ? rolloutOf(toWorkloadState(kind, workload), isDesired)
        : {
            status: 'False',
            reason: 'NotFound',
            description: 'does not exist',
            diagnosis: { missing: true },
          };
      return {
        ...report,
        message: `${kind} ${namespace}/${name} ${description}.`,
      };
    },
  });
  return withSharedSystem(clusterName, source);
}
