import {
  changeOutput,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { openTextFile } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { restoreLongNumbers } from '../../../lib/longNumbers';
import { KeySegment, parseKey } from './keyPath';
import { Value } from './value';
import { withPathInErrors } from './errors';

/** Configuration fields of the steps that set values in a file. */
export const updateFields = {
  path: z
    .string()
    .describe('File to update, relative to the working directory'),
  set: z
    .record(z.string(), z.json())
    .optional()
    .describe('Map of key paths to new values, such as `image.tag: 6.1.0`'),
  updates: z
    .array(
      z.strictObject({
        key: z.string().describe('Key path to set, such as `images[0].tag`'),
        value: z.json().describe('New value'),
      }),
    )
    .optional()
    .describe('List of `key` and `value` pairs, applied in order after `set`'),
  create: z
    .boolean()
    .default(false)
    .describe('Whether to add missing keys instead of failing'),
};

/** Arguments for `refine` that require at least one value. */
export const REQUIRE_VALUES = [
  ({ set, updates }: { set?: object; updates?: unknown[] }) =>
    Object.keys(set ?? {}).length + (updates ?? []).length > 0,
  'Nothing to set. Specify `set` or `updates`.',
] as const;

export type FileUpdateResult = StepResult<z.output<typeof changeOutput>>;

export interface KeyUpdate {
  key: KeySegment[];
  value: Value;
  /** Whether to create missing parts of the key path. */
  create: boolean;
}

/**
 * Sets all values, or none if any of them fails.
 *
 * @param edit - returns the text with the values set
 */
export async function updateValues(
  context: {
    workDir: string;
    config: z.output<z.ZodObject<typeof updateFields>>;
  },
  edit: (text: string, settings: KeyUpdate[]) => Promise<string>,
  encodings: { allowLatin1?: boolean } = {},
): Promise<FileUpdateResult> {
  const { path, set, updates, create } = restoreLongNumbers(context.config);
  const entries = [
    ...Object.entries(set ?? {}),
    ...(updates ?? []).map(({ key, value }) => [key, value] as const),
  ];
  return transformFile(context.workDir, path, {
    ...encodings,
    to: text =>
      edit(
        text,
        entries.map(([key, value]) => ({ key: parseKey(key), value, create })),
      ),
    done: `Set ${entries.map(([key]) => key).join(', ')} in ${path}.`,
    already: `${path} already has these values.`,
  });
}

/** Transforms the text of a file, and writes it only if it changed. */
export async function transformFile(
  workDir: string,
  path: string,
  options: {
    to(text: string): Promise<string>;
    done: string;
    already: string;
    allowLatin1?: boolean;
  },
): Promise<FileUpdateResult> {
  const { text, save } = await openTextFile(workDir, path, options);
  const after = await withPathInErrors(path, () => options.to(text));
  const changed = after !== text;
  if (changed) {
    await save(after);
  }
  return {
    status: 'Succeeded',
    message: changed ? options.done : options.already,
    output: { changed, files: changed ? [path] : [] },
  };
}
