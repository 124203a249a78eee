import { Path } from '../document/path';
import { ExpressionError } from '../expression';
import { parseTemplate } from '../expression/templateText';
import { variablesOf } from '../expression/uses';

/**
 * Paths in gates, steps and sources whose text is evaluated as an expression.
 */
const PLACES = [
  /\/(steps|tasks|promotionTasks)\/if$/,
  /\/gates\/(expression|check\/expect)$/,
  /\/with\/(expression|\w+Expression|outputs\/.*)$/,
];

/** Variables that never contain values from the component. */
const OF_A_PROMOTION = ['freight', 'promotion', 'outputs'];

/**
 * @throws ExpressionError if a value from the component could become part of an
 * expression, including through `vars`, a label or a bundle
 */
export function assertStaysValue(text: string, path: Path): void {
  const keys = path.filter(key => typeof key === 'string').join('/');
  const isFilled = () =>
    parseTemplate(text).some(
      part =>
        part.kind === 'expression' &&
        [...variablesOf(part.source)].some(
          name => !OF_A_PROMOTION.includes(name),
        ),
    );
  if (PLACES.some(place => place.test(keys)) && isFilled()) {
    throw new ExpressionError(
      'Values from the component cannot be inserted into an expression. Put the value in a stage label, and read `stage.labels` in the gate or `if`, without `${{ }}`.',
    );
  }
}
