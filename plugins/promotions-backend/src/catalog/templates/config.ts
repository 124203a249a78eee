import { Config } from '@backstage/config';
import {
  DocumentError,
  DocumentRegistry,
  TemplateRollout,
  TemplateVersion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  operations,
  runToEnd,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import { check, formatError } from '../../engine/administration/schemas';
import { validateTemplate, rolloutErrors } from './validation';

const KEY = 'promotions.templates';

const schema = z.strictObject({
  documents: z
    .array(
      z.string('must be the text of a template. Include its file with `$file`'),
    )
    .default([]),
  rollouts: z
    .record(z.string(), operations.setTemplateRollout.body!)
    .default({}),
});

export interface ConfiguredTemplates {
  versions: TemplateVersion[];
  rollouts: ReadonlyMap<string, TemplateRollout>;
}

/** @throws InputError that names the invalid key */
export function readTemplates(
  config: Config,
  registry: DocumentRegistry,
): ConfiguredTemplates {
  const { documents, rollouts } = check(
    KEY,
    schema,
    config.getOptional(KEY) ?? {},
  );
  const versions: TemplateVersion[] = [];
  for (const [index, document] of documents.entries()) {
    const key = `documents[${index}]`;
    const template = runToEnd(validateTemplate(document, registry));
    if (Array.isArray(template)) {
      throw configError(key, template);
    }
    const { name, version } = template.metadata;
    if (versions.some(each => each.name === name && each.version === version)) {
      const message = `Duplicate template ${name}@${version}. Give each its own version`;
      throw configError(key, [
        { path: 'metadata.version', line: 0, column: 0, message },
      ]);
    }
    versions.push({ name, version, document, source: 'configuration' });
  }
  for (const [name, rollout] of Object.entries(rollouts)) {
    const errors = rolloutErrors(
      rollout,
      versions.filter(each => each.name === name),
    );
    if (errors.length > 0) {
      throw configError(`rollouts.${name}`, errors);
    }
  }
  return { versions, rollouts: new Map(Object.entries(rollouts)) };
}

function configError(key: string, errors: DocumentError[]): ConfigError {
  return ConfigError.at(`${KEY}.${key}`, errors.map(formatError).join('; '));
}
