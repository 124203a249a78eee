import {
  FOLDER_LIMITS,
  kindOf,
  makeFolder,
  safePath,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { writeFile } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import { z } from 'zod';
import { chartName, chartVersion } from '../dependencies/chartFile';
import { DependencyBuilder } from '../dependencies/DependencyBuilder';
import { unpackChart } from '../helm/archive';
import { copyChart } from '../helm/chart';
import { checkSchemas } from '../helm/schemas';
import { validated } from '../programs/parseYaml';
import { Sandbox } from '../programs/Program';
import { namespace, releaseName } from '../steps/config';
import { ADDED, resolveReference } from './paths';
import { KustomizationError } from './KustomizationError';

// Kustomize passes these to Helm as separate arguments.
const argument = z.string().regex(/^\w[\w./+-]*$/, { error: 'Invalid value.' });

const helmChart = z.strictObject({
  name: chartName,
  repo: z.string().nullish(),
  version: chartVersion,
  releaseName: releaseName.nullish(),
  namespace: namespace.nullish(),
  valuesFile: z.string().nullish(),
  additionalValuesFiles: z.array(z.string()).nullish(),
  valuesInline: z.record(z.string(), z.unknown()).nullish(),
  valuesMerge: z.string().nullish(),
  includeCRDs: z.boolean().nullish(),
  skipHooks: z.boolean().nullish(),
  skipTests: z.boolean().nullish(),
  apiVersions: z.array(argument).nullish(),
  kubeVersion: argument.nullish(),
  nameTemplate: argument.nullish(),
  debug: z.boolean().nullish(),
  devel: z.boolean().nullish(),
});

const helmFields = z.object({
  helmCharts: z.array(helmChart).max(100),
  // `configHome` is dropped, because it could provide Helm plugins.
  helmGlobals: z.object({ chartHome: z.string().nullish() }).nullish(),
});

/**
 * Puts the `helmCharts` of copied kustomizations where Kustomize finds them, so
 * that it never runs `helm pull`.
 */
export class HelmCharts {
  #count = 0;
  readonly #budget = { ...FOLDER_LIMITS };

  constructor(
    private readonly sandbox: Sandbox,
    private readonly builder: DependencyBuilder,
    private readonly options: { skipSchemaValidation: boolean },
  ) {}

  get isUsed(): boolean {
    return this.#count > 0;
  }

  /**
   * @param kustomization - its file in `workDir`, and the absolute
   * path of its copied directory
   * @param addValues - copies a values file and returns its new reference
   * @returns the fields for the copied kustomization
   */
  async add(
    fields: unknown,
    { file, copy, workDir }: { file: string; copy: string; workDir: string },
    addValues: (reference: string) => Promise<string>,
  ): Promise<object> {
    const { helmCharts, helmGlobals } = validated(helmFields, fields, file);
    // Helm splits the paths of values files at commas.
    if (/[,"\n]/.test(file)) {
      throw new KustomizationError(
        `${file} has \`helmCharts\`, so its path must not contain commas or quotes`,
        'Rename the directory.',
      );
    }
    const home = helmGlobals?.chartHome || 'charts';
    const chartHome = `${ADDED}/charts`;
    const rewritten = [];
    for (const { repo, version, devel, ...chart } of helmCharts) {
      if (++this.#count > 100) {
        throw new KustomizationError(
          'The kustomization exceeds the limit of 100 charts',
          'Split it into several.',
        );
      }
      // Kustomize uses the name only to find the directory.
      const name = `${chart.name}-${this.#count}`;
      const target = join(copy, chartHome, name);
      const versioned = repo && version ? `${chart.name}-${version}` : '';
      const local = resolveReference(
        file,
        posix.join(home, versioned, chart.name),
      );
      const isLocal =
        !repo || (await kindOf(await followLinks(workDir, local))) === 'folder';
      const shownName = isLocal ? local : chart.name;
      this.sandbox.names.set(target, shownName);
      if (isLocal) {
        await copyChart({ ...this.sandbox, workDir }, local, target);
      } else {
        const range = version || (devel ? '>0.0.0-0' : '');
        await this.#download(chart.name, repo, range, target);
      }
      await checkSchemas(target, shownName, {
        remove: this.options.skipSchemaValidation,
        budget: this.#budget,
      });
      const additionalValuesFiles = [];
      for (const reference of chart.additionalValuesFiles ?? []) {
        additionalValuesFiles.push(await addValues(reference));
      }
      rewritten.push({
        ...chart,
        name,
        valuesFile: chart.valuesFile && (await addValues(chart.valuesFile)),
        additionalValuesFiles,
      });
    }
    return { helmGlobals: { chartHome }, helmCharts: rewritten };
  }

  async #download(
    name: string,
    repository: string,
    version: string,
    target: string,
  ): Promise<void> {
    const { archive } = await this.builder.download({
      name,
      repository,
      version,
    });
    const files = await unpackChart(archive, name, this.#budget);
    await makeFolder(target, name);
    for (const [path, content] of files) {
      // The schema check skips `.git`, so a subchart must not be in one.
      const file = await safePath(target, path);
      await makeFolder(dirname(file), `${name}/${path}`);
      await writeFile(file, content);
    }
  }
}
