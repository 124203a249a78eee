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
    .describe(
      'File to write, relative to the working directory. Missing directories are created',
    ),
  content: z
    .string()
    .refine(text => Buffer.byteLength(text) <= MAX_FILE, {
      error: `The content exceeds ${MAX_FILE} bytes. Shorten it, or create the file with another step.`,
    })
    .describe('Text to write'),
});

export const fileWriteRunner = createStepRunner({
  uses: 'file-write',
  description: 'Creates or overwrites a text file',
  writes: () => 'files',
  // A secret with whitespace or a comma can be parsed as several values. If a
  // later step updates one of them, the mask no longer recognizes the rest.
  keepsSecretsIntact: (_, secrets) =>
    !secrets.some(secret => /[\s,]/.test(secret.trim())),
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
        message: `${path} is already up to date.`,
        output: { changed: false, files: [] },
      };
    }
    return {
      status: 'Succeeded',
      message: before === 'other' ? `Overwrote ${path}.` : `Wrote ${path}.`,
      output: { changed: true, files: [path] },
    };
  },
});
