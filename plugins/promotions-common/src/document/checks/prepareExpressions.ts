import { ExpressionError } from '../../expression';
import { planExpression } from '../../expression/planning';
import { parseExpression } from '../../expression/syntax';
import { parseTemplate } from '../../expression/templateText';
import { chargeNode, Work } from '../../support/budget';
import { Cursor } from '../Cursor';

/**
 * Parses and plans every `${{ }}` in a value, one per slice, so that a step
 * with many expressions does not have to. Later checks report the errors.
 */
export function* prepareExpressions(value: Cursor): Work {
  const { text, path } = value;
  chargeNode(text);
  if (text?.includes('${{')) {
    for (const part of attempt(() => parseTemplate(text)) ?? []) {
      if (part.kind === 'expression') {
        yield { path };
        attempt(() => parseExpression(part.source));
        yield { path };
        attempt(() => planExpression(part.source, {}));
      }
    }
  }
  const members = [...value.items(), ...value.entries().map(([, one]) => one)];
  if (members.length > 0) {
    yield { path };
  }
  for (const member of members) {
    yield* prepareExpressions(member);
  }
}

function attempt<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof ExpressionError) {
      return undefined;
    }
    throw error;
  }
}
