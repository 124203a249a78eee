import { attempt } from './attempt';
import { childrenOf, Expr, parseExpression } from './syntax';
import { renderTemplate, templateExpressions } from './template';
import { textOf } from './uses';

/** The `vars` of a stage or the `parameters` of a bundle. */
export interface TemplateScope {
  name: 'vars' | 'parameters';
  templates: Record<string, unknown>;
  /** Returns the variables of one template. May throw an `ExpressionError`. */
  variablesFor(template: string): Record<string, unknown>;
}

type Render = (template: string, variables: Record<string, unknown>) => string;

/**
 * Recognizes expression results that are text written by the document's author, whose
 * markup need not be escaped. Matching by value is enough: a value that equals such a text
 * is harmless, wherever it came from.
 */
export class AuthoredText {
  /** Markup by rendered value. */
  readonly #markup = new Map<unknown, string>();
  readonly #constants: Record<string, unknown> = {};

  /** Add outer scopes first, because inner ones refer to them. */
  add({ name, templates, variablesFor }: TemplateScope, render: Render): void {
    for (const template of textsIn(templates)) {
      attempt(() => {
        const variables = variablesFor(template);
        const value = renderTemplate(template, variables);
        this.#markup.set(value, render(template, variables));
      });
    }
    this.#constants[name] = Object.fromEntries(
      Object.entries(templates).filter(
        ([, value]) => templateExpressions(value).length === 0,
      ),
    );
  }

  /** Returns the value with its markup, or undefined if it must be escaped. */
  markupOf(source: string, value: string): string | undefined {
    const isConstant =
      literalsIn(parseExpression(source).root).includes(value) ||
      attempt(() => renderTemplate(`\${{ ${source} }}`, this.#constants)) ===
        value;
    return isConstant ? value : this.#markup.get(value);
  }
}

function literalsIn(node: Expr): Array<string | undefined> {
  return [textOf(node), ...childrenOf(node).flatMap(literalsIn)];
}

function textsIn(value: unknown): string[] {
  return typeof value === 'string'
    ? [value]
    : Object.values(value ?? {}).flatMap(textsIn);
}
