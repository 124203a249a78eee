import { member, Scope } from '../expressions/translate';
import { isKnown, literal, path, Value } from '../expressions/Value';
import { Config } from './Config';
import { edit, group, imageValue, namedValues, single } from './settings';
import { Setting, StepTranslator } from './types';

/** In Kargo, the top-level keys of a parsed file are variables. */
const DOCUMENT: Scope = {
  variable(name) {
    if (name.startsWith('#')) {
      return undefined;
    }
    const document = path('document');
    return name === '$env' ? document : member(document, literal(name));
  },
};

/** Converts `containers.0.image` to `containers[0].image`. */
function keyPath(field: Config): Value {
  const key = field.required();
  if (/(^|(?<!\\)\.)(:|-1(\.|$))/.test(`${key.known}`)) {
    field.reject('Keys cannot use `-1` to append, or `:` to force a name.');
  }
  return typeof key.known === 'string' && /\.\[?\d+\]?(\.|$)/.test(key.known)
    ? literal(key.known.replace(/(?<!\\)\.\[?(\d+)\]?(?=\.|$)/g, '[$1]'))
    : key;
}

/** Prefers the shorter `set`, whose keys cannot contain expressions. */
function updates(
  items: Config[],
  valueOf: (item: Config) => Value,
): Record<string, Setting> {
  const pairs = items.map(item => ({
    key: keyPath(item.get('key')),
    value: valueOf(item),
  }));
  return pairs.every(({ key }) => key.isLiteral)
    ? { set: new Map(pairs.map(({ key, value }) => [`${key.known}`, value])) }
    : { updates: pairs.map(group) };
}

function update(uses: string, create?: true): StepTranslator {
  return config =>
    edit(config, uses, {
      path: config.get('path').required(),
      ...updates(config.get('updates').items(), item => {
        const value = item.get('value').data();
        const mayBeText = (value.type ?? 'string') === 'string';
        if (mayBeText && !value.quoted && !isKnown(value)) {
          item.node.changedOnce(
            'Text from an expression is written as text. Kargo converts it if it looks like a number or boolean, such as the tag `1.20`.',
          );
        }
        return value;
      }),
      create,
    });
}

function parse(uses: string): StepTranslator {
  return config =>
    single(uses, {
      path: config.get('path').required(),
      outputs: namedValues(config.get('outputs'), item =>
        item.get('fromExpression').expression(DOCUMENT),
      ),
    });
}

export const FILE_STEPS: Record<string, StepTranslator> = {
  copy: config =>
    single('copy', {
      from: config.get('inPath').required(),
      to: config.get('outPath').required(),
      ignore: config.get('ignore').text(),
    }),
  delete: config => {
    const glob = config.get('pathsAreGlobs').flag();
    for (const item of [config.get('path'), ...config.get('paths').items()]) {
      if (glob && /[[{\\]/.test(`${item.text()?.known}`)) {
        item.reject('Patterns support only `*`, `**` and `?`.');
      }
    }
    return single('delete', {
      path: config.get('path').text(),
      paths: config.get('paths').texts(),
      glob,
      mustExist: config.get('strict').flag(),
    });
  },
  'file-write': config => {
    if (!config.get('overwrite').isSet()) {
      config.node.changed('An existing file is overwritten.');
    }
    config.get('permissions').omit('The file gets the default permissions.');
    return single('file-write', {
      path: config.get('path').required(),
      content: config.get('contents').text() ?? '',
    });
  },
  'yaml-update': update('yaml-update'),
  // Unlike its YAML counterpart, Kargo's step adds missing keys.
  'json-update': update('json-update', true),
  'toml-update': update('toml-update'),
  'toml-parse': parse('toml-parse'),
  'yaml-parse': parse('yaml-parse'),
  'json-parse': parse('json-parse'),
  'yaml-merge': config =>
    edit(config, 'yaml-merge', {
      inFiles: config.get('inFiles').texts(),
      outFile: config.get('outFile').required(),
      ignoreMissingFiles: config.get('ignoreMissingFiles').flag(),
    }),
  'helm-update-image': (config, context) =>
    edit(config, 'yaml-update', {
      path: config.get('path').required(),
      ...updates(config.get('images').items(), item =>
        imageValue(item, context, item.get('image').text()),
      ),
    }),
};
