import { Scope, translateExpression } from './translate';
import { concat, joinKnown, literal, print, Value } from './Value';

const PLACEHOLDER = /__inserted(\d+)__/;

/**
 * Translates expressions whose source is itself a template. Kargo inserts the
 * results as text before it parses the source. Known results are therefore
 * translated with it, and the others stay placeholders until {@link restore}.
 */
export class Insertions {
  private readonly values: Value[] = [];

  /** @throws Untranslatable */
  translate(text: Value, scope: Scope): Value {
    const source = (text.parts ?? [text]).map(part =>
      part.known === undefined
        ? `__inserted${this.values.push(part) - 1}__`
        : joinKnown([part]),
    );
    return translateExpression(source.join(''), {
      ...scope,
      variable: name =>
        PLACEHOLDER.test(name) ? { cel: name } : scope.variable(name),
      // A string with a placeholder must not be evaluated as a constant.
      text: content =>
        PLACEHOLDER.test(content)
          ? { cel: print(literal(content)), type: 'string' }
          : literal(content),
    });
  }

  /** Returns the CEL as a text in which the placeholders are expressions again. */
  restore(cel: string): Value {
    return concat(
      ...cel
        .split(PLACEHOLDER)
        .map((piece, index) =>
          index % 2
            ? (this.values[Number(piece)] ?? `__inserted${piece}__`)
            : piece,
        ),
    );
  }
}
