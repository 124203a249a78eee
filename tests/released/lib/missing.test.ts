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
/** One of two forms, which `kind` tells apart. */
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

describe('what others write, and now has', () => {
  it.each<Case>([
    [
      'no other fields',
      object({ a: object({}) }),
      object({ a: { ...object({}), additionalProperties: false } }),
      ['a may have no other fields'],
    ],
    ['a new field', object({ a: text }), object({ a: text, b: text }), []],
    [
      'a field that need not be there',
      object({ a: text }, ['a']),
      object({ a: text }),
      [],
    ],
    ['another value', oneOf('x'), oneOf('x', 'y'), []],
    ['any text', oneOf('x'), text, []],
    [
      'a wider limit',
      { type: 'string', maxLength: 9 },
      { type: 'string', maxLength: 10 },
      [],
    ],
    ['numbers with a point', { type: 'integer' }, { type: 'number' }, []],
    ['another form', text, { anyOf: [object({ a: text }), text] }, []],
    ['a field less', object({ a: text }), object({}), ['a is gone']],
    [
      'a new field that must be there',
      object({ a: text }),
      object({ a: text, b: text }, ['b']),
      ['b is required'],
    ],
    [
      'a field that must be there now',
      object({ a: text }),
      object({ a: text }, ['a']),
      ['a is required'],
    ],
    [
      'a value less',
      object({ a: oneOf('x', 'y') }),
      object({ a: oneOf('x') }),
      ['a may no longer be "y"'],
    ],
    ['some texts alone', text, oneOf('x', 'y'), [' may only be x, y']],
    [
      'less text',
      object({ a: text }),
      object({ a: { ...text, maxLength: 9 } }),
      ['a has a maxLength of 9'],
    ],
    [
      'more items',
      { type: 'array', items: text },
      { type: 'array', items: text, minItems: 1 },
      [' has a minItems of 1'],
    ],
    [
      'another pattern',
      object({ a: text }),
      object({ a: { ...text, pattern: '^a' } }),
      ['a must look like ^a'],
    ],
    [
      'blanks around it',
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
      'a form less',
      { anyOf: [text, object({ a: text })] },
      text,
      [' was object and is string'],
    ],
  ])('%s', (_what, then, now, found) => {
    expect(missingSchemas({ it: then }, { it: now }, 'taken')).toEqual(
      found.map(what => `The it no longer takes the same: ${what}`),
    );
  });
});

describe('what others read, and now has', () => {
  it.each<Case>([
    ['a field less of one form', forms({ a: text }), forms({}), ['a is gone']],
    [
      'a new field',
      object({ a: text }),
      object({ a: text, b: text }, ['b']),
      [],
    ],
    [
      'a field that is always there',
      object({ a: text }),
      object({ a: text }, ['a']),
      [],
    ],
    ['another value', oneOf('x'), oneOf('x', 'y'), []],
    ['less text', text, { ...text, maxLength: 9 }, []],
    ['a field less', object({ a: text }), object({}), ['a is gone']],
    [
      'a field less of items',
      { type: 'array', items: object({ a: text }) },
      { type: 'array', items: object({}) },
      ['[].a is gone'],
    ],
    [
      'a field that may be missing',
      object({ a: text }, ['a']),
      object({ a: text }),
      ['a may be left out'],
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
      found.map(what => `The it no longer gives the same: ${what}`),
    );
  });
});

describe('a call', () => {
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
        // It holds itself.
        Pipeline: object({
          ...fields,
          parent: { $ref: '#/components/schemas/Pipeline' },
        }),
      },
    },
  });
  const limit = { name: 'limit', in: 'query', required: true, schema: text };

  it.each([
    ['stays', api({ title: text }), []],
    ['goes', { ...api({}), paths: {} }, ['There is no GET /pipelines']],
    [
      'answers less',
      api({}),
      ['GET /pipelines no longer answers the same: items[].title is gone'],
    ],
    [
      'wants a parameter',
      api({ title: text }, { parameters: [limit] }),
      ['GET /pipelines no longer takes the same: query limit is required'],
    ],
    [
      'wants a body',
      api(
        { title: text },
        {
          requestBody: { required: true, content: {} },
        },
      ),
      ['GET /pipelines wants a body'],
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
      'has a type parameter where a type was',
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
      'exports a type where a value was',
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
      'has a type with a field less',
      'export interface A { a: string }',
      'export interface A {}',
      ['common no longer exports the same: A.a is gone'],
    ],
    [
      'has a type that is made of a schema, and says the same',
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
      'has a type that is made of a schema, and says less',
      'export type A = { a: string; b: { c: string } };',
      `export const a: { b: z.ZodObject<{ c: z.ZodNumber }, z.core.$strip> };
       export type A = Fields<typeof a>;`,
      [
        'common no longer exports the same: A.a is gone',
        'common no longer exports the same: A.b.c was string and is number',
      ],
    ],
    [
      'has a function that takes a new field',
      'export function f(o: { a: string }): void;',
      'export function f(o: { a: string; b?: string }, more?: string): void;',
      [],
    ],
    [
      'has a function that wants a new field',
      'export function f(o: A): void; export interface A { a: string }',
      'export function f(o: A): void; export interface A { a: string; b: string }',
      ['common no longer exports the same: f(1).b is required'],
    ],
    [
      'has a function that wants another argument',
      'export function f(): void;',
      'export function f(more: string): void;',
      ['common no longer exports the same: f() wants more arguments'],
    ],
    [
      'has a method that promises less',
      'export class A { f(): Promise<{ a: string }>; }',
      'export class A { f(): Promise<{ a?: string }>; }',
      ['common no longer exports the same: A.f().a may be left out'],
    ],
    [
      'has another text on its pages',
      `export const promotionsTranslationRef: Ref<'p', { a: 'Runs' }>;`,
      `export const promotionsTranslationRef: Ref<'p', { a: 'Promotions' }>;`,
      [],
    ],
    [
      'has a text less on its pages',
      `export const promotionsTranslationRef: Ref<'p', { a: 'Runs' }>;`,
      `export const promotionsTranslationRef: Ref<'p', {}>;`,
      ['common no longer exports the same: promotionsTranslationRef.a is gone'],
    ],
  ])('%s', (_what, then, now, found) => {
    expect(missingExports(exporting(then), exporting(now))).toEqual(found);
  });
});
