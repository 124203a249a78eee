import {
  changeOutput,
  createStepRunner,
  MAX_FILE,
  writeTextFile,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

const config = z.strictObject({
  path: z
    .string()
    .describe('File in the working directory. Missing folders are created'),
  content: z
    .string()
    .refine(text => Buffer.byteLength(text) <= MAX_FILE, {
      error: `The content is longer than ${MAX_FILE} bytes. Make it shorter, or create the file with another step.`,
    })
    .describe('New text of the file'),
});

/** `file-write`: a file with a text, in place of what it had before. */
export const fileWriteRunner = createStepRunner({
  uses: 'file-write',
  description: 'Writes a file',
  secretFields: ['content'],
  files: ({ path }) => ({ writes: [path] }),
  schema: { config, output: changeOutput },
  buildsWorkDir: true,
  preview: true,
  async run({ workDir, config: { path, content } }) {
    const before = await writeTextFile(workDir, path, content);
    if (before === 'same') {
      return {
        status: 'Succeeded',
        message: `${path} has this content already.`,
        output: { changed: false, files: [] },
      };
    }
    return {
      status: 'Succeeded',
      message: before === 'other' ? `Wrote ${path} anew.` : `Wrote ${path}.`,
      output: { changed: true, files: [path] },
    };
  },
});
