import { KeySegment } from '../files/keyPath';
import { fileVariables } from '../files/numbers';
import { env } from './env';
import { parseTree, toJson } from './fileTree';
import { properties } from './properties';
import { tfvars } from './tfvars';
import { toml } from './toml';

export const FORMATS = { env, properties, tfvars, toml };

export type FormatName = keyof typeof FORMATS;

export function isFormat(name: string | undefined): name is FormatName {
  return name !== undefined && Object.hasOwn(FORMATS, name);
}

/** In a flat format, `app.servers[0].url` is the name of one key. */
export function keyInFormat(
  format: string | undefined,
  key: KeySegment[],
): KeySegment[] {
  if (!isFormat(format) || !FORMATS[format].isFlat) {
    return key;
  }
  const name = key
    .map((it, n) => (it.index ? `[${it.key}]` : `${n ? '.' : ''}${it.key}`))
    .join('');
  return [{ key: name, index: false }];
}

/** Parses a file into the variables of a parse step. */
export function readFormat(input: {
  format: FormatName;
  text: string;
  withAsWritten: boolean;
}) {
  const { format, text, withAsWritten } = input;
  const root = parseTree(FORMATS[format], text);
  return fileVariables(
    readNumber => ({ document: toJson(text, root, readNumber) }),
    withAsWritten,
  );
}
