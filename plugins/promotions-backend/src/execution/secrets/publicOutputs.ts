import { pathsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { isPlainObject } from '../../lib/plainJson';
import { MASK } from './Mask';

type Variables = Record<string, unknown>;

/** Replaces secrets before a file is parsed. Unlike `***`, it is valid wherever text is. */
const PLACEHOLDER = 'hidden';

/**
 * Returns the outputs of a parse step that read only values which no secret
 * affects: they are the same if the file is parsed without its secrets. Results
 * are not compared, because that would reveal a secret bit by bit.
 */
export async function publicOutputs(
  outputs: Record<string, string>,
  file: { text: string; variables: Variables },
  parse: (text: string) => Promise<Variables>,
  withoutSecrets: <T>(value: T) => T,
): Promise<string[]> {
  const redacted = await parse(
    withoutSecrets(file.text).replaceAll(MASK, PLACEHOLDER),
  ).catch(() => undefined);
  const isPublic = (path: string[]) => {
    const value = valueAt(file.variables, path);
    return (
      isDeepStrictEqual(value, valueAt(redacted, path)) &&
      // The file may spell a secret with escapes or line breaks.
      isDeepStrictEqual(value, withoutSecrets(value))
    );
  };
  return Object.keys(redacted ? outputs : {}).filter(name =>
    Object.keys(file.variables).every(variable =>
      pathsOf(outputs[name], variable, { indexes: true }).every(path =>
        isPublic([variable, ...path]),
      ),
    ),
  );
}

/** Returns the last value on the path that exists. */
function valueAt(value: unknown, [key, ...rest]: string[]): unknown {
  return key !== undefined &&
    (isPlainObject(value) || Array.isArray(value)) &&
    Object.hasOwn(value, key)
    ? valueAt((value as Variables)[key], rest)
    : value;
}
