import { Model } from './model';
import { Random } from '../../__testUtils__/random';

/** A value in a generated file, and its position. */
export interface Place {
  key: string;
  model: Model;
  start: number;
  end: number;
  /** Whether it is on one line. */
  inline: boolean;
}

const KEYS = ['tag', 'a', 'image', 'example.com/name', 'x y', 'on', '1.0', 'b'];
const TEXTS = [
  'plain text',
  '1.10',
  "it's",
  'a "b"',
  'no',
  '',
  '# x',
  'a, b: c',
];
const PLAIN = ['plain text', 'v1.2.3', 'a-b', 'x/y:1'];

/**
 * Generates a YAML file with a wide range of syntax and irregular whitespace.
 */
export class AnyYaml {
  text = '';
  readonly root: Model;
  readonly places: Place[] = [];
  private readonly anchors: Array<{ name: string; model: Model }> = [];
  private readonly random: Random;
  private readonly lineBreak: string;

  constructor(seed: number) {
    this.random = new Random(seed);
    this.lineBreak = this.random.once(4) ? '\r\n' : '\n';
    this.text = this.random.pick(['', '', '', '\uFEFF', '# top', '---']);
    if (this.text.length > 1) {
      this.text += this.lineBreak;
    }
    this.root = this.random.once(4) ? this.list(0, '') : this.map(0, '');
    if (this.random.once(4)) {
      this.text = this.text.replace(/[\r\n]+$/, '');
    }
  }

  /** Ends the line, possibly with a comment. */
  private endLine() {
    this.text += this.random.pick([
      '',
      '',
      '',
      '  ',
      ' # why',
      '   #',
      ' # *a &b',
    ]);
    this.breakLine();
  }

  private breakLine() {
    this.text += this.lineBreak;
  }

  private between(column: number) {
    if (this.random.once(6)) {
      this.text += this.random.pick(['', `${' '.repeat(column)}# between`]);
      this.breakLine();
    }
  }

  private map(column: number, path: string): Model {
    const members = new Map<string, Model>();
    const model: Model = { members, merges: [] };
    const count = 1 + this.random.below(4);
    for (let index = 0; index < count; index++) {
      if (index > 0) {
        this.between(column);
        this.text += ' '.repeat(column);
      }
      this.member(model, path, column, false);
    }
    return model;
  }

  private list(column: number, path: string): Model {
    const items: Model[] = [];
    const count = 1 + this.random.below(3);
    for (let index = 0; index < count; index++) {
      if (index > 0) {
        this.between(column);
        this.text += ' '.repeat(column);
      }
      this.text += '-';
      items.push(this.value(column, `${path}[${index}]`, true));
    }
    return { items };
  }

  /** Writes `key: value` with an unused key. */
  private member(
    model: Extract<Model, { merges: Model[] }>,
    path: string,
    column: number,
    flow: boolean,
  ) {
    const maps = this.anchors.filter(anchor => 'members' in anchor.model);
    if (maps.length > 0 && model.merges.length === 0 && this.random.once(3)) {
      const anchor = this.random.pick(maps);
      this.text += `<<: *${anchor.name}`;
      model.merges.push(anchor.model);
      if (!flow) {
        this.endLine();
      }
      return;
    }
    const free = KEYS.filter(key => !model.members.has(key));
    const key = this.random.pick(free);
    this.text += /^\w+$/.test(key) && key !== 'on' ? key : JSON.stringify(key);
    this.text += ':';
    const inner = `${path}${path && '.'}${JSON.stringify(key)}`;
    model.members.set(
      key,
      flow ? this.flowValue(inner) : this.value(column, inner, false),
    );
  }

