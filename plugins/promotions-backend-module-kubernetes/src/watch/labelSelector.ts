import { z } from 'zod';

/** One requirement of a label selector. Without `values`, the label must exist. */
export interface LabelRequirement {
  key: string;
  values?: string[];
  isNegated: boolean;
}

const EXISTS = /^(!?)\s*([\w./-]+)$/;
const EQUALS = /^([\w./-]+)\s*(!=|==?)\s*([\w.-]*)$/;
const IN_SET = /^([\w./-]+)\s+(in|notin)\s*\(([\w\s.,-]*)\)$/;
/** A comma outside parentheses. */
const SEPARATOR = /,(?![^(]*\))/;
const MAX_LENGTH = 1000;

/** The equality-based and set-based label selectors of Kubernetes. */
export const labelSelector = z
  .string()
  .max(MAX_LENGTH)
  .refine(
    selector => parseSelector(selector) !== undefined,
    'must be a label selector such as app=shop,tier!=test',
  );

/** @returns undefined if the selector is invalid or empty */
export function parseSelector(text: string): LabelRequirement[] | undefined {
  if (text.length > MAX_LENGTH) {
    return undefined;
  }
  const all = text.split(SEPARATOR).map(part => parseRequirement(part.trim()));
  return all.every(it => it !== undefined) ? all : undefined;
}

function parseRequirement(text: string): LabelRequirement | undefined {
  const exists = EXISTS.exec(text);
  if (exists) {
    return { key: exists[2], isNegated: exists[1] === '!' };
  }
  const [, key, operator, list] = EQUALS.exec(text) ?? IN_SET.exec(text) ?? [];
  return key
    ? {
        key,
        values: list.split(',').map(value => value.trim()),
        isNegated: operator === '!=' || operator === 'notin',
      }
    : undefined;
}

export function matchesLabels(
  selector: string | LabelRequirement[],
  labels: Record<string, string> = {},
): boolean {
  const all = typeof selector === 'string' ? parseSelector(selector) : selector;
  return (
    all?.every(({ key, values, isNegated }) => {
      const isFound =
        Object.hasOwn(labels, key) && (values?.includes(labels[key]) ?? true);
      return isFound !== isNegated;
    }) ?? false
  );
}
