import { isDeepStrictEqual } from 'node:util';
import {
  Document,
  isMap,
  isScalar,
  isSeq,
  parseDocument,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import { CliError } from '../../exitCodes';
import { namesProduction, wordsOf } from '../environmentNames';
import { toName } from '../names';
import { InputFile } from '../readInputs';
import { LOCATION } from './entities';
import { toComment, toYaml } from '../toYaml';

const ENVIRONMENTS = 'promotions.environments';

export interface MergeTarget extends InputFile {
  /** Whether an entry replaces one with the same name and `entities`. */
  replaces?: boolean;
}

/**
 * Adds generated configuration to an existing file, and keeps its other entries
 * and comments. Backstage cannot do this: of two files, it takes only the last
 * one's lists. Merging the same configuration again changes nothing.
 */
export function mergeConfiguration(
  existing: MergeTarget,
  promotions: object,
  comment: string[],
): string {
  const whole = parseDocument(existing.text);
  if (whole.errors.length > 0) {
    throw refusal(existing, 'it is not one valid YAML document');
  }
  const [start, end] = findSection(whole, existing.text);
  const document = parseDocument(existing.text.slice(start, end));
  document.contents ??= document.createNode({}) as never;
  const generated = parseDocument(toYaml({ promotions }, []));
  merge(document.contents, generated.contents, '', existing);
  const text =
    existing.text.slice(0, start) +
    document.toString({ lineWidth: 0, singleQuote: true }) +
    existing.text.slice(end);
  const lines = toComment(comment).filter(line => !text.includes(line));
  return text.replace(/^(?=['"]?promotions['"]?:)/m, () => lines.join(''));
}

/**
 * Returns the offsets of the key `promotions`, so that the rest of an app's file keeps
 * its formatting. Returns those of the whole text if the key is missing or cannot be
 * edited alone, for example because it contains a YAML alias.
 */
function findSection({ contents }: Document.Parsed, text: string) {
  const pairs =
    isMap(contents) && !contents.flow && !isIndirect(contents)
      ? contents.items
      : [];
  const { key, value } = pairs.find(it => `${it.key}` === 'promotions') ?? {};
  let hasAlias = false;
  visit(value ?? null, { Alias: () => void (hasAlias = true) });
  if (!key || !value || hasAlias) {
    return [0, text.length];
  }
  const lineEnd = text.indexOf('\n', value.range[1] - 1);
  return [key.range[0], lineEnd < 0 ? text.length : lineEnd + 1];
}

function refusal({ file }: InputFile, reason: string): CliError {
  return new CliError(
    'usage',
    `Cannot merge into ${file}: ${reason}. Set --merge-into to the file that has the lists of \`promotions\`, or choose another --output and merge by hand.`,
  );
}

function merge(
  target: unknown,
  source: unknown,
  path: string,
  into: MergeTarget,
): void {
  if (isSeq(target) && isSeq(source)) {
    if (path === ENVIRONMENTS) {
      mergeEnvironments(target, source, into);
    } else {
      mergeEntries(target, source, into);
    }
  } else if (isMap(target) && isMap(source) && !isIndirect(target)) {
    for (const pair of source.items) {
      const key = `${pair.key}`;
      if ((target.get(key) ?? null) === null) {
        target.set(key, pair.value);
        target.flow = false;
      } else if (!isScalar(pair.value)) {
        merge(target.get(key), pair.value, path ? `${path}.${key}` : key, into);
      }
    }
  } else {
    throw refusal(
      into,
      `${path || 'its top level'} is included, aliased or of another type`,
    );
  }
}

/**
 * If several environments own a resource, the last one in the list applies. A new
 * environment is inserted as early as its order in `source` allows, so that it takes no
 * resource from an existing one. A new production environment goes before the first
 * existing production environment, or else at the end.
 */
function mergeEnvironments(
  target: YAMLSeq,
  source: YAMLSeq,
  into: MergeTarget,
): void {
  const isProduction = (item: unknown) =>
    namesProduction(wordsOf(nameOf(item) ?? ''));
  let position = 0;
  for (const item of source.items) {
    const name = nameOf(item);
    const index = target.items.findIndex(each => nameOf(each) === name);
    if (index >= 0) {
      merge(target.items[index], item, `${ENVIRONMENTS}.${name}`, into);
      position = Math.max(position, index + 1);
      continue;
    }
    if (isProduction(item)) {
      const first = [...target.items, item].findIndex(isProduction);
      position = Math.max(position, first);
    }
    insert(target, position++, item);
  }
}

function mergeEntries(
  target: YAMLSeq,
  source: YAMLSeq,
  { replaces }: MergeTarget,
): void {
  for (const item of source.items.filter(isMap)) {
    const entries = target.items.filter(isMap);
    if (entries.some(entry => hasSameContents(entry, item))) {
      continue;
    }
    const name = nameOf(item);
    const namesake = name && entries.find(entry => nameOf(entry) === name);
    if (namesake && replaces && hasSameEntities(namesake, item)) {
      keepRepositories(namesake, item);
      if (hasLocation(namesake) && !hasLocation(item)) {
        item.set('entities', namesake.get('entities'));
      }
      target.items[target.items.indexOf(namesake)] = item;
      continue;
    }
    if (namesake) {
      const taken = [...entries, ...source.items].flatMap(
        it => nameOf(it) ?? [],
      );
      item.set('name', toName(name, taken));
    }
    insert(target, target.items.length, item);
  }
}

/** Keeps the credentials that were added to the repositories of a grant, but never its `paths`. */
function keepRepositories(earlier: YAMLMap, grant: YAMLMap): void {
  const [before, after] = [earlier, grant].map(it => it.get('repositories'));
  if (isSeq(before) && isSeq(after)) {
    const urlOf = (item: unknown) => isMap(item) && item.get('url');
    for (const item of after.items.filter(isMap)) {
      const old = before.items.find(it => urlOf(it) === urlOf(item));
      const added = isMap(old) ? old.items : [];
      item.items.push(
        ...added.filter(
          ({ key }) => `${key}` !== 'paths' && !item.has(`${key}`),
        ),
      );
    }
    after.flow = false;
  }
}

function insert(list: YAMLSeq, index: number, item: unknown): void {
  list.items.splice(index, 0, item);
  list.flow = false;
}

function nameOf(item: unknown): string | undefined {
  return isMap(item) && item.has('name') ? `${item.get('name')}` : undefined;
}

function hasLocation(entry: YAMLMap): boolean {
  return `${entry.get('entities')}`.includes(LOCATION);
}

/** Ignores the location, which the entry of an earlier run may lack. */
function hasSameEntities(a: YAMLMap, b: YAMLMap): boolean {
  const [first, second] = [a, b].map(entry => {
    const { entities } = entry.toJSON();
    return { ...(entities?.$any?.[0] ?? entities), [LOCATION]: undefined };
  });
  return isDeepStrictEqual(first, second);
}

/** Whether the map has a key such as `$include`, or a merge key. */
function isIndirect(map: YAMLMap): boolean {
  return map.items.some(({ key }) => /^(\$|<<$)/.test(`${key}`));
}

function hasSameContents(a: YAMLMap, b: YAMLMap): boolean {
  const [first, second] = [a, b].map(entry => {
    const contents = { ...entry.toJSON(), name: undefined };
    // A granted repository is read-only both without `paths` and with an empty list.
    for (const repository of [contents.repositories ?? []].flat()) {
      if (repository?.paths?.length === 0) {
        delete repository.paths;
      }
    }
    return contents;
  });
  return isDeepStrictEqual(first, second);
}
