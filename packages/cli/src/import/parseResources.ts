import {
  Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
} from 'yaml';
import { Findings } from './Findings';
import { Resource } from './Format';
import { Parsed, SourceNode } from './SourceNode';

/** Bounds the expansion of aliases, which can be exponential or circular. */
const MAX_ALIASED_VALUES = 200_000;
const MAX_DEPTH = 200;

type Type = { apiVersion: string; kind: string };

class TooLargeError extends Error {}

/**
 * Parses the Kubernetes resources in a YAML or JSON file.
 *
 * @param errors - receives the documents that cannot be parsed
 * @param type - the type of documents that declare none
 */
export function parseResources(
  text: string,
  file: string,
  findings: Findings,
  errors = findings,
  type?: Type,
): Resource[] {
  const lineCounter = new LineCounter();
  const documents = parseAllDocuments(text, {
    lineCounter,
    prettyErrors: false,
    // As in `kubectl`, the last of duplicate keys wins.
    uniqueKeys: false,
  });
  const lineAt = (offset: number) => lineCounter.linePos(offset).line;
  return [...documents].flatMap(document => {
    const [error] = document.errors;
    if (error) {
      // The parser's message can quote the file, which can be a Secret.
      const problem = error.code.toLowerCase().replaceAll('_', ' ');
      errors.untranslated(
        { file, line: lineAt(error.pos[0]) },
        `Invalid YAML (${problem}). Fix it and import again.`,
      );
      return [];
    }
    try {
      return toResources(toParsed(document, lineAt), file, findings, type);
    } catch (cause) {
      if (!(cause instanceof TooLargeError)) {
        throw cause;
      }
      errors.untranslated(
        { file, line: lineAt(document.range[0]) },
        `The document is nested more than ${MAX_DEPTH} levels deep, or its aliases expand to more than ${MAX_ALIASED_VALUES} values.`,
      );
      return [];
    }
  });
}

function toParsed(
  document: Document,
  lineAt: (offset: number) => number,
): Parsed {
  let aliasedValues = 0;
  const lineOf = (node: unknown) =>
    lineAt((isNode(node) && node.range?.[0]) || 0);

  function convert(node: unknown, depth: number, aliased: boolean): Parsed {
    if (
      depth > MAX_DEPTH ||
      (aliased && ++aliasedValues > MAX_ALIASED_VALUES)
    ) {
      throw new TooLargeError();
    }
    const line = lineOf(node);
    if (isAlias(node)) {
      return { ...convert(node.resolve(document), depth + 1, true), line };
    }
    if (isSeq(node)) {
      const value = node.items.map(item => convert(item, depth + 1, aliased));
      return { line, value };
    }
    if (isMap(node)) {
      const value = new Map<string, Parsed>();
      for (const pair of node.items) {
        const key = isScalar(pair.key) ? `${pair.key.value}` : `${pair.key}`;
        const item = convert(pair.value, depth + 1, aliased);
        if (key === '<<') {
          mergeInto(value, item);
        } else {
          value.set(key, { ...item, line: lineOf(pair.key) });
        }
      }
      return { line, value };
    }
    if (!isScalar(node) || node.value === null) {
      return { line };
    }
    const { value, source } = node;
    const place = { line, comment: node.comment ?? undefined };
    if (typeof value === 'number') {
      return { ...place, value, text: source };
    }
    return { ...place, value: typeof value === 'boolean' ? value : `${value}` };
  }
  return convert(document.contents, 0, false);
}

function mergeInto(target: Map<string, Parsed>, { value }: Parsed): void {
  if (Array.isArray(value)) {
    value.forEach(item => mergeInto(target, item));
  } else if (value instanceof Map) {
    value.forEach((item, key) => target.set(key, target.get(key) ?? item));
  }
}

function fieldsOf(parsed?: Parsed): Map<string, Parsed> {
  return parsed?.value instanceof Map ? parsed.value : new Map();
}

function textOf(parsed?: Parsed): string | undefined {
  return parsed?.value === undefined || typeof parsed.value === 'object'
    ? undefined
    : (parsed.text ?? `${parsed.value}`);
}

function textsOf(parsed?: Parsed): Record<string, string> {
  return Object.fromEntries(
    [...fieldsOf(parsed)].map(([key, item]) => [key, textOf(item) ?? '']),
  );
}

function toResources(
  parsed: Parsed,
  file: string,
  findings: Findings,
  type?: Type,
): Resource[] {
  const fields = fieldsOf(parsed);
  const apiVersion = textOf(fields.get('apiVersion')) ?? type?.apiVersion;
  const kind = textOf(fields.get('kind')) ?? type?.kind;
  const items = kind?.endsWith('List') ? fields.get('items') : parsed;
  if (Array.isArray(items?.value)) {
    return items.value.flatMap(item => toResources(item, file, findings));
  }
  if (!apiVersion || !kind) {
    return [];
  }
  const metadata = fieldsOf(fields.get('metadata'));
  if (kind === 'Secret') {
    // `kubectl apply` stores a copy of the values in an annotation.
    metadata.delete('annotations');
    for (const key of ['data', 'stringData']) {
      fieldsOf(fields.get(key)).forEach(item => {
        Object.assign(item, { value: '', text: undefined });
      });
    }
  }
  const name = textOf(metadata.get('name')) ?? '';
  const node = new SourceNode(parsed, file, findings, `${kind} ${name}`.trim());
  for (const key of ['apiVersion', 'kind', 'metadata', 'status']) {
    node.get(key).ignore();
  }
  return [
    {
      group: apiVersion.includes('/') ? apiVersion.split('/')[0] : '',
      kind,
      name,
      namespace: textOf(metadata.get('namespace')),
      labels: textsOf(metadata.get('labels')),
      annotations: textsOf(metadata.get('annotations')),
      node,
    },
  ];
}
