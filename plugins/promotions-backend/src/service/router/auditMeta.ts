import { JsonObject } from '@backstage/types';
import {
  isRecord,
  Operation,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** A request that has passed its operation's schemas, as the caller sent it. */
export interface SentRequest {
  params?: object;
  query?: object;
  body?: object;
}

/**
 * Free-form fields that can contain credentials, such as a signed URL. A test
 * fails if an operation gets a free-form field that has not been reviewed.
 */
export const UNAUDITED_FIELDS = [
  'artifacts',
  'document',
  'draft',
  'metadata',
  'url',
];

/**
 * Selects the fields that the auditor records: all that cannot contain a secret.
 *
 * `accepted` is recorded only if the call succeeds. It has the definitions of a
 * policy's gates, which only the handler validates: until then, a misspelled
 * key can hide a secret anywhere in them.
 */
export function buildAuditMeta(operation: Operation, sent: SentRequest) {
  // Without a schema, the body is ignored and has not been validated.
  const body = operation.body && sent.body;
  const { gates, ...fields } = Object.fromEntries(
    Object.entries({ ...body, ...sent.query, ...sent.params }).filter(
      ([name, value]) =>
        value !== undefined && !UNAUDITED_FIELDS.includes(name),
    ),
  );
  // An override lists the IDs of gates, and a policy lists their definitions.
  const listed: unknown[] = Array.isArray(gates) ? gates : [];
  const names = listed
    .map(gate => (isRecord(gate) ? gate.name : gate))
    .filter(name => typeof name === 'string');
  const definitions = listed.filter(isRecord).map(hideCheckConfig);
  return {
    requested: {
      ...fields,
      ...(names.length > 0 && { gates: names }),
    } as JsonObject,
    accepted: {
      ...(definitions.length > 0 && { gateDefinitions: definitions }),
    } as JsonObject,
  };
}

function hideCheckConfig(gate: Record<string, unknown>) {
  return isRecord(gate.check) && gate.check.with
    ? { ...gate, check: { ...gate.check, with: 'hidden' } }
    : gate;
}
