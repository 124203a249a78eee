import { CelFunc, CelValue } from '@bufbuild/cel';
import { isExactNumber } from '../lib/exactJson';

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
    name === '@in' && isLongNumber(args[0])
      ? call(id, target, args) ||
        call(id, target, [...asNumbers(name, [args[0]]), args[1]])
      : call(id, target, asNumbers(name, args));
  return Object.assign(func, { call: convert });
}

function asNumbers(name: string, args: CelValue[]): CelValue[] {
  const isNumeric = args.every(
    it => typeof it === 'number' || typeof it === 'bigint' || isLongNumber(it),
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

function isLongNumber(value: CelValue): boolean {
  return (
    typeof value === 'string' && NUMBER.test(value) && !isExactNumber(value)
  );
}
