import { dirname, join } from 'node:path';
import { parseDocument } from 'yaml';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { InputFile, readIfExists } from './readInputs';

export const APP_CONFIG = 'app-config.yaml';
const OWN_CONFIG = 'app-config.promotions.yaml';

/** The comment with which `install` marks the file that gets generated configuration. */
export const GENERATED_HERE =
  '# `promotions init` and `promotions import` add their configuration here.';

export interface ConfigurationFile {
  file: string;
  /** The contents to merge into. Absent if the file is written anew. */
  existing?: InputFile;
}

/**
 * Chooses the file that gets generated configuration. A file that is marked for
 * it, or that the app includes, is in use, so it is always merged into, and never overwritten.
 */
export async function findConfigurationFile(
  { mergeInto, output = '.' }: { mergeInto?: string; output?: string },
  io: Io,
): Promise<ConfigurationFile> {
  const named = await readIfExists(mergeInto ?? join(output, APP_CONFIG), io);
  const included = named && includedFile(named);
  if (mergeInto === undefined && !named?.text.includes(GENERATED_HERE)) {
    const file = join(output, OWN_CONFIG);
    return file === included
      ? { file, existing: await readIfExists(file, io) }
      : { file };
  }
  if (!named) {
    throw new CliError(
      'usage',
      `--merge-into must be an existing app-config file, not \`${mergeInto}\`.`,
    );
  }
  const existing = (included && (await readIfExists(included, io))) || named;
  return { file: existing.file, existing };
}

/** Returns the file whose `promotions` key is included. */
function includedFile({ file, text }: InputFile): string | undefined {
  const include = parseDocument(text).getIn(['promotions', '$include']);
  const [, path] = /^([^/].*)#promotions$/.exec(`${include}`) ?? [];
  return path && join(dirname(file), path);
}
