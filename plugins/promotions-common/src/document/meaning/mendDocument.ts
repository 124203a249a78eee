import { z } from 'zod';
import { isComparedStatus } from '../../gates/condition/schema';
import { charge, Work } from '../../support/budget';
import { Cursor } from '../Cursor';
import { parseSync, valueAt } from '../issues';
import { formatPath, Path } from '../path';
import { DocumentRegistry } from '../registry';
import { Report } from '../Report';
import { MAX_STAGES, pipelineDocumentSchema } from '../schema/pipeline';
import { shown } from '../suggest';
import { isExact } from '../yaml/nodes';
import { SourceDocument } from '../yaml/SourceDocument';
import { asMeant, setAt, TextAt } from './asMeant';
import { Configuration, configurationsOf } from './configurations';

/**
 * Makes the value of a document what its author means, see {@link asMeant},
 * with the configurations of its steps and sources. Numbers that may as well
 * be text, and would then be another text, are told.
 *
 * @returns whether anything was changed or told
 */
export function* mendDocument(
  source: SourceDocument,
  registry: DocumentRegistry,
  report: Report,
): Work<boolean> {
  const textAt: TextAt = (path, value) =>
    typeof value === 'boolean' && isComparedStatus(path)
      ? capitalized(source.textAt(path))
      : source.textAt(path);
  const { value } = source;
  let { isChanged } = yield* asMeant(pipelineDocumentSchema, value, textAt);
  const spec = new Cursor(value).get('spec');
  if (spec.get('stages').items().length > MAX_STAGES) {
    return isChanged;
  }
  yield;
  const configurations = configurationsOf(spec, registry);
  for (const { config, schema } of configurations) {
    const mended = yield* asMeant(schema, config.value, (path, written) =>
      textAt([...config.path, ...path], written),
    );
    isChanged ||= mended.isChanged;
  }
  if (source.inexact.length > 0) {
    yield* tellInexact(source, configurations, report);
  }
  return isChanged || report.errors.length > 0;
}

/**
 * `True` is what conditions say. `true` is not, and as it stands there it
 * might be either.
 */
function capitalized(text: string | undefined): string | undefined {
  return text && /^[TF][a-z]+$/.test(text) ? text : undefined;
}

/** Those numbers stay that are at places where no text can be. */
function* tellInexact(
  source: SourceDocument,
  configurations: Configuration[],
  report: Report,
): Work {
  const { value } = source;
  yield;
  charge(10 * source.inexact.length);
  const numbers = source.inexact.flatMap(written => {
    const path = placeIn(value, written);
    const number = valueAt(value, path);
    const text = source.textAt(path);
    return typeof number === 'number' && text && !isExact(number, text)
      ? { path, number, text }
      : [];
  });
  numbers.forEach(({ path, text }) => setAt(value, path, text));
  yield;
  const refused = new Set(refusedPaths(pipelineDocumentSchema, value, []));
  for (const { config, schema } of configurations) {
    yield { path: config.path };
    charge(numbers.length / 20);
    if (numbers.some(({ path }) => isWithin(path, config.path))) {
      refusedPaths(schema, config.value, config.path).forEach(path =>
        refused.add(path),
      );
    }
  }
  for (const { path, number, text } of numbers) {
    if (refused.has(formatPath(path))) {
      setAt(value, path, number);
    } else {
      const quoted = `Put it in quotes, \`'${text}'\`, if it is text`;
      report.add(
        path,
        Number.isFinite(number)
          ? `${shown(
              text,
            )} without quotes is the number ${number}. ${quoted}, or write \`${number}\` if it is a number.`
          : `${shown(text)} is not a number that can be used here. ${quoted}.`,
      );
    }
  }
}

/** The same place where items were made lists. */
function placeIn(value: unknown, path: Path): Path {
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

/** Where a schema wants another type. */
function refusedPaths(schema: z.ZodType, value: unknown, at: Path): string[] {
  const { error } = parseSync(schema, value);
  return (error?.issues ?? [])
    .filter(({ code }) => code === 'invalid_type' || code === 'invalid_union')
    .map(({ path }) => formatPath([...at, ...(path as Path)]));
}
