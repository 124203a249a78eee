import { Config } from '@backstage/config';
import { InputError } from '@backstage/errors';
import { readDuration } from '@promotions/backstage-plugin-promotions-node';
import { isAbsolute } from 'node:path';

/** The `promotions.helm` configuration. */
export interface HelmOptions {
  /** A name on the backend's PATH, or an absolute path. */
  command: string;
  /** Timeout for rendering one chart. */
  timeoutMs: number;
}

export const DEFAULT_HELM_OPTIONS: HelmOptions = {
  command: 'helm',
  timeoutMs: 60_000,
};

const PATH = 'promotions.helm';
const MIN_TIMEOUT_MS = 1_000;
const MAX_TIMEOUT_MS = 60 * 60 * 1000;

/**
 * Reads `promotions.helm`.
 *
 * @throws InputError if a value is invalid
 */
export function readHelmOptions(config: Config): HelmOptions {
  return { command: readCommand(config), timeoutMs: readTimeout(config) };
}

function readCommand(config: Config): string {
  const command =
    config.getOptional(`${PATH}.command`) ?? DEFAULT_HELM_OPTIONS.command;
  // A relative path would resolve differently in every directory.
  const isValid =
    typeof command === 'string' &&
    !/\p{Cc}/u.test(command) &&
    (isAbsolute(command) || /^[^\s/\\]+$/.test(command));
  if (!isValid) {
    throw invalidConfig(
      'command',
      "must be the name of a program such as 'helm', or an absolute path",
    );
  }
  return command;
}

function readTimeout(config: Config): number {
  const key = `${PATH}.timeout`;
  if (!config.has(key)) {
    return DEFAULT_HELM_OPTIONS.timeoutMs;
  }
  const invalid = invalidConfig(
    'timeout',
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

function invalidConfig(key: string, reason: string): InputError {
  return new InputError(`Invalid configuration: ${PATH}.${key}: ${reason}`);
}
