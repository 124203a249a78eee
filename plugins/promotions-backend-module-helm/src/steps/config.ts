import { z } from 'zod';

// Helm's own naming rules, checked early so that errors point at the field.
const RELEASE_NAME =
  /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const NAMESPACE = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;
const KUBE_VERSION = /^v?\d+\.\d+(\.\d+)?([-+][0-9A-Za-z.+-]+)?$/;
const API_VERSION =
  /^[A-Za-z0-9][A-Za-z0-9.-]*(\/[A-Za-z0-9][A-Za-z0-9.-]*){0,2}$/;

/** The configuration of `helm-template`. */
export const config = z.strictObject({
  path: z.string().describe('Chart directory in the working directory'),
  outPath: z
    .string()
    .describe('Output file for the manifests. Missing directories are created'),
  releaseName: z
    .string()
    .max(53)
    .regex(RELEASE_NAME, {
      error:
        'Invalid release name. Use lowercase letters, digits, dashes and dots, such as `podinfo-prod`.',
    })
    .describe('Name of the release'),
  namespace: z
    .string()
    .max(63)
    .regex(NAMESPACE, {
      error: 'Invalid namespace. Use lowercase letters, digits and dashes.',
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
      error: 'Invalid Kubernetes version. Expected a version such as `1.33.0`.',
    })
    .optional()
    .describe(
      "Kubernetes version for the chart. Default: Helm's built-in version",
    ),
  apiVersions: z
    .array(
      z.string().regex(API_VERSION, {
        error:
          'Invalid API version. Expected a version such as `monitoring.coreos.com/v1`.',
      }),
    )
    .max(500)
    .default([])
    .describe('Kubernetes APIs for the chart'),
  skipSchemaValidation: z
    .boolean()
    .default(false)
    .describe(
      "Whether to skip validating the values against the chart's schema",
    ),
});

export type HelmTemplateConfig = z.output<typeof config>;
