import { SourceNode } from '../../SourceNode';
import { Insertions } from '../expressions/Insertions';
import { Scope } from '../expressions/translate';
import { Untranslatable } from '../expressions/Untranslatable';
import { concat, print, toDocument, Value } from '../expressions/Value';

const ARGUMENT = /\{\{\s*args\.([^\s{}]+)\s*\}\}/;

/** An error in another field than the one that is read, such as an argument. */
class UntranslatableAt extends Untranslatable {
  constructor(
    readonly node: SourceNode,
    message: string,
  ) {
    super(message);
  }
}

/** Attributes an error to the node, unless it already has one. */
export function translateAt<T>(node: SourceNode, translate: () => T): T {
  try {
    return translate();
  } catch (error) {
    throw error instanceof Untranslatable &&
      !(error instanceof UntranslatableAt)
      ? new UntranslatableAt(node, error.message)
      : error;
  }
}

/**
 * Reads the fields of one metric, with `{{args.name}}` resolved. A field that
 * cannot be translated is reported and read as missing, so that the translation
 * continues and finds the others.
 */
export class Fields {
  /** Whether the metric has a field without which it must not run. */
  isRejected = false;

  /** @param argument - throws Untranslatable if the argument has no value */
  constructor(private readonly argument: (name: string) => Value) {}

  reject(node: SourceNode, message: string): undefined {
    this.isRejected = true;
    return node.required().untranslated(message);
  }

  /** Rejects the node if the translation fails. */
  attempt<T>(node: SourceNode, translate: () => T): T | undefined {
    try {
      return translateAt(node, translate);
    } catch (error) {
      if (!(error instanceof UntranslatableAt)) {
        throw error;
      }
      node.ignore();
      return this.reject(error.node, error.message);
    }
  }

  text(node: SourceNode): Value | undefined {
    const text = node.string();
    return text === undefined
      ? undefined
      : this.attempt(node, () => concat(...this.split(text)));
  }

  required(node: SourceNode): Value {
    node.required();
    const value = this.text(node);
    this.isRejected ||= !value;
    return value ?? concat();
  }

  /** The field as it is written in a pipeline document. */
  document(node: SourceNode): string | undefined {
    const value = this.text(node);
    return value && String(toDocument(value));
  }

  /** A field that must be the same for every version. */
  constant(node: SourceNode): string | undefined {
    const value = this.text(node);
    if (value && value.known === undefined) {
      this.reject(
        node,
        'The value must not depend on the version or on a secret.',
      );
    }
    return value?.known ? String(value.known) : undefined;
  }

  integer(node: SourceNode, min: number, max: number): number | undefined {
    const text = this.constant(node);
    const value = Number(text);
    if (text === undefined) {
      return undefined;
    }
    return Number.isInteger(value) && value >= min && value <= max
      ? value
      : this.reject(
          node,
          `Only whole numbers from ${min} to ${max} are supported.`,
        );
  }

  /** Nested data, with arguments resolved in every string. */
  data(node: SourceNode): unknown {
    if (node.isList) {
      return node.items().map(item => this.data(item));
    }
    if (node.isMap) {
      return Object.fromEntries(
        node.entries().map(([key, item]) => [key, this.data(item) ?? null]),
      );
    }
    return typeof node.peek() === 'string' ? this.document(node) : node.value();
  }

  /** Translates an expression that can contain arguments. */
  expression(
    node: SourceNode,
    scope: Scope,
    insertions: Insertions,
  ): Value | undefined {
    const text = this.text(node);
    if (!text || text.known === '') {
      return undefined;
    }
    return this.attempt(node, () => {
      const value = insertions.translate(text, scope);
      print(value);
      return value;
    });
  }

  private split(text: string): Array<string | Value> {
    return text
      .split(ARGUMENT)
      .map((piece, index) => (index % 2 ? this.argument(piece) : piece));
  }
}
