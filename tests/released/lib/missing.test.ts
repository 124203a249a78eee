import { readExports } from './declarations';
import { missingCalls, missingExports, missingSchemas } from './missing';
import { Schema } from './schema';
import { OpenApi } from './surface';

const text: Schema = { type: 'string' };
const object = (properties: Record<string, Schema>, required?: string[]) => ({
  type: 'object',
  properties,
  required,
});
/** A union of two objects, discriminated by `kind`. */
const forms = (first: Record<string, Schema>): Schema => ({
  oneOf: [
    object({ kind: { const: 'x' }, ...first }),
    object({ kind: { const: 'y' }, a: text }),
  ],
});
const oneOf = (...values: string[]): Schema => ({
  type: 'string',
  enum: values,
});

type Case = [what: string, then: Schema, now: Schema, found: string[]];

describe('an input schema that now has', () => {
  it.each<Case>([
    [
      'no unknown fields',
      object({ a: object({}) }),
      object({ a: { ...object({}), additionalProperties: false } }),
      ['a no longer allows unknown fields'],
    ],
    ['a new field', object({ a: text }), object({ a: text, b: text }), []],
    [
      'a field that became optional',
      object({ a: text }, ['a']),
      object({ a: text }),
      [],
    ],
    ['another value', oneOf('x'), oneOf('x', 'y'), []],
    ['any string', oneOf('x'), text, []],
    [
      'a wider limit',
      { type: 'string', maxLength: 9 },
      { type: 'string', maxLength: 10 },
      [],
    ],
    ['decimal numbers', { type: 'integer' }, { type: 'number' }, []],
    ['another union member', text, { anyOf: [object({ a: text }), text] }, []],
    ['a removed field', object({ a: text }), object({}), ['a was removed']],
    [
      'a new required field',
      object({ a: text }),
      object({ a: text, b: text }, ['b']),
      ['b is required'],
    ],
    [
      'a field that became required',
      object({ a: text }),
      object({ a: text }, ['a']),
      ['a is required'],
    ],
    [
      'a removed value',
      object({ a: oneOf('x', 'y') }),
      object({ a: oneOf('x') }),
      ['a may no longer be "y"'],
    ],
    ['only some strings', text, oneOf('x', 'y'), [' may only be x, y']],
    [
      'a new maximum length',
      object({ a: text }),
      object({ a: { ...text, maxLength: 9 } }),
      ['a has a maxLength of 9'],
    ],
    [
      'a new minimum of items',
      { type: 'array', items: text },
      { type: 'array', items: text, minItems: 1 },
      [' has a minItems of 1'],
    ],
    [
      'another pattern',
      object({ a: text }),
      object({ a: { ...text, pattern: '^a' } }),
      ['a must match ^a'],
    ],
    [
      'upper case in its pattern',
      object({ a: { ...text, pattern: '^ab' } }),
      object({ a: { ...text, pattern: '^[aA][bB]' } }),
      [],
    ],
    [
      'upper case in a negation',
      object({ a: { ...text, pattern: '^(?!a)' } }),
      object({ a: { ...text, pattern: '^(?![aA])' } }),
      ['a must match ^(?![aA])'],
    ],
    [
      'surrounding whitespace in its pattern',
      object({ a: { ...text, pattern: '^a$' } }),
      object({ a: { ...text, pattern: '^\\s*(?:a)\\s*$' } }),
      [],
    ],
    [
      'another type',
      object({ a: { type: 'array', items: text } }),
      object({ a: text }),
      ['a was array and is string'],
    ],
    [
      'no null',
      object({ a: { anyOf: [text, { type: 'null' }] } }),
      object({ a: text }),
      ['a was null and is string'],
    ],
    [
      'a removed union member',
      { anyOf: [text, object({ a: text })] },
      text,
      [' was object and is string'],
    ],
  ])('%s', (_what, then, now, found) => {
    expect(missingSchemas({ it: then }, { it: now }, 'taken')).toEqual(
      found.map(what => `The it has incompatible input: ${what}`),
    );
  });
});

describe('an output schema that now has', () => {
  it.each<Case>([
    [
      'a removed field in one union member',
      forms({ a: text }),
      forms({}),
      ['a was removed'],
    ],
    [
      'a new field',
      object({ a: text }),
      object({ a: text, b: text }, ['b']),
      [],
    ],
    [
      'a field that became required',
      object({ a: text }),
      object({ a: text }, ['a']),
      [],
    ],
    ['another value', oneOf('x'), oneOf('x', 'y'), []],
    ['a new maximum length', text, { ...text, maxLength: 9 }, []],
    ['a removed field', object({ a: text }), object({}), ['a was removed']],
    [
      'a removed field in its items',
      { type: 'array', items: object({ a: text }) },
      { type: 'array', items: object({}) },
      ['[].a was removed'],
    ],
    [
      'a field that became optional',
      object({ a: text }, ['a']),
      object({ a: text }),
      ['a is now optional'],
    ],
    [
      'null',
      object({ a: text }),
      object({ a: { anyOf: [text, { type: 'null' }] } }),
      ['a may be null'],
    ],
    [
      'another type',
      object({ a: text }),
      object({ a: { type: 'number' } }),
      ['a was string and is number'],
    ],
  ])('%s', (_what, then, now, found) => {
    expect(missingSchemas({ it: then }, { it: now }, 'given')).toEqual(
      found.map(what => `The it has incompatible output: ${what}`),
    );
  });
});

