import {
  filesIn,
  kindOf,
  readTextFile,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';
import { Sandbox } from '../programs/Program';

/**
 * Copies a chart out of the working directory, with files instead of symlinks
 * and without git metadata, so that Helm sees only validated files.
 *
 * @param path - relative to the working directory
 * @param to - absolute path that does not exist yet
 * @throws TerminalError if the chart is invalid
 */
export async function copyChart(
  { workDir, signal }: Sandbox,
  path: string,
  to: string,
): Promise<void> {
  const { chart, files } = await listChart(workDir, path);
  for (const file of files) {
    signal.throwIfAborted();
    await mkdir(dirname(join(to, file)), { recursive: true });
    await copyFile(join(chart, file), join(to, file));
  }
}

/**
 * Returns the absolute path of a chart and its files.
 *
 * @throws TerminalError if it is not a chart, or a link leaves its clone
 */
export async function listChart(workDir: string, path: string) {
  const chart = await followLinks(workDir, path);
  if ((await kindOf(chart)) !== 'folder') {
    throw new TerminalError(
      `Directory '${path}' not found. Set \`path\` to the chart directory.`,
    );
  }
  const files = await filesIn(chart, path, undefined, undefined, workDir);
  if (!files.includes('Chart.yaml')) {
    throw new TerminalError(
      `Chart.yaml not found in '${path}'. Set \`path\` to the chart directory.`,
    );
  }
  return { chart, files };
}

/**
 * Copies values files under neutral names, because Helm treats some names as
 * URLs and splits names at commas.
 *
 * @param paths - relative to the working directory
 * @returns the absolute paths of the copies
 * @throws TerminalError if a file cannot be read
 */
export async function copyValues(
  { workDir, folder, names }: Sandbox,
  paths: string[],
  { ignoreMissing }: { ignoreMissing: boolean },
): Promise<string[]> {
  const to = join(folder, 'values');
  await mkdir(to);
  const copies: string[] = [];
  for (const path of paths) {
    if (
      ignoreMissing &&
      (await kindOf(await followLinks(workDir, path))) === 'nothing'
    ) {
      continue;
    }
    const { text } = await readTextFile(workDir, path);
    const copy = join(to, `${copies.length}.yaml`);
    await writeFile(copy, text);
    names.set(copy, path);
    copies.push(copy);
  }
  return copies;
}

// Chart directories whose files Helm renders or outputs verbatim.
const RENDERED = ['templates', 'charts', 'crds'];

/** @throws TerminalError if the output file would become part of the chart */
export async function checkOutPath(
  workDir: string,
  { path, outPath }: { path: string; outPath: string },
): Promise<void> {
  const [chart, file] = await Promise.all([
    followLinks(workDir, path),
    followLinks(workDir, outPath),
  ]);
  const [folder] = relative(chart, file).split(sep);
  if (RENDERED.includes(folder)) {
    throw new TerminalError(
      `'${outPath}' is inside the chart's '${folder}' directory and would be rendered next time. Change \`outPath\`.`,
    );
  }
}
