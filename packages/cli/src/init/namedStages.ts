import {
  splitKey,
  NAME_PATTERN,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { imageValues, scalarValue, versionScalars } from './imageValues';
import { isInside, joinPath, Key, nameIn, textAt, valueAt } from './Manifests';
import { Checkout, NamedStage } from './model';
import { nameOf, toField, VersionField } from './VersionField';

export function parseStage(text: string, { folder, files }: Checkout) {
  const [, name = '', rest] = /^([^=]*)=(.+)$/.exec(text) ?? [];
  if (!NAME_PATTERN.test(name)) {
    throw new CliError(
      'usage',
      `--stage must be a name and a path, such as dev=overlays/dev or dev=values.yaml:image.tag, not \`${text}\`.`,
    );
  }
  // The name of a file can contain a colon too.
  const isPath = files.some(it => isInside(it, joinPath(folder, rest)));
  const [, path = rest, document, key] =
    (!isPath && /^(.+?)(?:#([^:]+))?:(.+)$/.exec(rest)) || [];
  return { name, path: joinPath(folder, path), document, key };
}

/** Resolves selectors such as `[name=shop]`. In a flat format, the text is one key. */
function resolveKey(text: string, document: unknown): Key {
  const segments = textAt(document, text) ? [{ key: text }] : splitKey(text);
  return (segments ?? []).reduce((parents: Key, { key }) => {
    const list = valueAt(document, ...parents);
    const [field, value] = key.split(/=(.*)/);
    const isItem = (it: unknown) => textAt(it, ...field.split('.')) === value;
    const indexIn = (items: unknown[]) =>
      value ? items.findIndex(isItem) : +key;
    return [...parents, Array.isArray(list) ? indexIn(list) : key];
  }, []);
}

/**
 * Returns the field that a stage's key selects. Without a key, returns the
 * values in its file that look like versions. Prefers the `known` fields.
 */
export function namedFields(
  { name, path, document, key }: NamedStage,
  known: VersionField[],
  { files, manifests }: Checkout,
): VersionField[] {
  const documents = manifests.inFile(path);
  if (files.includes(path) && documents.length === 0) {
    throw new CliError(
      'usage',
      `Cannot read ${path}: it is a template, or has a syntax error. Move the version of ${name} to a plain file, or write the pipeline by hand.`,
    );
  }
  const inDocuments = documents
    .filter(it => !document || nameIn(it.value) === document)
    .flatMap(manifest => {
      const { value } = manifest;
      const parts = resolveKey(key ?? '', value);
      const values = key
        ? [...imageValues(value), ...scalarValue(value, parts)]
        : versionScalars(value);
      const fields = [
        ...known.filter(it => it.manifest === manifest),
        ...values.map(it => toField(manifest, { ...it, isLoose: !key })),
      ];
      const at = (it: Key) => fields.find(f => `${f.key}` === `${it}`) ?? [];
      return key ? at(parts) : values.flatMap(it => at(it.key));
    });
  const isImage = (it: VersionField) =>
    it.path === path &&
    [it.overlayImage, it.prefix && nameOf(it)].includes(key);
  const found =
    key && !document && inDocuments.length === 0
      ? known.filter(isImage)
      : inDocuments;
  if (key && (found.length === 0 || inDocuments.length > 1)) {
    throw new CliError(
      'usage',
      found.length === 0
        ? `${path} has no tag or image at ${key}. Correct --stage ${name}, or add the key with its present version and track the file in git.`
        : `Several documents in ${path} have ${key}. Select each by its metadata.name: --stage '${name}=${path}#<name>:${key}'.`,
    );
  }
  return found;
}
