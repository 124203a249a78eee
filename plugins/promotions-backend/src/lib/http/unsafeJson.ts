import { InputError } from '@backstage/errors';

/**
 * `JSON.parse` reviver that rejects `__proto__` keys, which can pollute
 * prototypes, and characters that databases cannot store.
 *
 * @throws InputError
 */
export function rejectUnsafeJson(key: string, value: unknown): unknown {
  if (key === '__proto__') {
    throw new InputError('The body must not contain the key __proto__.');
  }
  if (!isStorable(key) || (typeof value === 'string' && !isStorable(value))) {
    throw new InputError(
      'The body must not contain null characters or unpaired surrogates.',
    );
  }
  return value;
}

function isStorable(text: string): boolean {
  return !/[\0\p{Cs}]/u.test(text);
}
