import { EventRefusedError } from '../errors';
import { EventMapping, ConfiguredSender } from '../Sender';

/** An object that a controller reports on. */
export interface ReportedObject {
  kind: string;
  namespace: string;
  name: string;
}

/** The pipeline, stage and target that an event refers to. */
export interface EventLocation {
  entityRef?: string;
  pipeline?: string;
  stage: string;
  target: string;
  revisionFrom?: string;
}

const FIELDS = ['entityRef', 'pipeline', 'stage', 'target'] as const;

/** Prefix of these fields in the metadata. */
const KEY_PREFIX = 'promotions.';

/**
 * Resolves the pipeline, stage and target of an object from the sender's first
 * matching mapping, falling back to the object's metadata for each field.
 *
 * @throws EventRefusedError if neither provides a required field
 */
export function resolveLocation(
  sender: ConfiguredSender,
  object: ReportedObject,
  metadata: Readonly<Record<string, string>>,
): EventLocation {
  const mapped = findMapping(sender.mappings, object);
  const found: Partial<EventLocation> = { revisionFrom: mapped?.revisionFrom };
  for (const field of FIELDS) {
    const key = `${KEY_PREFIX}${field}`;
    found[field] =
      mapped?.[field] ??
      (Object.hasOwn(metadata, key) ? metadata[key] : undefined);
  }
  const { entityRef, pipeline, stage, target } = found;
  const missing = [
    ...(entityRef === undefined && pipeline === undefined ? ['entityRef'] : []),
    ...(stage === undefined ? ['stage'] : []),
    ...(target === undefined ? ['target'] : []),
  ];
  if (stage === undefined || target === undefined || missing.length > 0) {
    throw new EventRefusedError(
      `${object.kind} ${object.namespace}/${
        object.name
      } is not mapped to a stage: neither a mapping of sender ${
        sender.name
      } nor the metadata sets ${missing
        .map(field => `${KEY_PREFIX}${field}`)
        .join(', ')}.`,
      422,
    );
  }
  return { ...found, stage, target };
}

function findMapping(
  mappings: EventMapping[],
  object: ReportedObject,
): EventMapping | undefined {
  for (const { kind, namespace, name, ...mapping } of mappings) {
    const parts = [
      captureWildcards(kind ?? '*', object.kind, kind),
      captureWildcards(namespace ?? '*', object.namespace, namespace),
      captureWildcards(name ?? '*', object.name, name),
    ];
    if (!parts.includes(undefined)) {
      return substituteCaptures(
        mapping,
        parts.flatMap(part => part ?? []),
      );
    }
  }
  return undefined;
}

/**
 * Returns the shortest match of each `*`, or undefined if the pattern does not
 * match. An omitted pattern captures nothing.
 */
function captureWildcards(
  pattern: string,
  text: string,
  actual: string | undefined,
): string[] | undefined {
  const [head, ...rest] = pattern.split('*');
  if (rest.length === 0) {
    return text === pattern ? [] : undefined;
  }
  const tail = rest.pop() ?? '';
  const end = text.length - tail.length;
  if (!text.startsWith(head) || !text.endsWith(tail) || end < head.length) {
    return undefined;
  }
  const captured: string[] = [];
  let from = head.length;
  for (const part of rest) {
    const found = text.indexOf(part, from);
    if (found < 0 || found + part.length > end) {
      return undefined;
    }
    captured.push(text.slice(from, found));
    from = found + part.length;
  }
  captured.push(text.slice(from, end));
  return actual === undefined ? [] : captured;
}

function substituteCaptures(
  mapping: EventMapping,
  captured: string[],
): EventMapping {
  const filled: EventMapping = { revisionFrom: mapping.revisionFrom };
  for (const field of FIELDS) {
    filled[field] = mapping[field]?.replace(
      /\$([1-9])/g,
      (text, number) => captured[Number(number) - 1] ?? text,
    );
  }
  return filled;
}
