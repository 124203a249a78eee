import { SourceNode } from '../../SourceNode';
import {
  asBoolean,
  hasExpression,
  translateInnerExpression,
  translateTemplate,
  withKargoType,
} from '../expressions/template';
import { Scope } from '../expressions/translate';
import { Untranslatable } from '../expressions/Untranslatable';
import {
  asText,
  call,
  list,
  literal,
  map,
  print,
  Value,
} from '../expressions/Value';

/** A part of a step that cannot be translated. */
export interface Problem {
  node: SourceNode;
  message: string;
}

/** Stands in for a value that cannot be translated. */
export const UNTRANSLATED: Value = { cel: "''", type: 'string' };

/**
 * A value in the configuration of a step. Readers translate its expressions,
 * return `undefined` if it is missing, and collect problems instead of throwing.
 */
export class Config {
  constructor(
    readonly node: SourceNode,
    private readonly scope: Scope,
    private readonly problems: Problem[],
  ) {}

  get exists(): boolean {
    return this.node.exists;
  }

  get(...keys: string[]): Config {
    return this.wrap(this.node.get(...keys));
  }

  either(key: string, ...others: string[]): Config {
    return this.wrap(this.node.either(key, ...others));
  }

  items(): Config[] {
    if (this.isTemplate()) {
      this.reject('An expression cannot provide this list. Write its items.');
      return [];
    }
    return this.node.items().map(item => this.wrap(item));
  }

  entries(): Array<[string, Config]> {
    return this.node.entries().map(([key, item]) => [key, this.wrap(item)]);
  }

  /** Reads a text that the step requires. */
  required(): Value {
    const value = this.node.required().exists ? this.text() : UNTRANSLATED;
    if (!value) {
      this.reject('The value is empty.');
    }
    return value ?? UNTRANSLATED;
  }

  /** Reads a text. As in Kargo, an empty one counts as missing. */
  text(): Value | undefined {
    const value = this.template(result =>
      result.type && result.type !== 'string' ? asText(result) : result,
    );
    return value?.known === '' ? undefined : value;
  }

  texts(): Value[] | undefined {
    const values = this.items().flatMap(item => item.text() ?? []);
    return values.length ? values : undefined;
  }

  /** Reads a boolean. A literal `false` counts as missing. */
  flag(): Value | boolean | undefined {
    return this.isTemplate()
      ? this.template(asBoolean)
      : this.node.boolean() || undefined;
  }

  number(): Value | number | undefined {
    return this.isTemplate()
      ? this.template(value =>
          value.type === 'string' ? call('int', [value], 'number') : value,
        )
      : this.node.number();
  }

  /** Reads a value of any type, with the type that Kargo would give it. */
  data(): Value {
    if (this.node.isList) {
      return list(this.items().map(item => item.data()));
    }
    if (this.node.isMap) {
      return map(this.entries().map(([key, item]) => [key, item.data()]));
    }
    return this.isTemplate()
      ? (this.template(withKargoType) ?? UNTRANSLATED)
      : literal(this.node.value() ?? null);
  }

  /** Reads a text that decides how the step is translated. */
  constant(): string | undefined {
    const value = this.text();
    if (value && value !== UNTRANSLATED && value.known === undefined) {
      this.reject(
        'The value must be the same in every promotion. Replace the expression with its value.',
      );
    }
    return value?.known === undefined ? undefined : String(value.known);
  }

  /** Reads a boolean that decides how the step is translated. */
  isSet(): boolean {
    return this.isTemplate()
      ? this.constant() === 'true'
      : (this.node.boolean() ?? false);
  }

  /** Reads an expression without `${{ }}`, which the step evaluates itself. */
  expression(inner: Scope): Value | undefined {
    const source = this.node.string();
    return source
      ? this.attempt(() => translateInnerExpression(source, this.scope, inner))
      : undefined;
  }

  template(convert: (value: Value) => Value): Value | undefined {
    const source = this.node.string();
    return source === undefined
      ? undefined
      : this.attempt(() => convert(translateTemplate(source, this.scope)));
  }

  /** Computes a value, and records a failure as a problem of this field. */
  attempt(compute: () => Value): Value {
    try {
      const value = compute();
      if (value.reason) {
        throw new Untranslatable(value.reason);
      }
      print(value);
      return value;
    } catch (error) {
      if (!(error instanceof Untranslatable)) {
        throw error;
      }
      this.reject(error.message);
      return UNTRANSLATED;
    }
  }

  reject(message: string): void {
    this.node.ignore();
    this.problems.push({ node: this.node, message });
  }

  /** Reports a field that has no effect on what is deployed. */
  omit(message: string): void {
    if (this.node.value()) {
      this.node.changed(message);
    }
  }

  private isTemplate(): boolean {
    const value = this.node.peek();
    return typeof value === 'string' && hasExpression(value);
  }

  private wrap(node: SourceNode): Config {
    return new Config(node, this.scope, this.problems);
  }
}