describe('a route', () => {
  const api = (
    fields: Record<string, Schema>,
    more: Partial<OpenApi['paths'][string][string]> = {},
  ): OpenApi => ({
    paths: {
      '/pipelines': {
        get: {
          parameters: [],
          responses: {
            200: {
              content: {
                json: { schema: { $ref: '#/components/schemas/Page' } },
              },
            },
          },
          ...more,
        },
      },
    },
    components: {
      schemas: {
        Page: object({
          items: {
            type: 'array',
            items: { $ref: '#/components/schemas/Pipeline' },
          },
        }),
        // A recursive type.
        Pipeline: object({
          ...fields,
          parent: { $ref: '#/components/schemas/Pipeline' },
        }),
      },
    },
  });
  const limit = { name: 'limit', in: 'query', required: true, schema: text };

  it.each([
    ['is unchanged', api({ title: text }), []],
    ['is removed', { ...api({}), paths: {} }, ['GET /pipelines was removed']],
    [
      'returns fewer fields',
      api({}),
      ['GET /pipelines has incompatible output: items[].title was removed'],
    ],
    [
      'requires a parameter',
      api({ title: text }, { parameters: [limit] }),
      ['GET /pipelines has incompatible input: query limit is required'],
    ],
    [
      'requires a body',
      api(
        { title: text },
        {
          requestBody: { required: true, content: {} },
        },
      ),
      ['GET /pipelines requires a body'],
    ],
  ])('%s', (_what, now, found) => {
    expect(missingCalls(api({ title: text }), now)).toEqual(found);
  });
});

describe('a package', () => {
  const exporting = (code: string) => ({
    common: readExports(`\`\`\`ts\n${code}\n\`\`\``, 'common', {}),
  });

  it.each([
    [
      'exports more',
      'export const a: string;',
      'export const a: string; export const b: string;',
      [],
    ],
    [
      'replaces a type with a type parameter',
      'export type A = { a: string }; export function f(a: A): A;',
      'export type A = { a: string }; export function f<S extends A>(a: S): S;',
      [],
    ],
    [
      'exports less',
      'export type A = string;',
      '',
      ['common does not export A'],
    ],
    [
      'replaces a value with a type',
      'export class A {}',
      'export interface A {}',
      ['common does not export A'],
    ],
    [
      'has a type with a new field',
      'export interface A { a: string }',
      'export interface A { a: string; b: string }',
      [],
    ],
    [
      'has a type with a removed field',
      'export interface A { a: string }',
      'export interface A {}',
      ['common has an incompatible export: A.a was removed'],
    ],
    [
      'infers an equivalent type from a schema',
      `export type A = { a: string; b?: number; c: Record<string, B>; d: 'x' | 'y' };
       export interface B { e: string[] | null }`,
      `export const a: {
         a: z.ZodString;
         b: z.ZodOptional<z.ZodNumber>;
         c: z.ZodRecord<z.ZodString, Schema<B>>;
         d: z.ZodEnum<{ x: 'x'; y: 'y' }>;
       };
       export type A = Fields<typeof a>;
       export const b: { e: z.ZodNullable<z.ZodArray<z.ZodString>> };
       export type B = Fields<typeof b>;`,
      [],
    ],
    [
      'infers an incompatible type from a schema',
      'export type A = { a: string; b: { c: string } };',
      `export const a: { b: z.ZodObject<{ c: z.ZodNumber }, z.core.$strip> };
       export type A = Fields<typeof a>;`,
      [
        'common has an incompatible export: A.a was removed',
        'common has an incompatible export: A.b.c was string and is number',
      ],
    ],
    [
      'has a function that takes a new field',
      'export function f(o: { a: string }): void;',
      'export function f(o: { a: string; b?: string }, more?: string): void;',
      [],
    ],
    [
      'has a function that requires a new field',
      'export function f(o: A): void; export interface A { a: string }',
      'export function f(o: A): void; export interface A { a: string; b: string }',
      ['common has an incompatible export: f(1).b is required'],
    ],
    [
      'has a function that requires another argument',
      'export function f(): void;',
      'export function f(more: string): void;',
      ['common has an incompatible export: f() requires more arguments'],
    ],
    [
      'has a method with a weaker return type',
      'export class A { f(): Promise<{ a: string }>; }',
      'export class A { f(): Promise<{ a?: string }>; }',
      ['common has an incompatible export: A.f().a is now optional'],
    ],
    [
      'rewords a translation',
      `export const promotionsTranslationRef: Ref<'p', { a: 'Runs' }>;`,
      `export const promotionsTranslationRef: Ref<'p', { a: 'Promotions' }>;`,
      [],
    ],
    [
      'removes a translation key',
      `export const promotionsTranslationRef: Ref<'p', { a: 'Runs' }>;`,
      `export const promotionsTranslationRef: Ref<'p', {}>;`,
      [
        'common has an incompatible export: promotionsTranslationRef.a was removed',
      ],
    ],
  ])('%s', (_what, then, now, found) => {
    expect(missingExports(exporting(then), exporting(now))).toEqual(found);
  });
});
