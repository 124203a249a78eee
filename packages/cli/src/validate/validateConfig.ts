import { AppConfig, Config, ConfigReader } from '@backstage/config';
import { gitConfigReaders } from '@promotions/backstage-plugin-promotions-backend-module-git/internal';
import { helmConfigReaders } from '@promotions/backstage-plugin-promotions-backend-module-helm/internal';
import { kubernetesConfigReaders } from '@promotions/backstage-plugin-promotions-backend-module-kubernetes/internal';
import { ociConfigReaders } from '@promotions/backstage-plugin-promotions-backend-module-oci/internal';
import {
  configuredEnvironments,
  Environments,
  environmentWarnings,
  findInvalidRules,
  policyWarnings,
  readConfig,
  readPolicySettings,
  readTemplates,
  suspiciousKeyWarnings,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  isRecord,
  withCustomKinds,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConfigError,
  readWebhookSecrets,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { resolve } from 'node:path';
import { Io } from '../io';
import { builtInKinds } from './builtInKinds';
import { hasPlaceholder, loadConfig, unsetVariables } from './loadConfig';

const API_ADVICE =
  ' If it is managed through the API, pass its name to --environment.';

interface ConfigValidation {
  errors: string[];
  warnings: string[];
  /** Variables that were replaced with placeholders. */
  unsetVariables: string[];
}

/**
 * Merges configuration files as Backstage does, with later ones taking
 * precedence, and runs the readers that the backend runs when it starts.
 *
 * @param apiEnvironments - names of the environments that are not in the files
 */
export async function validateConfig(
  files: string[],
  { cwd, env }: Pick<Io, 'cwd' | 'env'>,
  apiEnvironments: string[] = [],
): Promise<ConfigValidation> {
  const configs: AppConfig[] = [];
  try {
    for (const file of files) {
      const data = await loadConfig(resolve(cwd, file), env);
      configs.push({ context: file, data });
    }
  } catch (error) {
    const errors = [(error as Error).message];
    return { errors, warnings: [], unsetVariables: [] };
  }

  const config = ConfigReader.fromConfigs(configs);
  const data = config.getOptional() ?? {};
  const { errors, warnings } = runReaders(config, apiEnvironments);
  const actual = errors.map(error => withoutUnset(error, data));
  return {
    errors: actual.flatMap(message => message ?? []),
    warnings: [
      ...replacedLists(configs),
      ...warnings.filter(warning => !hasPlaceholder(warning)),
      ...(errors.some((error, index) => error.message !== actual[index])
        ? [
            'The check stopped at a value that needs an unset environment variable. Set it to check the rest.',
          ]
        : []),
    ],
    unsetVariables: unsetVariables(data),
  };
}

/** Returns the error's message without the problems that placeholders cause. */
function withoutUnset(error: Error, data: unknown): string | undefined {
  const isUnset = ({
    path = '',
    message,
  }: {
    path?: string;
    message: string;
  }) =>
    hasPlaceholder(message) ||
    hasPlaceholder(
      path
        .split(/[.[\]]+/)
        .filter(Boolean)
        .reduce((parent, name) => Object(parent)[name], data),
    );
  if (error instanceof ConfigError) {
    const problems = error.problems.filter(problem => !isUnset(problem));
    return problems.length > 0 ? new ConfigError(problems).message : undefined;
  }
  // Backstage's own errors name their key only in the message.
  const { message } = error;
  const path = /'((?:promotions|permission)\.[^']+)'/.exec(message)?.[1];
  return isUnset({ path, message }) ? undefined : message;
}

function runReaders(config: Config, apiEnvironments: string[]) {
  const kinds = withCustomKinds(builtInKinds());
  const errors = new Map<string, Error>();
  const warnings: string[] = [];
  const readers: Array<(config: Config) => unknown> = [
    () => {
      const settings = readConfig(config, kinds);
      const environments = new Environments([
        ...settings.environments,
        ...configuredEnvironments(apiEnvironments.map(name => ({ name }))),
      ]);
      warnings.push(
        ...policyWarnings(settings.policies),
        ...environmentWarnings(settings, environments),
      );
      for (const { message } of findInvalidRules(
        settings,
        environments,
        new Date(),
      )) {
        // eslint-disable-next-line no-restricted-syntax -- Finds the same string in the list that it came from.
        const advice = settings.misspelledKeys.includes(message)
          ? ''
          : API_ADVICE;
        errors.set(message, new Error(message + advice));
      }
    },
    () => warnings.push(...suspiciousKeyWarnings(config)),
    () => readTemplates(config, kinds),
    readPolicySettings,
    readAllWebhookSecrets,
    ...gitConfigReaders,
    ...helmConfigReaders,
    ...kubernetesConfigReaders,
    ...ociConfigReaders,
  ];
  for (const read of readers) {
    try {
      read(config);
    } catch (error) {
      errors.set((error as Error).message, error as Error);
    }
  }
  if (!config.has('promotions') && !config.has('permission')) {
    warnings.push('No `promotions` key, so nothing was checked.');
  }
  return { errors: [...errors.values()], warnings };
}

/** Modules keep their secrets in `promotions.<module>.webhookSecrets`. */
function readAllWebhookSecrets(config: Config): void {
  const sections = Object.entries(config.getOptional('promotions') ?? {});
  for (const [name, section] of sections) {
    if (isRecord(section) && Array.isArray(section.webhookSecrets)) {
      readWebhookSecrets(config, `promotions.${name}.webhookSecrets`);
    }
  }
}

/** Backstage does not merge lists, so a later file drops an earlier one's rules. */
function replacedLists(configs: AppConfig[]): string[] {
  const namesIn = ({ data }: AppConfig, key: string) => {
    const list = isRecord(data.promotions) && data.promotions[key];
    return Array.isArray(list)
      ? list.flatMap(item => (isRecord(item) && item.name ? [item.name] : []))
      : undefined;
  };
  return configs.flatMap(earlier =>
    Object.keys(earlier.data.promotions ?? {}).flatMap(key => {
      const last = configs.findLast(each => namesIn(each, key));
      const lost = namesIn(earlier, key)?.filter(
        name => last && !namesIn(last, key)?.includes(name),
      );
      return lost?.length
        ? `promotions.${key} in ${last?.context} replaces the list in ${
            earlier.context
          }, which drops ${lost.join(', ')}. Move all entries to one file.`
        : [];
    }),
  );
}
