import {
  changeOutput,
  readTextFile,
  StepResult,
  writeTextFile,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { KeySegment, parseKey } from './keyPath';
import { Value } from './value';
import { within } from './mistakes';

/** The configuration of steps that set values in a file. */
export const updateFields = {
  path: z.string().describe('File in the working directory'),
  set: z
    .record(z.string(), z.json())
    .optional()
    .describe('Keys and their new values, such as `image.tag: 6.1.0`'),
  updates: z
    .array(
      z.strictObject({
        key: z.string().describe('Key to set'),
        value: z.json().describe('New value'),
      }),
    )
    .optional()
    .describe('The same as a list, applied in order'),
  create: z
    .boolean()
    .default(false)
    .describe('Whether to add missing keys instead of failing'),
};

/** For `refine`: one of the two is needed. */
export const NEEDS_VALUES = [
  ({ set, updates }: { set?: object; updates?: unknown[] }) =>
    Object.keys(set ?? {}).length + (updates ?? []).length > 0,
  'There is nothing to set. Give `set`, or `updates`.',
] as const;

export type Change = StepResult<z.output<typeof changeOutput>>;

/** One value that is set. */
export interface Setting {
  key: KeySegment[];
  value: Value;
  /** Whether what does not exist of the key is made. */
  create: boolean;
}

/**
 * Sets all values, or none when one of them cannot be set.
 *
 * @param edit - gives the text with the values set
 */
export async function update(
  context: {
    workDir: string;
    config: z.output<z.ZodObject<typeof updateFields>>;
  },
  edit: (text: string, settings: Setting[]) => Promise<string>,
): Promise<Change> {
  const { path, set, updates, create } = context.config;
  const wanted = [
    ...Object.entries(set ?? {}),
    ...(updates ?? []).map(({ key, value }) => [key, value] as const),
  ];
  return change(context.workDir, path, {
    to: text =>
      edit(
        text,
        wanted.map(([key, value]) => ({ key: parseKey(key), value, create })),
      ),
    done: `Set ${wanted.map(([key]) => key).join(', ')} in ${path}.`,
    already: `${path} has these values already.`,
  });
}

/** Writes a file where its text is to be another one. */
export async function change(
  workDir: string,
  path: string,
  options: {
    to(text: string): Promise<string>;
    done: string;
    already: string;
  },
): Promise<Change> {
  const { text } = await readTextFile(workDir, path);
  const after = await within(path, () => options.to(text));
  const changed = after !== text;
  if (changed) {
    await writeTextFile(workDir, path, after);
  }
  return {
    status: 'Succeeded',
    message: changed ? options.done : options.already,
    output: { changed, files: changed ? [path] : [] },
  };
}
