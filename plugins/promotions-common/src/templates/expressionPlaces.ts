import { Path } from '../document/path';
import { ExpressionError } from '../expression';
import { parseTemplate } from '../expression/templateText';
import { variablesOf } from '../expression/uses';

/** Keys whose text is itself evaluated: of gates, steps and sources. */
const PLACES = [
  /\/(steps|tasks|promotionTasks)\/if$/,
  /\/gates\/(expression|check\/expect)$/,
  /\/with\/(expression|\w+Expression|outputs\/.*)$/,
];

/** Nothing of the component is filled into these. */
const OF_A_PROMOTION = ['freight', 'promotion', 'outputs'];

/**
 * @throws ExpressionError where a value of the component could become a part
 * of an expression, also by way of `vars`, a label or a bundle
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
      'This is an expression, so no value of the component is filled into it. Put the value into a label of the stage, and read `stage.labels` in a gate or an `if`, without `${{ }}`.',
    );
  }
}
