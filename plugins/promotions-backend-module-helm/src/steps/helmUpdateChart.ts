import {
  changeOutput,
  createStepRunner,
  TerminalError,
  writeTextFile,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { posix } from 'node:path';
import { isNode, isScalar, Scalar, stringify } from 'yaml';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ChartFile,
  lockDigest,
  parseChartFile,
  readDependencies,
} from '../dependencies/chartFile';
import { findLocked, replaceArchives } from '../dependencies/DependencyBuilder';
import { ChartReference } from '../dependencies/download';
import { listChart } from '../helm/chart';
import { withSandbox } from '../programs/Program';
import { helmUpdateChartConfig } from './config';
import { Tools } from './tools';

/**
 * `helm-update-chart`: sets versions in `Chart.yaml`, and then works like `helm
 * dependency update`.
 */
export function createHelmUpdateChartRunner(tools: Tools) {
  return createStepRunner({
    uses: 'helm-update-chart',
    description:
      "Updates a chart's dependencies in Chart.yaml, Chart.lock and charts/",
    writes: () => 'files',
    versionFields: ({ path = '', charts }, { isVersion }) =>
      [charts]
        .flat()
        .filter(isRecord)
        .filter(isVersion)
        .map(({ name }) => ({
          path: `${path}/Chart.yaml`,
          key: 'dependencies',
          below: [`name=${name}`, 'version'],
        })),
    secretFields: [],
    // A `file://` dependency can be anywhere in the working directory.
    files: ({ path }) => ({ reads: ['.'], writes: [path] }),
    schema: { config: helmUpdateChartConfig, output: changeOutput },
    buildsWorkDir: true,
    preview: true,
    async run(context) {
      const { workDir } = context;
      const { path, charts, keepLocked } = context.config;
      await listChart(workDir, path);
      const { declared, lock, lockPath } = await readDependencies(
        workDir,
        path,
      );
      const updated = charts.reduce(withVersion, declared);
      const locked = updated.dependencies.map((dependency, index) =>
        // Ignore the lock for a local chart, because only the version in the clone is available.
        !lock ||
        dependency.repository.startsWith('file://') ||
        charts.some(chart => isSameChart(chart, dependency))
          ? undefined
          : findLocked(dependency, index, lock),
      );
      const wanted = updated.dependencies.map(
        (dependency, index) => (keepLocked && locked[index]) || dependency,
      );
      const built = await withSandbox(context, sandbox =>
        tools.dependencies(context, sandbox).build(path, wanted),
      );
      const moved = built.flatMap(({ name, version, archive }, index) => {
        const from = locked[index]?.version;
        return archive && from && from !== version
          ? `${name} from ${from} to ${version}`
          : [];
      });
      const note =
        moved.length > 0
          ? ` Also updated ${moved.join(
              ', ',
            )}. To prevent that, set \`keepLocked: true\`.`
          : '';

      const files: string[] = [];
      if (updated.text !== declared.text) {
        await writeTextFile(workDir, updated.path, updated.text);
        files.push(updated.path);
      }
      if (built.length > 0) {
        const dependencies = built.map(({ name, version, repository }) => ({
          name,
          version,
          repository,
        }));
        const digest = lockDigest(updated.dependencies, dependencies);
        if (digest !== lock?.digest) {
          // Use the step's start time, so that a replay of the step writes the same lock file.
          const content = {
            dependencies,
            digest,
            generated: context.startedAt,
          };
          await writeTextFile(workDir, lockPath, formatLock(content));
          files.push(lockPath);
        }
        const folder = posix.join(path, 'charts');
        const archives = await replaceArchives(
          await followLinks(workDir, folder),
          built,
        );
        files.push(...archives.map(name => `${folder}/${name}`));
      }
      return {
        status: 'Succeeded',
        message:
          files.length > 0
            ? `Updated the dependencies of ${path}.${note}`
            : `The dependencies of ${path} are already up to date.`,
        output: { changed: files.length > 0, files },
      };
    },
  });
}

function formatLock(content: object): string {
  return stringify(content, {
    version: '1.1',
    indentSeq: false,
    sortMapEntries: true,
    lineWidth: 0,
  });
}

function isSameChart(a: ChartReference, b: ChartReference): boolean {
  const trimmed = (url: string) => url.replace(/\/+$/, '');
  return a.name === b.name && trimmed(a.repository) === trimmed(b.repository);
}

/** Sets the version of a dependency under all its aliases. */
function withVersion(file: ChartFile, chart: ChartReference): ChartFile {
  const indexes = file.dependencies.flatMap((dependency, index) =>
    isSameChart(dependency, chart) ? [index] : [],
  );
  if (indexes.length === 0) {
    throw new TerminalError(
      `${file.path} has no dependency ${chart.name} from '${chart.repository}'. Use the \`name\` and \`repository\` of one of its dependencies.`,
    );
  }
  return indexes.reduce(
    (current, index) =>
      current.dependencies[index].version === chart.version
        ? current
        : parseChartFile(setVersion(current, index, chart.version), file.path),
    file,
  );
}

/** Replaces only the version's text, to keep comments and formatting. */
function setVersion(
  { path, text, document, dependencies }: ChartFile,
  index: number,
  version: string,
): string {
  const node = document?.getIn(['dependencies', index, 'version'], true);
  if (!isNode(node) || !node.range || dependencies[index].version === '') {
    throw new TerminalError(
      `The dependency ${dependencies[index].name} in ${path} has no \`version\` of its own. Add one.`,
    );
  }
  const type = isScalar(node) ? node.type : undefined;
  let written = JSON.stringify(version);
  if (/^v?\d+\.\d+\.[\w.+-]+$/.test(version) && type !== Scalar.QUOTE_DOUBLE) {
    written = type === Scalar.QUOTE_SINGLE ? `'${version}'` : version;
  }
  const [start, end] = node.range;
  const length = text.slice(start, end).trimEnd().length;
  return text.slice(0, start) + written + text.slice(start + length);
}
