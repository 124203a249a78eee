import {
  changeOutput,
  createStepRunner,
  kindOf,
  readTextFile,
  writeTextFile,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { mergeYaml } from '../yaml';
import { YamlFile } from './mergeYaml';

const config = z.strictObject({
  inFiles: z
    .array(z.string())
    .min(1)
    .max(20)
    .describe(
      'Files to merge, relative to the working directory. Later files take precedence',
    ),
  outFile: z.string().describe('Output file. Missing directories are created'),
  ignoreMissingFiles: z
    .boolean()
    .default(false)
    .describe('Whether to skip input files that do not exist'),
});

export const yamlMergeRunner = createStepRunner({
  uses: 'yaml-merge',
  description: 'Merges YAML files into one',
  secretFields: [],
  files: ({ inFiles, outFile }) => ({ reads: inFiles, writes: [outFile] }),
  schema: { config, output: changeOutput },
  buildsWorkDir: true,
  preview: true,
  async run({
    workDir,
    signal,
    config: { inFiles, outFile, ignoreMissingFiles },
  }) {
    const files: YamlFile[] = [];
    for (const path of inFiles) {
      const kind = await kindOf(await followLinks(workDir, path));
      if (kind !== 'nothing' || !ignoreMissingFiles) {
        const { text } = await readTextFile(workDir, path);
        files.push({ path, text });
      }
    }
    const merged = await mergeYaml(files, signal);
    const changed = (await writeTextFile(workDir, outFile, merged)) !== 'same';
    return {
      status: 'Succeeded',
      message: changed
        ? `Merged ${files.length} of ${inFiles.length} files into ${outFile}.`
        : `${outFile} is already up to date.`,
      output: { changed, files: changed ? [outFile] : [] },
    };
  },
});
