import { Config } from '@backstage/config';
import { readDuration } from '@promotions/backstage-plugin-promotions-node';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';

/** Disk limits for repositories. */
export interface GitLimits {
  /** Maximum total size of the cache. */
  maxBytes: number;
  /** Unused cache entries are evicted after this time. */
  maxAgeMs: number;
  /** Maximum size of one repository, in the cache or in a working directory. */
  maxRepositoryBytes: number;
}

const MIB = 1024 ** 2;
const GIB = 1024 ** 3;
const DAY = 24 * 60 * 60 * 1000;

export const DEFAULT_GIT_LIMITS: GitLimits = {
  maxBytes: 10 * GIB,
  maxAgeMs: 14 * DAY,
  maxRepositoryBytes: 2 * GIB,
};

const PATH = 'promotions.git.cache';

/**
 * Reads `promotions.git.cache`.
 *
 * @throws InputError if a value is invalid
 */
export function readGitLimits(config: Config): GitLimits {
  return {
    maxBytes: bytes(config, 'maxBytes', DEFAULT_GIT_LIMITS.maxBytes),
    maxAgeMs: age(config, 'maxAge', DEFAULT_GIT_LIMITS.maxAgeMs),
    maxRepositoryBytes: bytes(
      config,
      'maxRepositoryBytes',
      DEFAULT_GIT_LIMITS.maxRepositoryBytes,
    ),
  };
}

function bytes(config: Config, key: string, defaultValue: number): number {
  const value = config.getOptional(`${PATH}.${key}`) ?? defaultValue;
  if (typeof value !== 'number' || !Number.isInteger(value) || value < MIB) {
    throw invalidConfig(
      key,
      `must be a whole number of bytes, at least ${MIB} (1 MiB)`,
    );
  }
  return value;
}

function age(config: Config, key: string, defaultValue: number): number {
  if (!config.has(`${PATH}.${key}`)) {
    return defaultValue;
  }
  try {
    return readDuration(config, `${PATH}.${key}`);
  } catch {
    throw invalidConfig(
      key,
      "must be a duration such as '14d' or { days: 14 }",
    );
  }
}

function invalidConfig(key: string, reason: string): ConfigError {
  return ConfigError.at(`${PATH}.${key}`, reason);
}
