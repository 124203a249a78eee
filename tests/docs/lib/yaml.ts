import {
  componentEntityV1alpha1Validator,
  groupEntityV1alpha1Validator,
  KindValidator,
  userEntityV1alpha1Validator,
} from '@backstage/catalog-model';
import { ConfigReader } from '@backstage/config';
import { ConfigSchema, loadConfigSchema } from '@backstage/config-loader';
import { templateEntityV1beta3Validator } from '@backstage/plugin-scaffolder-common';
import { JsonObject } from '@backstage/types';
import {
  parsePipelineDocument,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Operation,
  operations,
  runToEnd,
} from '@promotions/backstage-plugin-promotions-common/internal';
import path from 'node:path';
import { parse, stringify } from 'yaml';
import {
  validateTemplate,
  readConfig,
  readPolicySettings,
  readTemplates,
  Registry,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { checkCliCommands, ciScripts } from './cli';
import { checkClusterObject, isClusterObject } from './kubernetes';
import { Block, ROOT, readPage } from './pages';

/** The schemas that YAML blocks are validated against. */
export interface YamlChecks {
  registry: Registry;
  configSchema: ConfigSchema;
}

/** Packages whose configuration the documentation describes. */
const CONFIGURED_PACKAGES = [
  'packages/backend',
  'packages/demo-sign-in',
  'plugins/promotions-backend',
  'plugins/promotions-backend-module-git',
  'plugins/promotions-backend-module-gitea',
  'plugins/promotions-backend-module-helm',
  'plugins/promotions-backend-module-kubernetes',
  'plugins/promotions-backend-module-oci',
  'plugins/search-backend-module-promotions',
];

/** Validators for the entity kinds in the documentation. */
const entityValidators: Record<string, KindValidator | undefined> = {
  Component: componentEntityV1alpha1Validator,
  Group: groupEntityV1alpha1Validator,
  Template: templateEntityV1beta3Validator,
  User: userEntityV1alpha1Validator,
};

/** The keys that every Backstage configuration requires. */
const BASE_CONFIG = {
  app: { baseUrl: 'https://backstage.example.com' },
  backend: {
    baseUrl: 'https://backstage.example.com',
    listen: ':7007',
    database: { client: 'pg', connection: '' },
  },
};

let configSchema: Promise<ConfigSchema> | undefined;

/** Rejects unknown keys. Cached, because compiling the schemas takes seconds. */
export function loadDocumentedConfigSchema(): Promise<ConfigSchema> {
  configSchema ??= loadConfigSchema({
    dependencies: [],
    packagePaths: CONFIGURED_PACKAGES.map(name =>
      path.join(ROOT, name, 'package.json'),
    ),
    noUndeclaredProperties: true,
  });
  return configSchema;
}

/**
 * Validates a block as a pipeline document or fragment, a template, a
 * Kubernetes object, an entity, a CI job or configuration.
 *
 * @throws Error if the block is invalid, or is none of these
 */
export async function checkYaml(block: Block, checks: YamlChecks) {
  const value: unknown = parse(block.text);
  const document = asDocument(block.text);
  if (document) {
    pipelineOf(document, checks.registry);
  } else if (value === null) {
    checkComment(block.text);
  } else if (isObject(value) && value.kind === 'PipelineTemplate') {
    checkTemplate(block.text, checks.registry);
  } else if (isObject(value) && `${Object.keys(value)}` === 'spec') {
    checkTemplate(withTemplateOfPage(block, value.spec), checks.registry);
  } else if (isObject(value) && isClusterObject(value)) {
    checkClusterObject(value);
  } else if (isObject(value) && 'apiVersion' in value) {
    const validator = entityValidators[String(value.kind)];
    if (!(await validator?.check(value as never))) {
      throw new Error(`Invalid entity: ${block.text}`);
    }
  } else if (ciScripts(value).length > 0) {
    checkCliCommands(ciScripts(value).join('\n'));
  } else if (isObject(value)) {
    checkConfig(block.text, checks.configSchema, checks.registry);
    readTemplates(
      new ConfigReader(readConfigBlock(block.text)),
      checks.registry,
    );
  } else {
    throw new Error('Unrecognized kind of YAML block.');
  }
}

/** Returns the template of the block's page, with these keys of its `spec` replaced. */
function withTemplateOfPage({ page }: Block, keys: unknown): string {
  const { text } = readPage(page).blocks.find(it =>
    it.text.includes('kind: PipelineTemplate'),
  )!;
  const template = parse(text);
  return stringify({ ...template, spec: Object.assign(template.spec, keys) });
}

/** Checks that a template can be published and used without parameters. */
function checkTemplate(text: string, registry: Registry) {
  const template = runToEnd(validateTemplate(text, registry));
  const entity = { kind: 'Component', metadata: { name: 'cart' } };
  const errors = Array.isArray(template)
    ? template
    : runToEnd(template.fillIn(entity, registry)).errors;
  if (errors) {
    throw new Error(JSON.stringify(errors));
  }
}

/** Completes a fragment to a pipeline document. Returns undefined for other YAML. */
export function asDocument(text: string): string | undefined {
  const value: unknown = parse(text);
  if (Array.isArray(value) && value.every(item => 'uses' in item)) {
    return withPromotion(`steps:\n${indent(text, 2)}`);
  }
  if (!isObject(value) || value.kind === 'Pipeline') {
    return isObject(value) ? text : undefined;
  }
  if ('steps' in value) {
    return withPromotion(text);
  }
  if ('origins' in value || 'promotion' in value) {
    return withSpec(text);
  }
  return 'gates' in value ? withGates(text) : undefined;
}

/** @throws Error with all errors of the document */
export function pipelineOf(text: string, registry: Registry): Pipeline {
  const { pipelines, errors } = parsePipelineDocument(text, registry);
  if (errors) {
    throw new Error(
      errors.map(({ line, message }) => `line ${line}: ${message}`).join('\n'),
    );
  }
  return pipelines[0];
}

const HEAD = `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: part }
spec:`;

/** Wraps the `promotion` of a stage in a pipeline. */
function withPromotion(promotion: string): string {
  return `${HEAD}
  stages:
    - name: dev
      promotion:
${indent(promotion, 8)}`;
}

/** Wraps keys of `spec` in a pipeline. */
function withSpec(keys: string): string {
  return `${HEAD}
${indent(keys, 2)}
  stages: [{ name: dev }]`;
}

/** Wraps `gates` in a stage `prod` that follows a stage `staging`. */
function withGates(gates: string): string {
  return `${HEAD}
  stages:
    - name: staging
    - name: prod
${indent(gates, 6)}`;
}

function indent(text: string, by: number): string {
  return text.trimEnd().replace(/^(?=.)/gm, ' '.repeat(by));
}

/** Checks that an editor's schema comment points to an existing route. */
function checkComment(text: string) {
  const [, served] =
    /^# yaml-language-server: \$schema=https:\/\/[^/]+\/api\/promotions(\/\S+)\s*$/.exec(
      text,
    ) ?? [];
  const routes = Object.values<Operation>(operations).map(({ path: p }) => p);
  if (!routes.includes(served)) {
    throw new Error('The comment does not point to a served schema.');
  }
}

/** Parses configuration, with placeholders for environment variables. */
export function readConfigBlock(text: string): JsonObject {
  return parse(text.replace(/\$\{(\w+)\}/g, 'the-value-of-$1'));
}

/** @throws Error if the configuration is invalid */
export function checkConfig(
  text: string,
  schema: ConfigSchema,
  registry: Registry,
) {
  const data = readConfigBlock(text);
  schema.process([
    { context: 'base', data: BASE_CONFIG },
    { context: 'documentation', data },
  ]);
  readConfig(new ConfigReader(data), registry);
  readPolicySettings(new ConfigReader(data));
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
