import { z } from 'zod';
import { isComparedStatus } from '../gates/condition/schema';
import { charge, Work } from '../../lib/budget';
import { Cursor } from '../Cursor';
import { parseSync, valueAt } from '../issues';
import { formatPath, Path } from '../path';
import { DocumentRegistry } from '../registry';
import { Report } from '../Report';
import { MAX_STAGES, pipelineDocumentSchema } from '../schema/pipeline';
import { expandShorthands } from '../shorthands';
import { formatValue } from '../../lib/suggest';
import { isExact } from '../yaml/nodes';
import { SourceDocument } from '../yaml/SourceDocument';
import { coerceToSchema, setAt, TextAt } from './coerce';
import { Configuration, configurationsOf } from './configurations';

/**
 * Coerces a document, including step and source configurations, with
 * {@link coerceToSchema}. Reports numbers that could also be strings and would
 * lose their spelling, such as `1.10`.
 *
 * @returns whether anything was changed or reported
 */
export function* coerceDocument(
  source: SourceDocument,
  registry: DocumentRegistry,
  report: Report,
): Work<boolean> {
  // A value that a template inserted has no source text.
  const textAt: TextAt = (path, value) =>
    typeof value === 'boolean' && isComparedStatus(path)
      ? capitalized(source.textAt(path))
      : (source.textAt(path) ?? String(value));
  const { value } = source;
  let { isChanged } = yield* coerceToSchema(
    pipelineDocumentSchema,
    value,
    textAt,
  );
  const spec = new Cursor(value).get('spec');
  if (spec.get('stages').items().length > MAX_STAGES) {
    return isChanged;
  }
  yield;
  const configurations = configurationsOf(expandShorthands(spec), registry);
  for (const { config, schema } of configurations) {
    const coerced = yield* coerceToSchema(
      schema,
      config.value,
      (path, written) => textAt([...config.path, ...path], written),
    );
    isChanged ||= coerced.isChanged;
  }
  if (source.inexact.length > 0) {
    yield* reportAmbiguousNumbers(source, configurations, report);
  }
  return isChanged || report.errors.length > 0;
}

/**
 * Conditions report `True`, not `true`. Only the capitalized spelling is
 * unambiguous.
 */
function capitalized(text: string | undefined): string | undefined {
  return text && /^[TF][a-z]+$/.test(text) ? text : undefined;
}

/**
 * Reports ambiguous numbers, except where the schema does not accept a string.
 */
function* reportAmbiguousNumbers(
  source: SourceDocument,
  configurations: Configuration[],
  report: Report,
): Work {
  const { value } = source;
  yield;
  charge(10 * source.inexact.length);
  const numbers = source.inexact.flatMap(written => {
    const path = adjustPath(value, written);
    const number = valueAt(value, path);
    const text = source.textAt(path);
    return typeof number === 'number' && text && !isExact(number, text)
      ? { path, number, text }
      : [];
  });
  numbers.forEach(({ path, text }) => setAt(value, path, text));
  yield;
  const typeErrors = new Set(typeErrorPaths(pipelineDocumentSchema, value, []));
  for (const { config, schema } of configurations) {
    yield { path: config.path };
    charge(numbers.length / 20);
    if (numbers.some(({ path }) => isWithin(path, config.path))) {
      typeErrorPaths(schema, config.value, config.path).forEach(path =>
        typeErrors.add(path),
      );
    }
  }
  for (const { path, number, text } of numbers) {
    if (typeErrors.has(formatPath(path))) {
      setAt(value, path, number);
    } else {
      const quoted = `Quote it as \`'${text}'\` if it is text`;
      report.add(
        path,
        Number.isFinite(number)
          ? `${formatValue(
              text,
            )} without quotes is the number ${number}. ${quoted}, or write \`${number}\` if it is a number.`
          : `${formatValue(text)} is not a valid number here. ${quoted}.`,
      );
    }
  }
}

/** Adjusts a path for values that were wrapped in a list. */
function adjustPath(value: unknown, path: Path): Path {
  return path.reduce<Path>((place, part) => {
    const isList = Array.isArray(valueAt(value, place));
    return isList && typeof part === 'string'
      ? [...place, 0, part]
      : [...place, part];
  }, []);
}

function isWithin(path: Path, other: Path): boolean {
  return other.every((part, index) => path[index] === part);
}

/** Returns the paths at which the schema expects another type. */
function typeErrorPaths(schema: z.ZodType, value: unknown, at: Path): string[] {
  const { error } = parseSync(schema, value);
  return (error?.issues ?? [])
    .filter(({ code }) => code === 'invalid_type' || code === 'invalid_union')
    .map(({ path }) => formatPath([...at, ...(path as Path)]));
}
