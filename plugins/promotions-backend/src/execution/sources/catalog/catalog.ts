import { AuthService } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import { compares } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  ConditionSource,
  createConditionSource,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { CatalogReader, findEntity } from '../../../catalog/entities';
import { fieldOf, isField, textOf } from './field';

/** Maximum length of a value that is used as a status. */
const MAX_STATUS_LENGTH = 1_000;

const schema = z.strictObject({
  field: z
    .string()
    .max(256)
    .refine(isField, {
      error:
        'Use a dot-separated path, such as `spec.lifecycle` or `metadata.annotations.example.com/tier`.',
    })
    .describe(
      'Dot-separated path of the entity field, such as `spec.lifecycle`',
    ),
  equals: z.string().optional().describe('Required value'),
  in: z.array(z.string()).min(1).optional().describe('Allowed values'),
  matches: z
    .string()
    .max(256)
    .optional()
    .describe('RE2 pattern that the whole value must match'),
});

/**
 * `catalog`: reads a field of the entity from the catalog. The status is the
 * value or, with `equals`, `in` or `matches`, whether the value matches.
 *
 * It uses the plugin's own credentials, so it reads only the entity that
 * declares the pipeline. Other entities, even related ones, may be hidden from
 * the document's author.
 */
export function catalogConditionSource(options: {
  catalog: CatalogReader;
  auth: AuthService;
}): ConditionSource {
  const { catalog, auth } = options;
  return createConditionSource<z.infer<typeof schema>>({
    uses: 'catalog',
    description: "Checks a field of the pipeline's catalog entity",
    schema,
    async probe({ config, pipeline, signal }): Promise<ConditionReport> {
      signal.throwIfAborted();
      const ref = pipeline.entityRef;
      const entity = await findEntity(catalog, auth, ref);
      if (!entity) {
        throw new Error(`Entity ${ref} not found in the catalog.`);
      }
      return report(config, ref, entity);
    },
  });
}

function report(
  config: z.infer<typeof schema>,
  ref: string,
  entity: Entity,
): ConditionReport {
  const { field, equals, in: oneOf, matches } = config;
  const value = fieldOf(entity, field);
  const hasExpectation = [equals, oneOf, matches].some(
    item => item !== undefined,
  );
  const response = { entity: ref, field, value: value ?? null };
  if (value === undefined) {
    return {
      status: hasExpectation ? 'False' : 'Unknown',
      reason: 'NoSuchField',
      message: `${ref} has no ${field}.`,
      response,
    };
  }
  const text = textOf(value);
  if (text.length > MAX_STATUS_LENGTH) {
    throw new Error(
      `${field} of ${ref} is too long for a status (maximum ${MAX_STATUS_LENGTH} characters).`,
    );
  }
  const message = `${field} of ${ref} is ${text || 'empty'}.`;
  if (!hasExpectation) {
    return { status: text, reason: 'Read', message, response };
  }
  return compares(text, { equals, in: oneOf, matches })
    ? { status: 'True', reason: 'AsExpected', message, response }
    : { status: 'False', reason: 'NotAsExpected', message, response };
}
