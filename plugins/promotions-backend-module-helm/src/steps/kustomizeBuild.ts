import {
  changeOutput,
  createStepRunner,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { HelmCharts } from '../kustomize/HelmCharts';
import { KustomizationCopy } from '../kustomize/KustomizationCopy';
import {
  filePerResource,
  OutputFiles,
  splitResources,
} from '../output/manifests';
import { writeOutput } from '../output/writeOutput';
import { Sandbox, withSandbox } from '../programs/Program';
import { kustomizeBuildConfig, KustomizeBuildConfig } from './config';
import { Tools } from './tools';

/**
 * `kustomize-build`: renders a kustomization into files that can be committed.
 * Kustomize can read only the files that the kustomization refers to.
 */
export function createKustomizeBuildRunner(tools: Tools) {
  return createStepRunner({
    uses: 'kustomize-build',
    description: 'Renders a kustomization into a file or directory',
    secretFields: [],
    // A base can be anywhere in the working directory.
    files: ({ outPath }) => ({ reads: ['.'], writes: [outPath] }),
    schema: { config: kustomizeBuildConfig, output: changeOutput },
    buildsWorkDir: true,
    preview: true,
    async run(context) {
      await followLinks(context.workDir, context.config.outPath);
      const manifests = await withSandbox(context, sandbox =>
        build(tools, context, sandbox),
      );
      return writeOutput(context, await layOut(manifests, context.config));
    },
  });
}

async function build(
  tools: Tools,
  context: StepContext<KustomizeBuildConfig>,
  sandbox: Sandbox,
): Promise<string> {
  const { path, enableHelm, kubeVersion, apiVersions } = context.config;
  const charts = enableHelm
    ? new HelmCharts(
        sandbox,
        tools.dependencies(context, sandbox),
        context.config,
      )
    : undefined;
  const root = await new KustomizationCopy(sandbox, {
    charts,
    checkOut({ url, ref }, directory) {
      if (!tools.git.checkOut) {
        throw new TerminalError('Install the git module.');
      }
      const { outbound, signal } = context;
      return tools.git.checkOut({ url, ref, directory, outbound, signal });
    },
  }).add(path);
  const args = ['build', root];
  if (charts?.isUsed) {
    await tools.helm.checkVersion(sandbox);
    args.push(
      '--enable-helm',
      `--helm-command=${tools.helm.options.command}`,
      ...(kubeVersion ? [`--helm-kube-version=${kubeVersion}`] : []),
      ...apiVersions.map(version => `--helm-api-versions=${version}`),
    );
  }
  return tools.kustomize.run(sandbox, { args, action: `build '${path}'` });
}

async function layOut(
  manifests: string,
  { outPath, outLayout }: KustomizeBuildConfig,
): Promise<string | OutputFiles> {
  if (outLayout === undefined && /\.ya?ml$/.test(outPath)) {
    return manifests;
  }
  const resources = await splitResources(manifests);
  if (outLayout !== 'kustomize') {
    return filePerResource(resources, '-', ({ namespace, kind, name }) => [
      namespace,
      kind,
      name,
    ]);
  }
  // Kustomize adds the namespace only if there are several.
  const namespaces = new Set(
    resources.map(({ namespace }) => namespace).filter(Boolean),
  );
  return filePerResource(
    resources,
    '_',
    ({ namespace, group, version, kind, name }) => [
      namespaces.size > 1 ? namespace : '',
      group,
      version,
      kind,
      name,
    ],
  );
}
