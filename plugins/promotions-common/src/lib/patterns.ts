import { RE2JS } from '@bufbuild/re2';
import { LRUCache } from 'lru-cache';
import { charge, MAX_WORK, oncePerBudget, Work } from './budget';

const UNICODE_CLASS = /\\p(?:\{\^?\w*\}|\w)/gi;

/** The library builds the table of a class on first use, from all code points. */
const UNICODE_TABLE_COST = 30_000;

/** Limited by cost, so that all patterns of one file fit. */
const cache = new LRUCache<string, { compiled: RE2JS; cost: number }>({
  maxSize: MAX_WORK,
  sizeCalculation: ({ cost }) => Math.ceil(cost),
});

/**
 * Compiles an RE2 pattern, or returns it from a cache. It uses `@bufbuild/re2`
 * because the CEL library depends on it, so that `matches()` in an expression and
 * a gate's pattern behave alike. It cannot extract groups, so tag patterns use re2js.
 *
 * @throws Error if the pattern is not valid
 */
export function compilePattern(pattern: string): RE2JS {
  return oncePerBudget(compilePattern, pattern, () => {
    const cached = cache.get(pattern);
    const cost = cached?.cost ?? compileCost(pattern);
    charge(cost, 'patterns');
    if (cached) {
      return cached.compiled;
    }
    const compiled = RE2JS.compile(pattern);
    cache.set(pattern, { compiled, cost });
    return compiled;
  });
}

/** Builds the Unicode tables of a pattern one at a time. */
export function* loadUnicodeClasses(pattern: string): Work {
  for (const name of new Set(pattern.match(UNICODE_CLASS))) {
    yield { text: pattern };
    oncePerBudget(loadUnicodeClasses, name, () => {
      charge(UNICODE_TABLE_COST, 'patterns');
      try {
        RE2JS.compile(name);
      } catch {
        // Compiling the whole pattern reports an unknown class.
      }
    });
  }
}

function compileCost(pattern: string): number {
  const classes = pattern.match(UNICODE_CLASS)?.length ?? 0;
  return (
    100 +
    5 * pattern.length +
    1_500 * classes +
    programSize(pattern) +
    foldedCodePoints(pattern) / 8
  );
}

/** The library rejects higher repeat counts, including nested ones. */
const MAX_REPEAT = 1_000;

const TOKEN =
  /\\Q.*?(?:\\E|$)|\\[pPx]\{[^}]*\}|\\.|\[\^?\]?(?:\[:\^?\w+:\]|\\.|[^\]\\])*\]|\{(\d+)(?:,(\d*))?\}|./gs;

/** Estimates the instruction count of a pattern, with repetitions expanded. */
function programSize(pattern: string): number {
  const outer: number[] = [];
  let size = 0;
  let last = 0;
  for (const [token, from, to] of pattern.matchAll(TOKEN)) {
    if (from !== undefined) {
      const times = Math.max(1, Number(from), Number(to ?? 0));
      const added = times > MAX_REPEAT ? 0 : last * (times - 1);
      size += added;
      last += added;
    } else if (token === '(') {
      outer.push(size);
      size = 0;
    } else if (token === ')') {
      last = size;
      size += outer.pop() ?? 0;
    } else {
      last = token.startsWith('\\Q') ? token.length : 1;
      size += last;
    }
  }
  return outer.reduce((sum, part) => sum + part, size);
}

/** A case-insensitive range is folded one code point at a time. */
function foldedCodePoints(pattern: string): number {
  if (!/\(\?[a-z-]*i/i.test(pattern)) {
    return 0;
  }
  return Array.from(
    pattern.matchAll(/-(?:\\x\{([\da-fA-F]{1,8})\}|(.))/gsu),
    ([, hex, character]) =>
      hex ? parseInt(hex, 16) : (character.codePointAt(0) ?? 0),
  ).reduce((sum, end) => sum + end, 0);
}
