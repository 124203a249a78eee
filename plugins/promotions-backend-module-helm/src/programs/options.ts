import { Config } from '@backstage/config';
import { readDuration } from '@promotions/backstage-plugin-promotions-node';
import { isAbsolute } from 'node:path';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';

/** The configuration under `promotions.helm` or `promotions.kustomize`. */
export interface ProgramOptions {
  /** A name on the backend's PATH, or an absolute path. */
  command: string;
  /** Timeout for rendering one chart or kustomization. */
  timeoutMs: number;
}

const DEFAULT_TIMEOUT_MS = 60_000;
const MIN_TIMEOUT_MS = 1_000;
const MAX_TIMEOUT_MS = 60 * 60 * 1000;

/**
 * Reads the configuration of a program.
 *
 * @throws InputError if a value is invalid
 */
export function readProgramOptions(
  config: Config,
  program: 'helm' | 'kustomize',
): ProgramOptions {
  return {
    command: readCommand(config, program),
    timeoutMs: readTimeout(config, program),
  };
}

function readCommand(config: Config, program: string): string {
  const command =
    config.getOptional(`promotions.${program}.command`) ?? program;
  // A relative path would resolve differently in every directory.
  const isValid =
    typeof command === 'string' &&
    !/\p{Cc}/u.test(command) &&
    (isAbsolute(command) || /^[^\s/\\]+$/.test(command));
  if (!isValid) {
    throw invalidConfig(
      `${program}.command`,
      `must be the name of a program such as '${program}', or an absolute path`,
    );
  }
  return command;
}

function readTimeout(config: Config, program: string): number {
  const key = `promotions.${program}.timeout`;
  if (!config.has(key)) {
    return DEFAULT_TIMEOUT_MS;
  }
  const invalid = invalidConfig(
    `${program}.timeout`,
    "must be a duration from 1 second to 1 hour, such as '2m' or { minutes: 2 }",
  );
  let timeout: number;
  try {
    timeout = readDuration(config, key);
  } catch {
    throw invalid;
  }
  if (timeout < MIN_TIMEOUT_MS || timeout > MAX_TIMEOUT_MS) {
    throw invalid;
  }
  return timeout;
}

function invalidConfig(key: string, reason: string): ConfigError {
  return ConfigError.at(`promotions.${key}`, reason);
}
