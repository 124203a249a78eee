/**
 * Formats a key for `yaml-update`, such as `containers[0].image`.
 *
 * @param document - if given, its list items are selected by name where possible
 */
export function keyPath(keys: (string | number)[], document?: unknown): string {
  let parent: any = document;
  return keys
    .map(key => {
      const list = parent;
      parent = parent?.[key];
      return typeof key === 'number'
        ? `[${selectorOf(list, key)}]`
        : `.${plainOrQuoted(key, /^[\w/-]+$/)}`;
    })
    .join('')
    .slice(1);
}

function plainOrQuoted(text: string, plain: RegExp): string {
  return plain.test(text) ? text : JSON.stringify(text);
}

/** A name still selects the same item after another one is inserted. */
function selectorOf(list: Record<string, unknown>[] = [], index: number) {
  for (const field of ['name', 'alias', 'chart']) {
    const name = list[index]?.[field];
    const isUnique = list.filter(item => item?.[field] === name).length === 1;
    if (typeof name === 'string' && isUnique) {
      return `${field}=${plainOrQuoted(name, /^[\w./-]+$/)}`;
    }
  }
  return index;
}
