import {
  changeOutput,
  createStepRunner,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { join } from 'node:path';
import { checkOutPath, copyChart, copyValues } from '../helm/chart';
import { checkSchemas } from '../helm/schemas';
import {
  filePerResource,
  filePerTemplate,
  OutputFiles,
  splitResources,
} from '../output/manifests';
import { writeOutput } from '../output/writeOutput';
import { asYaml } from '../programs/asYaml';
import { Sandbox, withSandbox } from '../programs/Program';
import { helmTemplateConfig, HelmTemplateConfig } from './config';
import { Tools } from './tools';

/**
 * `helm-template`: renders a chart into files that can be committed. Helm can
 * read only the chart, its dependencies and its values.
 */
export function createHelmTemplateRunner(tools: Tools) {
  return createStepRunner({
    uses: 'helm-template',
    description: 'Renders a Helm chart into a file or directory',
    secretFields: ['values'],
    files: ({ path, valuesFiles, outPath, buildDependencies }) => ({
      // A `file://` dependency can be anywhere in the working directory.
      reads: buildDependencies ? ['.'] : [path, ...valuesFiles],
      writes: [outPath],
    }),
    schema: { config: helmTemplateConfig, output: changeOutput },
    buildsWorkDir: true,
    preview: true,
    async run(context) {
      const { workDir, config } = context;
      await checkOutPath(workDir, config);
      const manifests = await withSandbox(context, sandbox =>
        render(tools, context, sandbox),
      );
      const output = await layOut(manifests, config);
      // Check each file too. The `helm` layout writes to a directory named after the
      // chart, which can be the chart itself if `outPath` is its parent.
      for (const name of typeof output === 'string' ? [] : output.keys()) {
        const outPath = `${config.outPath}/${name}`;
        await checkOutPath(workDir, { path: config.path, outPath });
      }
      return writeOutput(context, output);
    },
  });
}

async function render(
  tools: Tools,
  context: StepContext<HelmTemplateConfig>,
  sandbox: Sandbox,
): Promise<string> {
  const { config } = context;
  const chart = join(sandbox.folder, 'chart');
  sandbox.names.set(chart, config.path);
  await copyChart(sandbox, config.path, chart);
  const valuesFiles = await copyValues(sandbox, config.valuesFiles, {
    ignoreMissing: config.ignoreMissingValuesFiles,
  });
  if (config.buildDependencies) {
    await tools.dependencies(context, sandbox).addTo(chart, config.path);
  }
  if (!config.skipSchemaValidation) {
    await checkSchemas(chart, config.path);
  }
  return tools.helm.run(sandbox, {
    args: argumentsOf(config, chart, valuesFiles),
    // Pass values on stdin, so that secrets never appear in a file or on a
    // command line.
    input: asYaml(config.values),
    action: `render '${config.path}'`,
  });
}

async function layOut(
  manifests: string,
  { outLayout, useReleaseName, releaseName }: HelmTemplateConfig,
): Promise<string | OutputFiles> {
  if (outLayout === 'flat') {
    return filePerResource(
      await splitResources(manifests),
      '-',
      ({ group, kind, namespace, name }) => [
        group.replaceAll('.', '_'),
        kind,
        namespace,
        name,
      ],
    );
  }
  if (outLayout === 'helm') {
    const prefix = useReleaseName ? `${releaseName}/` : '';
    return new Map(
      [...filePerTemplate(manifests)].map(([name, text]) => [
        prefix + name,
        text,
      ]),
    );
  }
  return manifests;
}

/**
 * Builds the arguments so that no configured value can be parsed as an option.
 */
function argumentsOf(
  stepConfig: HelmTemplateConfig,
  chart: string,
  valuesFiles: string[],
): string[] {
  return [
    'template',
    ...valuesFiles.map(file => `--values=${file}`),
    // The last values file takes precedence.
    '--values=-',
    ...stepConfig.setValues.map(setArgument),
    ...(stepConfig.namespace ? [`--namespace=${stepConfig.namespace}`] : []),
    ...(stepConfig.kubeVersion
      ? [`--kube-version=${stepConfig.kubeVersion}`]
      : []),
    ...stepConfig.apiVersions.map(version => `--api-versions=${version}`),
    ...(stepConfig.includeCRDs ? ['--include-crds'] : []),
    ...(stepConfig.skipTests ? ['--skip-tests'] : []),
    ...(stepConfig.disableHooks ? ['--no-hooks'] : []),
    ...(stepConfig.skipSchemaValidation ? ['--skip-schema-validation'] : []),
    '--',
    stepConfig.releaseName,
    chart,
  ];
}

/** Escapes commas outside a list, so that a value cannot set another key. */
function setArgument({
  key,
  value,
  literal,
}: HelmTemplateConfig['setValues'][number]): string {
  const text = String(value);
  if (literal) {
    // Escape the value for `--set-string`, because `--set-literal` ignores escapes in the key.
    return `--set-string=${key}=${text.replace(/[\\,{]/g, '\\$&')}`;
  }
  const escaped = /^\{[^{}]*\}$/.test(text)
    ? text
    : text.replace(/\\[^]|[,{]/g, found =>
        found.length > 1 ? found : `\\${found}`,
      );
  return `--set=${key}=${escaped}`;
}
