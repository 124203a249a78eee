import { parse } from '@babel/parser';
import type { Node, StringLiteral } from '@babel/types';

export type NodeOf<Type extends Node['type']> = Extract<Node, { type: Type }>;

/** Text to add at an offset of a source file. */
export interface Insertion {
  source: Source;
  at: number;
  text: string;
}

/** A TypeScript or JavaScript file of the app, which is parsed on first use. */
export class Source {
  #parents?: Map<Node, Node | undefined>;

  constructor(
    readonly file: string,
    readonly text: string,
  ) {}

  /** Returns the nodes of a type, in order. A file with invalid syntax has none. */
  all<Type extends Node['type']>(type: Type, within?: Node): NodeOf<Type>[] {
    return [...this.#nodes().keys()].filter(
      (node): node is NodeOf<Type> =>
        node.type === type &&
        (!within || (node.start! >= within.start! && node.end! <= within.end!)),
    );
  }

  parentOf(node: Node): Node | undefined {
    return this.#nodes().get(node);
  }

  textOf(node: Node): string {
    return this.text.slice(node.start!, node.end!);
  }

  /** Returns the module's name in each `import`, `export … from` or `require`. */
  findImports(module: string): StringLiteral[] {
    return this.text.includes(module)
      ? this.listImports().filter(({ value }) => value === module)
      : [];
  }

  listImports(): StringLiteral[] {
    return this.all('StringLiteral').filter(literal => {
      const parent = this.parentOf(literal)!;
      return parent.type === 'CallExpression'
        ? /^(import|require)$/.test(this.textOf(parent.callee))
        : 'source' in parent;
    });
  }

  /** Returns the calls of a function that the file imports from the module. */
  findCalls(module: string, name: string): NodeOf<'CallExpression'>[] {
    const locals = this.findImports(module)
      .flatMap(literal => this.all('ImportSpecifier', this.parentOf(literal)))
      .filter(({ imported }) => this.textOf(imported) === name)
      .map(({ local }) => local.name);
    return locals.length === 0
      ? []
      : this.all('CallExpression').filter(({ callee }) =>
          locals.includes(this.textOf(callee)),
        );
  }

  /** Adds lines after the node, with its indentation. */
  after(node: Node, lines: string): Insertion {
    const rest = /[ \t]*(\/\/.*|\{\/\*.*\*\/\})?$/my;
    rest.lastIndex = node.end!;
    // A comment at the end of the line stays with the node.
    const at = node.end! + (rest.exec(this.text)?.[0].length ?? 0);
    return { source: this, at, text: `\n${this.#indent(node, lines)}` };
  }

  /** Adds lines before the statement and its comment, followed by an empty line. */
  before(statement: Node, lines: string): Insertion {
    let first: Pick<Node, 'start' | 'loc'> = statement;
    for (const comment of statement.leadingComments?.toReversed() ?? []) {
      const startsLine = !this.#lineUpTo(comment.start!).trim();
      if (startsLine && comment.loc!.end.line === first.loc!.start.line - 1) {
        first = comment;
      }
    }
    const indentation = this.#indentationOf(statement);
    const text = `${this.#indent(statement, lines).trimStart()}\n\n`;
    return { source: this, at: first.start!, text: text + indentation };
  }

  /** Adds an item to the end of an array or object. */
  append(
    list: NodeOf<'ArrayExpression' | 'ObjectExpression'>,
    item: string,
  ): Insertion {
    const last = ('elements' in list ? list.elements : list.properties).at(-1);
    if (!last) {
      return { source: this, at: list.start! + 1, text: item };
    }
    const endsLine = last.loc!.end.line < list.loc!.end.line;
    return endsLine && this.text[last.end!] === ','
      ? this.after({ ...last, end: last.end! + 1 }, `${item},`)
      : { source: this, at: last.end!, text: `, ${item}` };
  }

  /** Adds an import after the others, formatted as Prettier would. */
  addImport(binding: string | string[], module: string): Insertion {
    const from = `from ${this.quote(module)};`;
    const clause = Array.isArray(binding)
      ? `{ ${binding.join(', ')} }`
      : binding;
    const line = `import ${clause} ${from}`;
    const text =
      Array.isArray(binding) && binding.length > 1 && line.length > 80
        ? `import {\n${binding.map(it => `  ${it},\n`).join('')}} ${from}`
        : line;
    const last = this.all('ImportDeclaration').at(-1);
    return last
      ? this.after(last, text)
      : { source: this, at: 0, text: `${text}\n` };
  }

  /** Quotes the text as the file's first import does. */
  quote(text: string): string {
    const [first] = this.all('ImportDeclaration');
    const mark = first ? this.text[first.source.start!] : "'";
    return mark + text + mark;
  }

  /** Returns the file's text with those of the insertions that belong to it. */
  apply(insertions: Insertion[]): string {
    return insertions
      .filter(({ source }) => source === this)
      .sort((a, b) => a.at - b.at)
      .reduceRight(
        (text, insertion) => splice(text, insertion.at, insertion.text),
        this.text,
      );
  }

  #indent(node: Node, lines: string): string {
    return lines.replace(/^(?=.)/gm, this.#indentationOf(node));
  }

  #indentationOf(node: Node): string {
    return /^[ \t]*/.exec(this.#lineUpTo(node.start!))![0];
  }

  #lineUpTo(offset: number): string {
    const text = this.text.slice(0, offset);
    return text.slice(text.lastIndexOf('\n') + 1);
  }

  #nodes(): Map<Node, Node | undefined> {
    if (!this.#parents) {
      const parents = new Map<Node, Node | undefined>();
      const visit = (node: Node, parent?: Node) => {
        parents.set(node, parent);
        Object.entries(node)
          .filter(([key]) => !key.endsWith('Comments'))
          .flatMap(([, value]) => value)
          .filter(value => typeof value?.type === 'string')
          .forEach(child => visit(child, node));
      };
      const program = this.#parse();
      if (program) {
        visit(program);
      }
      this.#parents = parents;
    }
    return this.#parents;
  }

  #parse(): Node | undefined {
    try {
      return parse(this.text, {
        sourceType: 'module',
        errorRecovery: true,
        plugins: this.file.endsWith('.ts')
          ? ['typescript', 'decorators-legacy']
          : ['typescript', 'decorators-legacy', 'jsx'],
      }).program;
    } catch {
      return undefined;
    }
  }
}

export function splice(text: string, at: number, added: string, removed = 0) {
  return text.slice(0, at) + added + text.slice(at + removed);
}

/** Returns the list's item if it has exactly one. */
export function only<Item>(items: Item[]): Item | undefined {
  return items.length === 1 ? items[0] : undefined;
}