  /** Writes what follows `key:` or `-`, up to the end of the line. */
  private value(column: number, path: string, inList: boolean): Model {
    const depth = path.split(/[.[]/).length;
    const kind = this.random.below(depth > 5 ? 6 : 10);
    if (kind > 7 && inList && this.random.once(2)) {
      this.text += ' '.repeat(1 + this.random.below(3));
      const line = this.text.lastIndexOf('\n') + 1;
      const inner = this.text.length - line - (line === 0 ? this.marks() : 0);
      return this.placed(path, false, () =>
        kind === 8 ? this.map(inner, path) : this.list(inner, path),
      );
    }
    const name = this.anchor();
    if (kind > 6) {
      this.endLine();
      const isList = kind === 7;
      const inner = column + (isList && !inList ? 0 : 1 + this.random.below(4));
      this.text += ' '.repeat(inner);
      return this.placed(
        path,
        false,
        () => (isList ? this.list(inner, path) : this.map(inner, path)),
        name,
      );
    }
    if (kind === 6) {
      this.text += ' ';
      return this.placed(path, false, () => this.lines(column), name);
    }
    const model = this.flowValue(path, name);
    this.endLine();
    return model;
  }

  private marks(): number {
    return this.text.startsWith('\uFEFF') ? 1 : 0;
  }

  private anchor(): string | undefined {
    if (!this.random.once(5)) {
      return undefined;
    }
    const name = `n${this.text.length}`;
    this.text += ` &${name}`;
    return name;
  }

  private lines(column: number): Model {
    const blanks = ' '.repeat(column + 1 + this.random.below(3));
    const lines = ['first: x', '', '# no comment', 'last'];
    const mark = this.random.pick(['|', '|-']);
    this.text += mark + this.random.pick(['', ' # text']);
    for (const line of lines) {
      this.breakLine();
      this.text += line && blanks + line;
    }
    this.breakLine();
    return { value: lines.join('\n') + (mark === '|' ? '\n' : '') };
  }

  private flowValue(path: string, name?: string, min = 0): Model {
    if (!name && this.anchors.length > 0 && this.random.once(5)) {
      const anchor = this.random.pick(this.anchors);
      this.text += ' ';
      return this.placed(path, true, () => {
        this.text += `*${anchor.name}`;
        return { alias: anchor.model };
      });
    }
    const max = path.split(/[.[]/).length > 5 ? 6 : 8;
    const kind = min + this.random.below(max - min);
    if (kind === 0) {
      return this.placed(path, true, () => ({ value: null }), name);
    }
    this.text += this.random.pick([' ', ' ', '   ']);
    return this.placed(
      path,
      true,
      () => (kind < 6 ? this.scalar(kind) : this.brackets(path, kind === 6)),
      name,
    );
  }

  private brackets(path: string, isMap: boolean): Model {
    const model = { members: new Map<string, Model>(), merges: [] };
    const items: Model[] = [];
    const count = this.random.below(4);
    this.text += isMap ? '{' : '[';
    for (let index = 0; index < count; index++) {
      this.text += (index > 0 ? ',' : '') + this.random.pick(['', ' ']);
      if (isMap) {
        this.member(model, path, 0, true);
      } else {
        items.push(this.flowValue(`${path}[${index}]`, undefined, 1));
      }
    }
    this.text += this.random.pick(['', ' ']) + (isMap ? '}' : ']');
    return isMap ? model : { items };
  }

  private scalar(kind: number): Model {
    const text = this.random.pick(kind < 3 ? PLAIN : TEXTS);
    const number = this.random.pick([7, -1, 1.5, 1234567890]);
    const [written, value] = [
      [text, text],
      [text, text],
      [text, text],
      [JSON.stringify(text), text],
      [`'${text.replace(/'/g, "''")}'`, text],
      [String(number), number],
    ][kind];
    this.text += written;
    return { value };
  }

  private placed(
    key: string,
    inline: boolean,
    write: () => Model,
    name?: string,
  ): Model {
    const start = this.text.length;
    const model = write();
    const end = this.text.length;
    this.places.push({ key, model, start, end, inline });
    if (name) {
      this.anchors.push({ name, model });
    }
    return model;
  }
}
