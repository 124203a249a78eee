import {
  parseReference,
  withJoinedDigests,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CommitReader,
  PlannedPush,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { posix } from 'node:path';
import { WORD } from './fieldValues';
import { FoundValue, valuesIn } from './findReferences';

/** How strongly its key or its form suggests that a value selects what runs. */
export enum Role {
  Other,
  Version,
  Image,
}

/** A word in a file that may refer to a version. */
export interface Mention {
  path: string;
  /** Its key, or the word before it. */
  label: string;
  /** Identifies its position in the file, regardless of the order of lists. */
  place: string;
  /** A tag includes the digest beside it. */
  value: string;
  /** The images or charts that the value, or a key beside it, names. */
  names: string[];
  role: Role;
}

const IMAGE_KEY = /(image|tag|digest)s?\W*$/i;
const VERSION_KEY = /((?<!api)version|revision|\bref|release)\W*$/i;
const DESCRIPTIVE_KEY = /(labels|annotations)$/i;
const PREVIOUS_KEY = /previous/i;
const PROSE = /\.(md|adoc|rst)$/i;
/** Maximum number of files that are in memory at once. */
const READ_BATCH_SIZE = 200;

const scans = new WeakMap<PlannedPush, ReturnType<typeof scan>>();

/** Scans the files that a push changes, once for all its checks. */
export function scanPush(push: PlannedPush) {
  const result = scans.get(push) ?? scan(push);
  scans.set(push, result);
  return result;
}

async function scan({ reader, base, head }: PlannedPush) {
  const changed = await reader.changedPaths(base, head);
  const [before, after] = await readMentions(reader, [base, head], changed);
  return { changed, before, after };
}

/** Returns the mentions in the files, for each commit. */
export async function readMentions(
  reader: CommitReader,
  commits: string[],
  all: string[],
): Promise<Mention[][]> {
  const paths = [...new Set(all)].filter(path => !PROSE.test(path));
  const found = commits.map((): Mention[][] => []);
  for (let start = 0; start < paths.length; start += READ_BATCH_SIZE) {
    const batch = paths.slice(start, start + READ_BATCH_SIZE);
    for (const [n, files] of (await reader.read(commits, batch)).entries()) {
      for (const [path, file] of files) {
        found[n].push(mentionsIn(path, [...(await valuesIn(path, file))]));
      }
    }
  }
  return found.map(each => each.flat());
}

/** Lists the words of a file that may refer to a version. */
export function mentionsIn(path: string, found: FoundValue[]): Mention[] {
  const records = new Map<string, FoundValue[]>();
  for (const { key = [], linePrefix = '', ...rest } of found) {
    const own =
      key.length > 0 ? withListedName(key) : [labelOf(path, linePrefix)];
    const id = JSON.stringify([rest.document, own.slice(0, -1)]);
    const record = records.get(id) ?? [];
    // Values in the same map form one record. In a text file, each value is its own record.
    records.set(key.length > 0 ? id : String(records.size), record);
    if (!/(^|\s)(#|\/\/)/.test(linePrefix)) {
      record.push({ ...rest, key: own });
    }
  }
  return [...records.values()].flatMap(record =>
    withJoinedDigests(record.map(it => ({ ...it, path }))).flatMap(it =>
      wordsOf(path, it, namesBeside(it, record)),
    ),
  );
}

/** An item such as `{ name: image.tag, value: 1.2.0 }` sets the key `image.tag`. */
function withListedName(key: string[]): string[] {
  const name = /^name=(.+)/.exec(key.at(-2) ?? '')?.[1];
  return name && key.at(-1) === 'value'
    ? [...key.slice(0, -2), ...name.split('.')]
    : key;
}

/** The name of a file such as `VERSION` labels its first word. */
function labelOf(path: string, linePrefix: string): string {
  return linePrefix.match(WORD)?.at(-1) ?? posix.parse(path).name;
}

function namesBeside({ key = [] }: FoundValue, record: FoundValue[]): string[] {
  const last = key.at(-1) ?? '';
  const keys = [
    ...(/^(images|dependencies)$/.test(key.at(-3) ?? '') ? ['name'] : []),
    ...(IMAGE_KEY.test(last) ? ['newName', 'repository', 'image'] : ['chart']),
  ];
  return (roleOf(last) === Role.Other ? [] : keys).flatMap(
    name =>
      (name !== last && record.find(it => it.key?.at(-1) === name)?.value) ||
      [],
  );
}

/** A string can contain a command line, a patch or a whole values file. */
function wordsOf(
  path: string,
  { document, key = [], value: text = '' }: FoundValue,
  beside: string[],
): Mention[] {
  const words: string[] = text.match(WORD) ?? [];
  const keys = key.filter(segment => !/^\d+$/.test(segment));
  const isDescriptive = keys.some(segment => DESCRIPTIVE_KEY.test(segment));
  return words.flatMap((value, index) => {
    const label = words[index - 1] ?? keys.at(-1) ?? '';
    const { repository, tag, digest } = parseReference(value);
    const isImage = repository !== undefined && /^\w/.test(digest ?? tag ?? '');
    // Kustomize renames an image with `name=other:tag`.
    const renamed = text === `${label}=${value}` ? [label] : [];
    const names = isImage ? [repository, ...renamed] : beside;
    const role = isImage || digest ? Role.Image : roleOf(label);
    return (role === Role.Other && !/\d/.test(value)) ||
      (repository !== undefined && !isImage && role === Role.Image) ||
      [...keys, label].some(it => PREVIOUS_KEY.test(it))
      ? []
      : {
          path,
          label: index === 0 ? keys.join('.') : label,
          place: JSON.stringify([document, keys, label]),
          value,
          names: isDescriptive ? [] : names,
          role: isDescriptive ? Role.Other : role,
        };
  });
}

function roleOf(label: string): Role {
  if (IMAGE_KEY.test(label)) {
    return Role.Image;
  }
  return VERSION_KEY.test(label) ? Role.Version : Role.Other;
}

/** Returns the mentions that the others lack. */
export function without(mentions: Mention[], others: Mention[]): Mention[] {
  const idOf = (it: Mention) =>
    JSON.stringify([it.path, it.place, it.names, it.value]);
  const ids = new Set(others.map(idOf));
  return mentions.filter(it => !ids.has(idOf(it)));
}
