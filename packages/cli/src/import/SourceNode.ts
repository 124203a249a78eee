import { Findings, Location } from './Findings';

export type Scalar = string | number | boolean;

/** A parsed YAML value with its line. Aliases and merge keys are resolved. */
export interface Parsed {
  line: number;
  value?: Scalar | Parsed[] | Map<string, Parsed>;
  /** A number as written, which differs from its value for `1.10`. */
  text?: string;
  /** The comment after a scalar. */
  comment?: string;
}

interface Comment {
  keys: (string | number)[];
  text: string;
}

/**
 * A value in an imported file, which tracks whether it was read. After the
 * translation, `reportUnread` reports every field that no translator read.
 *
 * Navigation never fails: a missing or null field is a node for which `exists`
 * is false. A value of the wrong type is reported, and read as `undefined`.
 */
export class SourceNode implements Location {
  readonly line: number;
  private readonly children = new Map<string | number, SourceNode>();
  private state: 'unread' | 'entered' | 'read' = 'unread';

  constructor(
    private readonly parsed: Parsed,
    readonly file: string,
    private readonly findings: Findings,
    /** The resource, such as `Stage prod`. */
    private readonly owner = '',
    private readonly keys: (string | number)[] = [],
  ) {
    this.line = parsed.line;
  }

  get exists(): boolean {
    return this.parsed.value !== undefined;
  }

  get isMap(): boolean {
    return this.parsed.value instanceof Map;
  }

  get isList(): boolean {
    return Array.isArray(this.parsed.value);
  }

  /** The resource and field, such as `Stage prod: spec.vars[0].name`. */
  get path(): string {
    const field = this.keys
      .map(key => (typeof key === 'number' ? `[${key}]` : `.${key}`))
      .join('')
      .slice(1);
    return [this.owner, field].filter(Boolean).join(': ');
  }

  /** A nested field. Navigating to a field does not count as reading it. */
  get(...keys: string[]): SourceNode {
    return keys.reduce<SourceNode>((node, key) => {
      const map = node.enter('a map', value => value instanceof Map);
      return node.child(key, map?.get(key));
    }, this);
  }

  /** The first of several spellings of a field that exists. */
  either(key: string, ...others: string[]): SourceNode {
    const nodes = [key, ...others].map(name => this.get(name));
    return nodes.find(node => node.exists) ?? nodes[0];
  }

  /** The items of a list, each of which must still be read. */
  items(): SourceNode[] {
    const list = this.enter('a list', value => Array.isArray(value)) ?? [];
    return list.map((item, index) => this.child(index, item));
  }

  /** The fields of a map, each of which must still be read. */
  entries(): [string, SourceNode][] {
    const map = this.enter('a map', value => value instanceof Map) ?? [];
    return [...map].map(([key, item]) => [key, this.child(key, item)]);
  }

  /** Reads any scalar as text. */
  string(): string | undefined {
    const value = this.scalar('a string');
    return value === undefined ? undefined : (this.parsed.text ?? `${value}`);
  }

  /** Reads a list of strings. */
  strings(): string[] {
    return this.items().flatMap(item => item.string() ?? []);
  }

  /** Reads a number, also if it is quoted. */
  number(): number | undefined {
    const value = this.scalar('a number');
    if (value === undefined || typeof value === 'number') {
      return value;
    }
    return /^-?\d+(\.\d+)?$/.test(`${value}`)
      ? Number(value)
      : this.mismatch('a number');
  }

  /** Reads a boolean, also in the YAML 1.1 spellings that `kubectl` accepts. */
  boolean(): boolean | undefined {
    const value = this.scalar('true or false');
    if (value === undefined) {
      return undefined;
    }
    if (/^(true|yes|on)$/i.test(`${value}`)) {
      return true;
    }
    return /^(false|no|off)$/i.test(`${value}`)
      ? false
      : this.mismatch('true or false');
  }

