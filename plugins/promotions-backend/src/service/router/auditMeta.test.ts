import {
  Operation,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { buildAuditMeta, UNAUDITED_FIELDS } from './auditMeta';

type Schema = z.core.JSONSchema.JSONSchema;

/** Longer texts are documents or URLs. */
const MAX_PROSE_LENGTH = 2_000;

/** Free-form fields that contain only filters, names and digests. */
const REVIEWED_FIELDS = [
  'assign',
  'entities',
  'gates',
  'members',
  'next',
  'owns',
  'plan',
];

function isFreeForm(schema: Schema): boolean {
  const alternatives = schema.anyOf ?? schema.oneOf ?? [];
  const children = [
    ...alternatives,
    ...Object.values(schema.properties ?? {}),
    schema.items,
    schema.additionalProperties,
  ].filter(child => typeof child === 'object');
  return (
    (!schema.type && alternatives.length === 0) ||
    (schema.maxLength ?? 0) > MAX_PROSE_LENGTH ||
    (children as Schema[]).some(isFreeForm)
  );
}

const bodies = Object.values<Operation>(operations)
  .filter(({ access }) => access === 'credentials')
  .flatMap(({ body }) =>
    body ? z.toJSONSchema(body, { io: 'input', unrepresentable: 'any' }) : [],
  );

it('records no free-form field that was not reviewed for secrets', () => {
  const freeForm = bodies
    .flatMap(body => Object.entries(body.properties ?? {}))
    .filter(([, schema]) => isFreeForm(schema as Schema))
    .map(([name]) => name);

  expect(new Set(freeForm)).toEqual(
    new Set([...UNAUDITED_FIELDS, ...REVIEWED_FIELDS]),
  );
});

it('records no field that the operation does not declare', () => {
  expect(bodies.filter(it => it.additionalProperties !== false)).toEqual([]);
  expect(
    buildAuditMeta(operations.deleteFreeze, {
      params: { freezeId: 'a' },
      body: { token: 's3cret' },
    }).requested,
  ).toEqual({ freezeId: 'a' });
});
