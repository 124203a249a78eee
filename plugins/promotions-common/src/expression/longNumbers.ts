import { CelFunc, celList, CelValue, isCelList } from '@bufbuild/cel';
import { isExactNumber, LongNumber, toLongNumber } from '../lib/exactJson';
import { itemsOf } from './values';

/** Bounded, because this check is not metered. */
const NUMBER = /^-?\d{1,200}(\.\d{1,200})?(e[+-]?\d{1,3})?$/i;

const EQUALITY = ['_==_', '_!=_'];
/** These keep every digit of an integer. */
const EXACT = [...EQUALITY, '_<_', '_<=_', '_>_', '_>=_', '@in', 'int'];
const ARITHMETIC = ['_+_', '_-_', '_*_', '_/_', '-_'];

/**
 * Lets an operator compute with a JSON number that `parseExactJson` kept as
 * text, so that an expression works however many digits a service sends.
 */
export function acceptLongNumbers(func: CelFunc): CelFunc {
  const { name } = func;
  if (!EXACT.includes(name) && !ARITHMETIC.includes(name)) {
    return func;
  }
  const call = func.call.bind(func);
  const convert: CelFunc['call'] = (id, target, args) =>
    name === '@in' && spellsLongNumber(args[0])
      ? call(id, target, args) ||
        call(id, target, [...asNumbers(name, [args[0]]), args[1]])
      : call(id, target, asNumbers(name, args));
  return Object.assign(func, { call: convert });
}

function asNumbers(name: string, args: CelValue[]): CelValue[] {
  const isNumeric = args.every(
    it =>
      typeof it === 'number' || typeof it === 'bigint' || spellsLongNumber(it),
  );
  const comparesText =
    EQUALITY.includes(name) && args.every(it => typeof it === 'string');
  const joinsIds =
    name === '_+_' && args.every(it => typeof it === 'string' && isInteger(it));
  if (!isNumeric || comparesText || joinsIds) {
    return args;
  }
  const parse = (text: string) =>
    EXACT.includes(name) && isInteger(text) ? BigInt(text) : Number(text);
  return args.map(it => (typeof it === 'string' ? parse(it) : it));
}

function isInteger(text: string): boolean {
  return !/[.e]/i.test(text);
}

function spellsLongNumber(value: CelValue): boolean {
  return (
    typeof value === 'string' && NUMBER.test(value) && !isExactNumber(value)
  );
}

/** Random, so that no text in a document or a response starts with it. */
const MARK = `\uFFFE${Math.random()}:`;

/** Marks the text of a long number, to find it in the result of an expression. */
export function markNumber(number: LongNumber): string {
  return `${MARK}${number}`;
}

function isMarked(value: unknown): value is string {
  return typeof value === 'string' && value.startsWith(MARK);
}

export function unmark(value: CelValue): CelValue {
  return isMarked(value) ? value.slice(MARK.length) : value;
}

/** Hides the marks from a function, so that only selected values keep theirs. */
export function ignoreMarks(func: CelFunc): CelFunc {
  const call = func.call.bind(func);
  const unmarkArgument = (value: CelValue) =>
    func.name === '@in' && isCelList(value) && itemsOf(value).some(isMarked)
      ? celList(itemsOf(value).map(unmark))
      : unmark(value);
  const convert: CelFunc['call'] = (id, target, args) =>
    call(id, target && unmark(target), args.map(unmarkArgument));
  return Object.assign(func, { call: convert });
}

/** Returns the result with a long number wherever `marked` has the same text with a mark. */
export function restoreMarkedNumbers(
  result: unknown,
  marked: unknown,
): unknown {
  if (typeof result === 'string') {
    return marked === MARK + result ? toLongNumber(result) : result;
  }
  if (typeof result !== 'object' || result === null) {
    return result;
  }
  const restore = (value: unknown, key: string | number) =>
    restoreMarkedNumbers(value, Object(marked)[key]);
  return Array.isArray(result)
    ? result.map(restore)
    : Object.fromEntries(
        Object.entries(result).map(([key, it]) => [key, restore(it, key)]),
      );
}