  /** Reads the whole value, including all nested fields, as plain data. */
  value(): unknown {
    this.ignore();
    return this.peek();
  }

  /** The value as plain data, without marking it as read. */
  peek(): unknown {
    return toPlain(this.parsed);
  }

  /** The comments after nested scalars, without marking anything as read. */
  comments(): Comment[] {
    return commentsIn(this.parsed, []);
  }

  /** Marks the whole value as read. For fields that have no effect. */
  ignore(): void {
    this.state = 'read';
  }

  /** Reports the whole value as missing from the result, if it exists. */
  untranslated(message: string): undefined {
    this.ignore();
    if (this.exists) {
      this.findings.untranslated(this, message);
    }
    return undefined;
  }

  /** Reports that the value, or the default of a missing one, behaves differently. */
  changed(message: string): void {
    this.findings.changed(this, message);
  }

  /** Like `changed`, but only the first node with this message is reported. */
  changedOnce(message: string): void {
    this.findings.changedOnce(this, message);
  }

  /** Omits a value whose absence does no harm, and reports that if it exists. */
  omitted(message: string): void {
    this.ignore();
    if (this.exists) {
      this.changed(message);
    }
  }

  /** Reports a required field that does not exist. Returns this node. */
  required(): SourceNode {
    if (!this.exists) {
      this.findings.untranslated(this, `\`${this.keys.at(-1)}\` is missing.`);
    }
    return this;
  }

  /** Reports the outermost fields that were not read, unless they are empty. */
  reportUnread(problem = 'is unknown or has no equivalent.'): void {
    const { value } = this.parsed;
    if (this.state === 'read' || isEmpty(value)) {
      return;
    }
    if (this.state === 'unread') {
      const key = this.keys.at(-1);
      const subject =
        typeof key === 'string' ? `Field \`${key}\`` : 'This item';
      // The node stays unread, so it is reported again for each stage that shares it.
      // That marks all of those stages as incomplete.
      this.findings.untranslated(this, `${subject} ${problem}`);
      return;
    }
    const children = this.isList
      ? this.items()
      : this.entries().map(([, child]) => child);
    children.forEach(child => child.reportUnread(problem));
  }

  private child(key: string | number, parsed?: Parsed): SourceNode {
    const child =
      this.children.get(key) ??
      new SourceNode(
        parsed ?? { line: this.line },
        this.file,
        this.findings,
        this.owner,
        [...this.keys, key],
      );
    this.children.set(key, child);
    return child;
  }

  private enter<T extends Parsed['value']>(
    expected: string,
    matches: (value: Parsed['value']) => value is T,
  ): T | undefined {
    const { value } = this.parsed;
    if (!matches(value)) {
      return this.mismatch(expected);
    }
    if (this.state === 'unread') {
      this.state = 'entered';
    }
    return value;
  }

  private scalar(expected: string): Scalar | undefined {
    const { value } = this.parsed;
    this.ignore();
    return typeof value === 'object' ? this.mismatch(expected) : value;
  }

  private mismatch(expected: string): undefined {
    return this.untranslated(`Expected ${expected}.`);
  }
}

function commentsIn(
  { value, comment }: Parsed,
  keys: Comment['keys'],
): Comment[] {
  if (typeof value === 'object') {
    return [...value.entries()].flatMap(([key, item]) =>
      commentsIn(item, [...keys, key]),
    );
  }
  return comment ? [{ keys, text: comment }] : [];
}

function isEmpty(value: Parsed['value']): boolean {
  if (value instanceof Map) {
    return [...value.values()].every(item => isEmpty(item.value));
  }
  return Array.isArray(value) ? value.length === 0 : (value ?? '') === '';
}

function toPlain({ value }: Parsed): unknown {
  if (value instanceof Map) {
    return Object.fromEntries(
      [...value].map(([key, item]) => [key, toPlain(item) ?? null]),
    );
  }
  return Array.isArray(value)
    ? value.map(item => toPlain(item) ?? null)
    : value;
}
