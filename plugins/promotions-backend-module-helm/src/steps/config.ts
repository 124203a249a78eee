import { z } from 'zod';

// Helm's own rules, so that an error has its place in the document.
const RELEASE_NAME =
  /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const NAMESPACE = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;
const KUBE_VERSION = /^v?\d+\.\d+(\.\d+)?([-+][0-9A-Za-z.+-]+)?$/;
const API_VERSION =
  /^[A-Za-z0-9][A-Za-z0-9.-]*(\/[A-Za-z0-9][A-Za-z0-9.-]*){0,2}$/;

/** The configuration of `helm-template`. */
export const config = z.strictObject({
  path: z.string().describe('Folder of the chart, in the working directory'),
  outPath: z
    .string()
    .describe('File for the manifests. Missing folders are created'),
  releaseName: z
    .string()
    .max(53)
    .regex(RELEASE_NAME, {
      error:
        'This is not the name of a release. It has lower-case letters, digits, dashes and dots, such as `podinfo-prod`.',
    })
    .describe('Name of the release'),
  namespace: z
    .string()
    .max(63)
    .regex(NAMESPACE, {
      error:
        'This is not the name of a namespace. It has lower-case letters, digits and dashes.',
    })
    .optional()
    .describe('Namespace of the release. Default: `default`'),
  valuesFiles: z
    .array(z.string())
    .max(100)
    .default([])
    .describe(
      'Values files in the working directory. Later files take precedence',
    ),
  values: z
    .record(z.string(), z.json())
    .default({})
    .describe(
      'Values that take precedence over files. `null` removes a default of the chart',
    ),
  includeCRDs: z
    .boolean()
    .default(false)
    .describe('Whether to include custom resource definitions'),
  skipTests: z
    .boolean()
    .default(false)
    .describe('Whether to omit the tests of the chart'),
  disableHooks: z.boolean().default(false).describe('Whether to omit hooks'),
  kubeVersion: z
    .string()
    .regex(KUBE_VERSION, {
      error: 'This is not a version of Kubernetes, such as `1.33.0`.',
    })
    .optional()
    .describe('Kubernetes version for the chart. Default: that of Helm'),
  apiVersions: z
    .array(
      z.string().regex(API_VERSION, {
        error:
          'This is not a version of an API, such as `monitoring.coreos.com/v1`.',
      }),
    )
    .max(500)
    .default([])
    .describe('Kubernetes APIs for the chart'),
  skipSchemaValidation: z
    .boolean()
    .default(false)
    .describe('Whether to skip the schema of the chart for its values'),
});

export type HelmTemplateConfig = z.output<typeof config>;
