import { Config } from '@backstage/config';
import { readDuration } from '@promotions/backstage-plugin-promotions-node';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';

/** A configurable number, or a duration in milliseconds. */
export interface NumberSetting {
  kind: 'number' | 'time';
  defaultValue: number;
  min: number;
  max: number;
}

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

export function number(
  defaultValue: number,
  min: number,
  max: number,
): NumberSetting {
  return { kind: 'number', defaultValue, min, max };
}

export function duration(
  defaultValue: number,
  min: number,
  max: number,
): NumberSetting {
  return { kind: 'time', defaultValue, min, max };
}

/**
 * Reads the numeric settings of one section and applies their defaults.
 *
 * @param config - the `promotions` configuration
 * @param otherKeys - valid keys of the section that are read elsewhere
 * @throws InputError naming the invalid or unknown key
 */
export function readNumbers<Key extends string>(
  config: Config | undefined,
  section: string,
  settings: Readonly<Record<Key, NumberSetting>>,
  otherKeys: readonly string[] = [],
): Record<Key, number> {
  const path = `promotions.${section}`;
  const values = sectionOf(config, section);
  const keys = Object.keys(settings) as Key[];
  for (const key of values?.keys() ?? []) {
    if (!Object.hasOwn(settings, key) && !otherKeys.includes(key)) {
      throw ConfigError.at(
        `${path}.${key}`,
        `not a valid setting. Valid settings: ${[...keys, ...otherKeys].join(
          ', ',
        )}`,
      );
    }
  }
  return Object.fromEntries(
    keys.map(key => [
      key,
      readSetting(values, `${path}.${key}`, key, settings[key]),
    ]),
  ) as Record<Key, number>;
}

/** Returns a section of the configuration. Throws if it is not an object. */
export function sectionOf(
  config: Config | undefined,
  section: string,
): Config | undefined {
  try {
    return config?.getOptionalConfig(section);
  } catch {
    throw ConfigError.at(`promotions.${section}`, 'must be an object');
  }
}

function readSetting(
  section: Config | undefined,
  path: string,
  key: string,
  { kind, defaultValue, min, max }: NumberSetting,
): number {
  if (!section?.has(key)) {
    return defaultValue;
  }
  const value =
    kind === 'time' ? readTime(section, path, key) : readNumber(section, key);
  if (typeof value !== 'number' || !Number.isInteger(value)) {
    throw ConfigError.at(path, 'must be an integer');
  }
  if (value < min || value > max) {
    const format = kind === 'time' ? formatTime : String;
    throw ConfigError.at(
      path,
      `must be between ${format(min)} and ${format(max)}`,
    );
  }
  return value;
}

/**
 * Accepts numeric strings, because environment variables are always strings.
 */
function readNumber(section: Config, key: string): unknown {
  const value = section.getOptional(key);
  return typeof value === 'string' && /^\s*\d+\s*$/.test(value)
    ? Number(value)
    : value;
}

function readTime(section: Config, path: string, key: string): number {
  try {
    return readDuration(section, key);
  } catch {
    throw ConfigError.at(
      path,
      "must be a duration such as '30s', 'P90D' or { minutes: 5 }",
    );
  }
}

function formatTime(ms: number): string {
  const [unit, name] = (
    [
      [DAY, 'd'],
      [HOUR, 'h'],
      [MINUTE, 'm'],
      [SECOND, 's'],
    ] as const
  ).find(([each]) => ms >= each && ms % each === 0) ?? [1, 'ms'];
  return `${ms / unit} ${name}`;
}
