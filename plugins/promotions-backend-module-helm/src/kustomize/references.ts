import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * A `resource` is a file or a kustomization, a `source` a file with an optional
 * `key=`, and a `patch` or `plugin` a file or inline YAML.
 */
export type ReferenceKind = 'file' | 'resource' | 'source' | 'patch' | 'plugin';

/** The fields that Kustomize loads, in lowercase. Lists are transparent. */
export interface Fields {
  [name: string]: ReferenceKind | Fields;
}

const PATH: Fields = { path: 'file' };
const GENERATOR: Fields = { files: 'source', envs: 'file', env: 'file' };

export const KUSTOMIZATION_FIELDS: Fields = {
  resources: 'resource',
  bases: 'resource',
  components: 'resource',
  crds: 'file',
  configurations: 'file',
  openapi: PATH,
  patches: PATH,
  patchesjson6902: PATH,
  patchesstrategicmerge: 'patch',
  replacements: PATH,
  configmapgenerator: GENERATOR,
  secretgenerator: GENERATOR,
  generators: 'plugin',
  transformers: 'plugin',
  validators: 'plugin',
};

/**
 * The other fields of a kustomization. A later version of Kustomize could add
 * one that loads a URL, so unknown fields are rejected.
 */
export const PLAIN_FIELDS = [
  'apiversion',
  'kind',
  'metadata',
  'buildmetadata',
  'sortoptions',
  'nameprefix',
  'namesuffix',
  'namespace',
  'generatoroptions',
  'labels',
  'commonlabels',
  'commonannotations',
  'images',
  'imagetags',
  'replicas',
  'vars',
];

/** The built-in plugins that are allowed, by kind. */
export const BUILTIN_PLUGINS = new Map<unknown, Fields>([
  ['AnnotationsTransformer', {}],
  ['ConfigMapGenerator', GENERATOR],
  ['HashTransformer', {}],
  ['IAMPolicyGenerator', {}],
  ['ImageTagTransformer', {}],
  ['LabelTransformer', {}],
  ['NamespaceTransformer', {}],
  ['PatchJson6902Transformer', PATH],
  ['PatchStrategicMergeTransformer', { paths: 'patch' }],
  ['PatchTransformer', PATH],
  ['PrefixSuffixTransformer', {}],
  ['PrefixTransformer', {}],
  ['ReplacementTransformer', { replacements: PATH }],
  ['ReplicaCountTransformer', {}],
  ['SecretGenerator', GENERATOR],
  ['SuffixTransformer', {}],
  ['ValueAddTransformer', { targetfilepath: 'file' }],
]);

/** Go matches field names with Unicode case folding, so `ſ` equals `s`. */
export function fold(key: string): string {
  return key.toUpperCase().toLowerCase();
}

/** Returns a copy of a value with every reference replaced. */
export async function mapReferences(
  value: unknown,
  fields: ReferenceKind | Fields,
  replace: (reference: string, kind: ReferenceKind) => Promise<string>,
): Promise<unknown> {
  if (Array.isArray(value)) {
    const items = [];
    for (const item of value) {
      items.push(await mapReferences(item, fields, replace));
    }
    return items;
  }
  if (typeof fields === 'string') {
    // Kustomize converts a number or boolean in a plugin's field to text.
    return typeof value === 'object' || value === ''
      ? value
      : replace(String(value), fields);
  }
  if (!isRecord(value)) {
    return value;
  }
  const entries = [];
  for (const [key, inner] of Object.entries(value)) {
    if (Object.hasOwn(fields, fold(key))) {
      entries.push([
        key,
        await mapReferences(inner, fields[fold(key)], replace),
      ]);
    } else if (key !== '<<') {
      // Keep other keys, but drop a quoted `<<`. Kustomize could parse it as a
      // YAML merge key, and so load the unchecked references below it.
      entries.push([key, inner]);
    }
  }
  return Object.fromEntries(entries);
}
