import {
  CelFunc,
  celEnv,
  celFunc,
  CelInput,
  CelList,
  celMethod,
  CelScalar,
  CelValue,
  isCelError,
  isCelList,
  isCelMap,
  isCelUint,
  listType,
} from '@bufbuild/cel';
import { strings } from '@bufbuild/cel/ext';
import { costOf, keyCost } from './costs';
import { Meter } from './limits';
import { acceptLongNumbers, ignoreMarks, unmark } from './longNumbers';
import { INDEX, LITERAL, RANGE } from './metering';
import { semverFunctions } from './semver';
import {
  CHARACTERS_PER_WEIGHT,
  concatenate,
  weightOf,
  withNullKeys,
} from './values';

const { DOUBLE, DYN, INT, STRING } = CelScalar;
const LIST = listType(DYN);

/** Units of work charged for creating an error value. */
const ERROR_COST = 10;

/** The library's string functions whose result size is bounded. */
const TEXT_FUNCTIONS = new Set([
  'charAt',
  'indexOf',
  'join',
  'lastIndexOf',
  'lowerAscii',
  'split',
  'substring',
  'trim',
  'upperAscii',
]);

/**
 * All functions available to expressions: the standard ones, string and
 * version functions, and arithmetic that mixes integers and doubles, which JSON
 * does not distinguish. Each charges the meter before it runs.
 *
 * @param meter - returns the meter of the current evaluation
 */
export function meteredFunctions(meter: () => Meter): CelFunc[] {
  const standard = Array.from(celEnv().funcs);
  const text = strings.filter(func => TEXT_FUNCTIONS.has(func.name));
  return [
    ...[
      ...standard,
      ...text,
      ...mixedArithmetic(),
      ...semverFunctions(),
      replace(meter),
      parseDouble(),
    ].map(func => ignoreMarks(acceptLongNumbers(metered(func, meter)))),
    ...internalFunctions(meter),
  ];
}

/** Returns the names of all functions, excluding operators. */
export function callableNames(): Set<string> {
  return new Set(
    meteredFunctions(() => new Meter(0))
      .map(func => func.name)
      .filter(name => /^\w+$/.test(name)),
  );
}

/** Overrides `double(string)`, which reads Prometheus' `+Inf` as NaN. */
function parseDouble(): CelFunc {
  return celFunc('double', [STRING], DOUBLE, text =>
    Number(text.replace(/^([+-]?)Inf$/, '$1Infinity')),
  );
}

function metered(func: CelFunc, meter: () => Meter): CelFunc {
  const call = (target: CelValue | undefined, args: CelValue[]): CelInput => {
    const values = target === undefined ? args : [target, ...args];
    meter().charge(costOf(func.name, values));
    const result = func.call(0, target, args);
    if (result === undefined || isCelError(result)) {
      meter().charge(ERROR_COST);
      throw result ?? new Error(`no such overload of ${func.name}`);
    }
    meter().checkWeight(weightOf(result));
    return result;
  };
  return func.target === undefined
    ? celFunc(func.name, func.arguments, DYN, (...args) =>
        call(undefined, args),
      )
    : celMethod(
        func.name,
        func.target,
        func.arguments,
        DYN,
        function method(...args) {
          return call(this, args);
        },
      );
}

/**
 * Internal functions for the metered tree, and overrides of library functions.
 */
function internalFunctions(meter: () => Meter): CelFunc[] {
  return [
    celFunc(LITERAL, [DYN], DYN, value => {
      const weight = weightOf(value);
      meter().checkWeight(weight);
      return isCelMap(value) ? withNullKeys(value) : value;
    }),
    celFunc(RANGE, [DYN], DYN, value => {
      meter().charge(sizeOf(value) / 4);
      return value;
    }),
    celFunc(INDEX, [DYN, DYN], DYN, (collection, key) => {
      meter().charge(1);
      return at(collection, unmark(key), meter());
    }),
    celFunc('_+_', [LIST, LIST], LIST, (left, right) => {
      // Cheap, because only references are copied.
      meter().charge(1 + (left.size + right.size) / 64);
      const joined = concatenate(left, right);
      meter().checkWeight(weightOf(joined));
      return joined;
    }),
  ];
}

function sizeOf(value: CelValue): number {
  return isCelList(value) || isCelMap(value) ? value.size : 0;
}

function at(collection: CelValue, key: CelValue, meter: Meter): CelValue {
  if (isCelMap(collection)) {
    if (
      typeof key !== 'string' &&
      typeof key !== 'bigint' &&
      typeof key !== 'number' &&
      typeof key !== 'boolean' &&
      !isCelUint(key)
    ) {
      throw new Error('map keys must be strings, numbers or booleans');
    }
    meter.charge(keyCost(key, collection.size));
    const value = collection.get(key);
    if (value === undefined) {
      throw new Error(
        `field not found: ${isCelUint(key) ? key.value : String(key)}`,
      );
    }
    return value;
  }
  if (isCelList(collection)) {
    return elementAt(collection, isCelUint(key) ? key.value : key);
  }
  throw new Error('only lists and maps can be indexed');
}

function elementAt(list: CelList, key: CelValue): CelValue {
  if (typeof key !== 'bigint' && typeof key !== 'number') {
    throw new Error('list indexes must be numbers');
  }
  const value = list.get(Number(key));
  if (value === undefined) {
    throw new Error(
      `index ${key} is out of range for a list of size ${list.size}`,
    );
  }
  return value;
}

function mixedArithmetic(): CelFunc[] {
  const operations: Array<[string, (left: number, right: number) => number]> = [
    ['_+_', (left, right) => left + right],
    ['_-_', (left, right) => left - right],
    ['_*_', (left, right) => left * right],
    ['_/_', (left, right) => left / right],
  ];
  return operations.flatMap(([name, run]) => [
    celFunc(name, [INT, DOUBLE], DOUBLE, (left, right) =>
      run(Number(left), right),
    ),
    celFunc(name, [DOUBLE, INT], DOUBLE, (left, right) =>
      run(left, Number(right)),
    ),
  ]);
}

/**
 * Replaces all occurrences. The library's version does not bound its
 * intermediate results.
 */
function replace(meter: () => Meter): CelFunc {
  return celMethod(
    'replace',
    STRING,
    [STRING, STRING],
    STRING,
    function method(search, replacement) {
      const parts = this.split(search);
      meter().checkWeight(
        (this.length + parts.length * replacement.length) /
          CHARACTERS_PER_WEIGHT,
      );
      return parts.join(replacement);
    },
  );
}

export function customFunction(
  name: string,
  parameters: number,
  run: (args: CelValue[]) => CelInput,
): CelFunc {
  return celFunc(
    name,
    Array.from({ length: parameters }, () => DYN),
    DYN,
    (...args: CelValue[]) => run(args),
  );
}
