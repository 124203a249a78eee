import { JsonObject } from '@backstage/types';
import { z } from 'zod';
import { componentSchemas } from './components';
import { operations } from './operations';
import { Operation } from './operations/operation';
import { errorSchema } from './schemas/errors';

const errorDescriptions: Record<number, string> = {
  400: 'Invalid request. The message lists the invalid fields.',
  401: 'Missing or invalid credentials.',
  403: 'You can read the resource, but lack permission for this action.',
  404: 'The resource does not exist, or you lack permission to read it.',
};

/**
 * Generates the OpenAPI 3.1 document of the REST API from the schemas that
 * validate requests.
 *
 * @param options - `url` is the base URL of the API; `version` is its version
 *
 * @public
 */
export function openApiDocument(
  options: { url?: string; version?: string } = {},
): JsonObject {
  const paths: Record<string, JsonObject> = {};
  for (const operation of Object.values<Operation>(operations)) {
    paths[operation.path] = {
      ...paths[operation.path],
      [operation.method]: operationObject(operation),
    };
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Promotions for Backstage',
      description:
        'Promotes versions of a component from stage to stage, and explains why a version is ready or blocked.',
      version: options.version ?? '1',
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
    },
    servers: [{ url: options.url ?? '/api/promotions' }],
    security: [{ backstage: [] }],
    paths,
    components: {
      schemas: componentSchemas.toJson(),
      securitySchemes: {
        backstage: {
          type: 'http',
          scheme: 'bearer',
          description: 'Token of a Backstage user or service.',
        },
        signature: { type: 'apiKey', in: 'header', name: 'X-Signature' },
        sender: { type: 'apiKey', in: 'header', name: 'X-Promotions-Sender' },
      },
    },
  };
}

function operationObject(operation: Operation): JsonObject {
  const object: JsonObject = {
    operationId: operation.id,
    tags: [operation.tag],
    summary: operation.summary,
    parameters: [
      ...parameters('path', operation.params),
      ...parameters('query', operation.query),
      // The security scheme describes the signature headers.
      ...(operation.access === 'signature'
        ? []
        : parameters('header', operation.headers)),
    ],
    responses: responses(operation),
  };
  const description = [
    operation.description,
    operation.permission &&
      `Requires the \`${operation.permission.name}\` permission.`,
  ]
    .filter(Boolean)
    .join('\n\n');
  if (description) {
    object.description = description;
  }
  if (operation.body) {
    object.requestBody = {
      required: true,
      content: json(operation.body),
    };
  }
  if (operation.access === 'public') {
    object.security = [];
  } else if (operation.access === 'signature') {
    object.security = [{ signature: [], sender: [] }];
  }
  return object;
}

function parameters(location: string, schema: z.ZodObject): JsonObject[] {
  return Object.entries(schema.shape).map(([name, field]) => {
    const { $schema, ...fieldSchema } = z.toJSONSchema(field as z.ZodType, {
      io: 'output',
    });
    return {
      name,
      in: location,
      required: !(field as z.ZodType).safeParse(undefined).success,
      schema: fieldSchema as JsonObject,
    };
  });
}

function responses(operation: Operation): JsonObject {
  const byStatus: Record<string, JsonObject> = {};
  for (const [status, description] of Object.entries(operation.success)) {
    byStatus[status] = operation.result
      ? { description, content: json(operation.result) }
      : { description };
  }
  for (const [status, description] of Object.entries(refusals(operation))) {
    byStatus[status] = {
      description,
      content: json((status === '409' && operation.conflict) || errorSchema),
    };
  }
  return byStatus;
}

function refusals(operation: Operation): Record<number, string> {
  const statuses = [
    ...(takesInput(operation) ? [400] : []),
    ...(operation.access === 'credentials' ? [401] : []),
    ...(operation.permission ? [403] : []),
    ...(Object.keys(operation.params.shape).length > 0 ? [404] : []),
  ];
  return {
    ...Object.fromEntries(statuses.map(s => [s, errorDescriptions[s]])),
    ...operation.refusals,
  };
}

function takesInput(operation: Operation): boolean {
  return (
    operation.body !== undefined ||
    [operation.params, operation.query, operation.headers].some(
      schema => Object.keys(schema.shape).length > 0,
    )
  );
}

function json(schema: z.ZodType): JsonObject {
  return { 'application/json': { schema: componentSchemas.reference(schema) } };
}
