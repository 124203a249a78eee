import ts from 'typescript';
import { Schema } from './schema';

/** Reads an explicitly written type. */
type ReadType = (node: ts.TypeNode) => Schema;

const SIMPLE: Record<string, Schema> = {
  ZodString: { type: 'string' },
  ZodURL: { type: 'string' },
  ZodISODateTime: { type: 'string' },
  ZodNumber: { type: 'number' },
  ZodCoercedNumber: { type: 'number' },
  ZodBoolean: { type: 'boolean' },
};

/** Converts a Zod schema's type to the schema of its inferred type. */
export function inferred(node: ts.TypeNode, ofType: ReadType): Schema {
  const read = (inner: ts.TypeNode) => inferred(inner, ofType);
  if (ts.isTypeLiteralNode(node)) {
    return ofFields([...node.members].filter(ts.isPropertySignature), read);
  }
  if (!ts.isTypeReferenceNode(node)) {
    return { opaque: true };
  }
  const name = nameOf(node);
  const [first, second] = node.typeArguments ?? [];
  switch (name) {
    case 'Schema':
      return ofType(first);
    case 'ZodObject':
    case 'ZodOptional':
      return read(first);
    case 'ZodNullable':
      return { anyOf: [read(first), { const: null }] };
    case 'ZodArray':
      return { type: 'array', items: read(first) };
    case 'ZodRecord':
      return { type: 'object', additionalProperties: read(second) };
    case 'ZodLiteral':
      return ofType(first);
    case 'ZodEnum':
      return { enum: Object.keys(read(first).properties ?? {}) };
    case 'ZodUnion':
    case 'ZodDiscriminatedUnion':
      return {
        anyOf: ts.isTupleTypeNode(first) ? first.elements.map(read) : [],
      };
    default:
      return SIMPLE[name] ?? { opaque: true };
  }
}

function ofFields(fields: ts.PropertySignature[], read: ReadType): Schema {
  const named = fields.map(({ name, type }): [string, ts.TypeNode] => [
    (name as ts.Identifier | ts.StringLiteral).text,
    type!,
  ]);
  return {
    type: 'object',
    properties: Object.fromEntries(
      named.map(([name, type]) => [name, read(type)]),
    ),
    required: named
      .filter(([, type]) => nameOf(type) !== 'ZodOptional')
      .map(([name]) => name),
  };
}

/** The unqualified name: `ZodString` for `z.ZodString`. */
function nameOf(node: ts.TypeNode): string {
  if (!ts.isTypeReferenceNode(node)) {
    return '';
  }
  const { typeName } = node;
  return ts.isIdentifier(typeName) ? typeName.text : typeName.right.text;
}
