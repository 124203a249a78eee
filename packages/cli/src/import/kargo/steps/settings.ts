import { findArtifact, ArtifactQuery } from '../expressions/artifacts';
import { member } from '../expressions/translate';
import {
  concat,
  conditional,
  path,
  literal,
  object,
  textPath,
  toDocument,
  Value,
} from '../expressions/Value';
import { Config, UNTRANSLATED } from './Config';
import { Setting, StepContext, Translation } from './types';

/** A nested object in `with`. */
export function group(members: Record<string, Setting>): Map<string, Setting> {
  return new Map(Object.entries(members));
}

export function unlessEmpty<T extends Setting[] | Map<string, Setting>>(
  collection: T,
): T | undefined {
  return [...collection].length ? collection : undefined;
}

/** Returns a setting as it is written in a document. */
export function toPlain(setting: Setting): unknown {
  if (Array.isArray(setting)) {
    return setting.map(toPlain);
  }
  if (setting instanceof Map) {
    return Object.fromEntries(
      [...setting]
        .filter(([, value]) => value !== undefined)
        .map(([key, value]) => [key, toPlain(value)]),
    );
  }
  return typeof setting === 'object' ? toDocument(setting) : setting;
}

/** Reads a text output, which is missing if the step was skipped. */
export function textOutput(outputs: Value, name: string): Value {
  return { ...member(outputs, literal(name)), type: 'string' };
}

export function single(
  uses: string,
  settings: Record<string, Setting>,
): Translation {
  return { steps: [{ uses, with: settings }] };
}

const STAGE = textPath('stage', 'name');
const VERSION = textPath('freight', 'version');

/** Replaces the `commitMessage` that Kargo's file steps generate. */
export const GENERATED_MESSAGE = conditional(
  path('promotion', 'rollback'),
  concat('Roll back ', STAGE, ' to ', VERSION),
  concat('Promote ', VERSION, ' to ', STAGE),
);

export function reportGeneratedMessage({ node }: Config): void {
  node.changedOnce(
    'Commit messages that Kargo generates are replaced by one that names the version and the stage.',
  );
}

/** A step that edits files. */
export function edit(
  config: Config,
  uses: string,
  settings: Record<string, Setting>,
): Translation {
  return {
    ...single(uses, settings),
    outputs: () =>
      object('outputs', {
        commitMessage() {
          reportGeneratedMessage(config);
          return GENERATED_MESSAGE;
        },
      }),
  };
}

/** Reads a list of `name` and `value` pairs into a map. */
export function namedValues(
  list: Config,
  read: (item: Config) => Setting,
  key = 'name',
): Map<string, Setting> | undefined {
  const values = new Map<string, Setting>();
  for (const item of list.items()) {
    item.node.get(key).required();
    const name = item.get(key).constant() ?? '';
    if (values.has(name)) {
      item.reject(`\`${name}\` occurs twice. Combine its values.`);
    }
    values.set(name, read(item));
  }
  return unlessEmpty(values);
}

/** Reads from the freight, for configurations that predate expressions. */
export function fromFreight(
  item: Config,
  { stage }: StepContext,
  query: Omit<ArtifactQuery, 'warehouse'>,
  field: string,
): Value {
  item.node.get('fromOrigin', 'kind').ignore();
  const warehouse = item.get('fromOrigin', 'name').text();
  if (query.repoURL === UNTRANSLATED) {
    return UNTRANSLATED;
  }
  return item.attempt(() =>
    member(findArtifact(stage, { ...query, warehouse }), literal(field)),
  );
}

/** Reads a `value` that is an expression, or a keyword such as `ImageAndTag`. */
export function imageValue(
  item: Config,
  context: StepContext,
  repoURL: Value | undefined,
): Value {
  const value = item.get('value').required();
  const keyword = /^(ImageAnd)?(Tag|Digest)$/.exec(String(value.known));
  if (!repoURL || !keyword) {
    return value;
  }
  const [, withImage, field] = keyword;
  const found = fromFreight(item, context, { kind: 'image', repoURL }, field);
  return withImage
    ? concat(repoURL, field === 'Tag' ? ':' : '@', found)
    : found;
}

export function skipTlsVerification(config: Config): void {
  config
    .get('insecureSkipTLSVerify')
    .omit(
      'Certificates are always verified. Add the certificate authority to the backend if it is private.',
    );
}
