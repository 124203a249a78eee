import type { JSXElement, Node } from '@babel/types';
import { Source } from '../Source';

/** A node, and the file that contains it. */
export interface Found<Type extends Node = JSXElement> {
  source: Source;
  node: Type;
}

/** Returns the elements with the name, such as `EntityLayout.Route`. */
export function findElements(sources: Source[], name: string): Found[] {
  return sources
    .filter(({ text }) => text.includes(`<${name}`))
    .flatMap(source => source.all('JSXElement').map(node => ({ source, node })))
    .filter(element => nameOf(element) === name);
}

export function nameOf({ source, node }: Found): string {
  return source.textOf(node.openingElement.name);
}

/** Returns the direct children with the name. */
export function childrenOf({ source, node }: Found, name: string): Found[] {
  return node.children
    .filter(child => child.type === 'JSXElement')
    .map(child => ({ source, node: child }))
    .filter(child => nameOf(child) === name);
}

/** Returns the attribute's source text without quotes or braces, which is empty for a flag. */
export function attributeOf({ source, node }: Found, name: string) {
  const found = node.openingElement.attributes
    .filter(attribute => attribute.type === 'JSXAttribute')
    .find(attribute => source.textOf(attribute.name) === name);
  return found && (found.value ? source.textOf(found.value).slice(1, -1) : '');
}

/**
 * Returns the elements within a node, followed by those of the variables and
 * components that it refers to, at any depth.
 */
export function findReachable(start: Found<Node>, sources: Source[]): Found[] {
  const reached = new Map<Node, Source>([[start.node, start.source]]);
  for (const [node, source] of reached) {
    const names = [
      ...source.all('Identifier', node),
      ...source.all('JSXIdentifier', node),
    ].map(({ name }) => name);
    for (const name of new Set(names)) {
      const declaration = findDeclaration(name, source, sources);
      if (declaration) {
        reached.set(declaration.node, declaration.source);
      }
    }
  }
  return [...reached].flatMap(([within, source]) =>
    source.all('JSXElement', within).map(node => ({ source, node })),
  );
}

/** Resolves a top-level name. An imported one must be declared in exactly one file. */
function findDeclaration(name: string, source: Source, sources: Source[]) {
  const isImported = source
    .all('ImportDeclaration')
    .filter(it => it.source.value.startsWith('.'))
    .some(it => it.specifiers.some(({ local }) => local.name === name));
  const found = (isImported ? sources : [source])
    .filter(({ text }) => text.includes(name))
    .flatMap(each =>
      [...each.all('VariableDeclarator'), ...each.all('FunctionDeclaration')]
        .filter(({ id }) => id?.type === 'Identifier' && id.name === name)
        .map(node => ({ source: each, node })),
    );
  return found.length === 1 ? found[0] : undefined;
}
