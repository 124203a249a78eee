import { z } from 'zod';
import { durationField } from './fields';

const cluster = z
  .string()
  .describe("Name of a cluster in Backstage's Kubernetes plugin.");

/** The keys of `promotion` that name the object that deploys the stage. */
export const controllerFields = {
  argocd: z
    .object({
      cluster: cluster.describe(
        "Name of a cluster in Backstage's Kubernetes plugin, or of an Argo CD instance in `promotions.argocd.instances`.",
      ),
      namespace: z
        .string()
        .describe('Namespace of the Application. Default: argocd.')
        .optional(),
      name: z
        .string()
        .describe('Name of the Application. Required without `selector`.')
        .optional(),
      timeout: durationField(
        'Timeout of the step, including waits for a sync window. Default: 30m, excluding them.',
        1000,
      ).optional(),
    })
    .catchall(z.json())
    .describe(
      'The Argo CD Application to sync and watch, with any other key of `argocd-sync`. An external stage only watches it, and also takes the `revisionFrom` of the `argocd` condition. A stage without `targets` gets one with its own name.',
    )
    .optional(),
  flux: z
    .object({
      cluster,
      namespace: z
        .string()
        .describe('Namespace of the object. Default: flux-system.')
        .optional(),
      kind: z
        .string()
        .describe('`Kustomization` (default) or `HelmRelease`.')
        .optional(),
      name: z.string().describe('Name of the object.'),
      timeout: durationField(
        'Timeout of the step. Default: 30m.',
        1000,
      ).optional(),
    })
    .catchall(z.json())
    .describe(
      'The Flux object to reconcile and watch, with any other key of `flux-reconcile`. An external stage only watches it, and also takes the `revisionFrom` of the `flux` condition. A stage without `targets` gets one with its own name.',
    )
    .optional(),
  kubernetes: z
    .strictObject({
      cluster,
      namespace: z.string().describe('Namespace of the workloads.'),
      selector: z
        .string()
        .describe('Labels of the workloads. Required without `name`.')
        .optional(),
      name: z
        .string()
        .describe('Name of one workload, instead of `selector`.')
        .optional(),
      kind: z
        .string()
        .describe(
          'With `name`: `Deployment` (default), `StatefulSet`, `DaemonSet`, `Rollout` or `CronJob`.',
        )
        .optional(),
      revisionFrom: z
        .union([z.string(), z.array(z.string())])
        .describe(
          "The images that have the version, each as `image:<repository>`. Default: the pipeline's images, or else the workloads' only image.",
        )
        .optional(),
    })
    .describe(
      'The workloads that are the target and the health of the stage, whoever deploys them. Promotions only watches them. A stage without `targets` gets one with its own name.',
    )
    .optional(),
};

export const CONTROLLER_KEYS = z.object(controllerFields).keyof().options;
