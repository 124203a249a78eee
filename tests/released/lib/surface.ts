import { mockServices } from '@backstage/backend-test-utils';
import { actionsRegistryServiceMock } from '@backstage/backend-test-utils/alpha';
import {
  openApiDocument,
  pipelineJsonSchema,
} from '@promotions/backstage-plugin-promotions-common';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import fs from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import {
  ActionSources,
  registerActions,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { ROOT } from '../../docs/lib/pages';
import { documentedRegistry } from '../../docs/lib/registry';
import { loadDocumentedConfigSchema } from '../../docs/lib/yaml';
import { Exports, readExports } from './declarations';
import { readNames } from './names';
import { Schema } from './schema';

/**
 * The public surface: everything that programs, documents and configurations
 * can rely on.
 */
export interface Surface {
  /** The OpenAPI document. */
  api: OpenApi;
  /** Input schemas by name. */
  taken: Record<string, Schema>;
  /** Output schemas of steps and actions by name. */
  given: Record<string, Schema>;
  /** Exports of packages. */
  exports: Record<string, Exports>;
  /** Public names that have no schema, by category. */
  names: Record<string, string[]>;
}

export interface OpenApi {
  paths: Record<string, Record<string, ApiOperation>>;
  components: { schemas: Record<string, Schema> };
}

export interface ApiOperation {
  parameters: Array<{
    name: string;
    in: string;
    required: boolean;
    schema: Schema;
  }>;
  requestBody?: { required: boolean; content: ApiContent };
  responses: Record<string, { content?: ApiContent }>;
}

export type ApiContent = Record<string, { schema: Schema }>;

/** Reads the current public surface. */
export async function readSurface(): Promise<Surface> {
  const { steps, conditionSources, freightSources } =
    await documentedRegistry();
  const registered = actionsRegistryServiceMock({
    logger: mockServices.rootLogger(),
  });
  // The actions are only listed, never called.
  registerActions(registered, {
    authorizer: { for: () => undefined },
  } as unknown as ActionSources);
  const { actions } = await registered.list();
  const ofKind = (kind: string, all: ReadonlyMap<string, Configurable>) =>
    [...all].map(([uses, { schema }]): [string, Schema] => [
      `${kind} ${uses}`,
      toSchema('config' in schema ? schema.config : schema, 'input'),
    ]);
  return withoutProse({
    api: readApi(),
    taken: {
      'pipeline document': pipelineJsonSchema() as Schema,
      ...(await configurations()),
      ...Object.fromEntries([
        ...ofKind('step', steps),
        ...ofKind('condition source', conditionSources),
        ...ofKind('freight source', freightSources),
        ...actions.map(({ name, schema }): [string, Schema] => [
          `action ${name}`,
          schema.input as Schema,
        ]),
      ]),
    },
    given: {
      ...Object.fromEntries(
        [...steps]
          .filter(([, { schema }]) => schema.output)
          .map(([uses, { schema }]) => [
            `step ${uses}`,
            toSchema(schema.output!, 'output'),
          ]),
      ),
      ...Object.fromEntries(
        actions.map(({ name, schema }) => [
          `action ${name}`,
          schema.output as Schema,
        ]),
      ),
    },
    exports: exportsOfPackages(),
    names: readNames(),
  });
}

const OWN_CONFIGURATION = /^(demo-sign-in|@promotions\/.*)$/;

type Configurable = Pick<StepRunner, 'schema'> | { schema: z.ZodType };

function toSchema(schema: z.ZodType, io: 'input' | 'output'): Schema {
  return z.toJSONSchema(schema, { io, unrepresentable: 'any' }) as Schema;
}

async function configurations(): Promise<Record<string, Schema>> {
  const { schemas } = (await loadDocumentedConfigSchema()).serialize() as {
    schemas: Array<{ packageName: string; value: Schema }>;
  };
  return Object.fromEntries(
    schemas
      .filter(({ packageName }) => OWN_CONFIGURATION.test(packageName))
      .map(({ packageName, value }) => [
        // The demo's schema is recorded as `app`, whichever package declares
        // it.
        `configuration of ${packageName.replace('demo-sign-in', 'app')}`,
        value,
      ]),
  );
}

function exportsOfPackages(): Record<string, Exports> {
  const reports = fs
    .globSync('plugins/*/report*.api.md', { cwd: ROOT })
    .filter(file => !/report-(engine|internal)\./.test(file))
    .map(file => {
      const text = fs.readFileSync(path.join(ROOT, file), 'utf8');
      const [, name] = /API Report File for "(.*)"/.exec(text)!;
      const [, entry] = /report-(\w+)\.api/.exec(file) ?? [];
      return { text, name: entry ? `${name}/${entry}` : name };
    });
  // The keys are used in JSON pointers, so they must not contain slashes.
  const keys = Object.fromEntries(
    reports.map(({ name }) => [
      name,
      name.replace(/^@promotions\/backstage-plugin-/, '').replace('/', ':'),
    ]),
  );
  return Object.fromEntries(
    reports.map(({ text, name }) => [
      keys[name],
      readExports(text, keys[name], keys),
    ]),
  );
}

/** The routes with only their success responses. */
function readApi(): OpenApi {
  const { paths, components } = openApiDocument() as unknown as OpenApi;
  for (const operation of Object.values(paths).flatMap(Object.values)) {
    operation.responses = Object.fromEntries(
      Object.entries(operation.responses).filter(([status]) =>
        status.startsWith('2'),
      ),
    );
  }
  return { paths, components: { schemas: components.schemas } };
}

/** Human-readable text may be reworded. */
const PROSE = /^(description|summary|examples|title|tags|operationId)$/;

function withoutProse<T>(value: T): T {
  return JSON.parse(JSON.stringify(value), (key, inner) =>
    // A schema property with one of these names has an object as its value, and
    // is kept.
    PROSE.test(key) && (typeof inner === 'string' || Array.isArray(inner))
      ? undefined
      : inner,
  );
}
