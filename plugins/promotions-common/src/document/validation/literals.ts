import { hasTemplate, renderKnown } from '../checks/configuration';
import { Cursor } from '../Cursor';
import { isCustomStep } from '../ownKinds';
import { Path } from '../path';
import { formatValue } from '../../lib/suggest';
import { chargeNode } from '../../lib/budget';
import { invalidKeyMessage, splitKey } from '../../lib/keyPath';
import { UPDATES } from './stepOrder';

/* Warnings about text that is used as it is written. */

interface Warning {
  path: Path;
  message: string;
}

/** One of our variables in `{{ }}`, `${ }` or `$( )`, as in other tools. */
const FOREIGN_EXPRESSION =
  /(?:(?<!\$)\{\{-?|\$[{(])\s*\.?((?:freight|stage|target|pipeline|entity|promotion|vars|outputs|parameters|secrets)\.[\w.]+)\s*(?:-?\}\}|[})])/;

/** The keys of this project's steps that name files in the working directory. */
const PATH_KEYS = [
  'path',
  'paths',
  'outPath',
  'only',
  'keep',
  'from',
  'to',
  'inFiles',
  'valuesFiles',
];

/** Finds expressions in the syntax of another tool, which are not evaluated. */
export function foreignExpressions(value: Cursor): Warning[] {
  return stringsIn(value).flatMap(({ text = '', path }) => {
    const [written, expression] = FOREIGN_EXPRESSION.exec(text) ?? [];
    return written
      ? {
          path,
          message: `${formatValue(
            written,
          )} is not evaluated, and is used as plain text. Write ${formatValue(
            `\${{ ${expression} }}`,
          )}.`,
        }
      : [];
  });
}

/** Finds paths that the step refuses. Their positions are relative to it. */
export function refusedPaths(step: Cursor, vars: unknown): Warning[] {
  if (isCustomStep(step.get('uses').text ?? '')) {
    return [];
  }
  const config = new Cursor(step.get('with').value, ['with']);
  return PATH_KEYS.flatMap(key => stringsIn(config.get(key)))
    .filter(({ text }) =>
      /^\/|(^|\/)\.\.(\/|$)/.test(String(renderKnown(text, { vars }))),
    )
    .map(({ path }) => ({
      path,
      message:
        'The step fails, because a path cannot be absolute or contain `..`. Write it relative to the root of the clone or working directory, not to this document.',
    }));
}

/** Finds keys that an update step refuses. Their positions are relative to it. */
export function invalidKeys(step: Cursor): Warning[] {
  if (!UPDATES.includes(step.get('uses').text ?? '')) {
    return [];
  }
  const config = new Cursor(step.get('with').value, ['with']);
  const listed = config
    .get('updates')
    .items()
    .map(item => item.get('key'));
  return [
    ...config.get('set').entries(),
    ...listed.map(it => [it.text, it] as const),
  ].flatMap(([key, { path }]) =>
    key === undefined || hasTemplate(key) || splitKey(key)
      ? []
      : { path, message: invalidKeyMessage(key) },
  );
}

function stringsIn(cursor: Cursor): Cursor[] {
  chargeNode(cursor.value);
  return cursor.text === undefined
    ? [...cursor.items(), ...cursor.entries().map(([, item]) => item)].flatMap(
        stringsIn,
      )
    : [cursor];
}
