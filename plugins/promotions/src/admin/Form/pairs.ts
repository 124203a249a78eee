import { isRecord } from '@promotions/backstage-plugin-promotions-common/pages';

/** One row of a key-value editor. */
export interface Pair {
  key: string;
  value: string;
}

export function labelsToPairs(labels: Record<string, string> = {}): Pair[] {
  return Object.entries(labels).map(([key, value]) => ({ key, value }));
}

export function pairsToLabels(pairs: Pair[]): Record<string, string> {
  return Object.fromEntries(pairs.map(({ key, value }) => [key, value]));
}

type Settings = Record<string, unknown>;

/**
 * Flattens nested settings to keys such as `headers.Accept`. A dot within a key
 * is escaped with a backslash. Values other than plain text are written as
 * JSON.
 */
export function settingsToPairs(settings: Settings = {}, prefix = ''): Pair[] {
  return Object.entries(settings).flatMap(([name, value]) => {
    const key = prefix + name.replaceAll('.', '\\.');
    if (isRecord(value) && Object.keys(value).length > 0) {
      return settingsToPairs(value, `${key}.`);
    }
    // A single-line input would drop line breaks and surrounding spaces.
    const isPlain =
      typeof value === 'string' &&
      parseValue(value) === value &&
      !/^\s|\s$|[\r\n]/.test(value);
    return { key, value: isPlain ? value : JSON.stringify(value) };
  });
}

export function pairsToSettings(pairs: Pair[]): Settings {
  return pairs.reduce<Settings>(
    (settings, { key, value }) =>
      withValue(settings, key.match(/(\\\.|[^.])+/g) ?? [], parseValue(value)),
    {},
  );
}

function withValue(
  settings: Settings,
  [escaped = '', ...rest]: string[],
  value: unknown,
): Settings {
  const name = escaped.replaceAll('\\.', '.');
  const nested = settings[name];
  return {
    ...settings,
    [name]:
      rest.length > 0
        ? withValue(isRecord(nested) ? nested : {}, rest, value)
        : value,
  };
}

function parseValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
