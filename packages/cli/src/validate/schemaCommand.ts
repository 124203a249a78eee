import { editorSchema } from '@promotions/backstage-plugin-promotions-common/internal';
import { ExitCode } from '../exitCodes';
import { Io, printJson } from '../io';
import { builtInKinds } from './builtInKinds';

/** Prints the JSON Schema with the built-in steps and sources. */
export async function run(_args: [], _options: unknown, io: Io) {
  printJson(io.stdout, editorSchema(builtInKinds()));
  return ExitCode.ok;
}
