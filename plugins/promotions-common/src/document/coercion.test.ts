import Ajv2020 from 'ajv/dist/2020';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { pipelineJsonSchema } from './jsonSchema';
import { parsePipelineDocument } from './parse';
import { DocumentRegistry } from './registry';

const registry: DocumentRegistry = {
  steps: new Map([
    [
      'update',
      {
        schema: {
          config: z.strictObject({
            path: z.string().optional(),
            set: z.record(z.string(), z.json()).optional(),
            expect: z.union([z.int(), z.array(z.int())]).optional(),
            ratio: z.number().optional(),
            force: z.boolean().optional(),
            files: z.array(z.string()).optional(),
          }),
        },
      },
    ],
  ]),
  conditionSources: new Map([
    ['http', { schema: z.strictObject({ url: z.string() }) }],
  ]),
  freightSources: new Map([
    ['git', { schema: z.strictObject({ paths: z.array(z.string()) }) }],
  ]),
};

const validate = new Ajv2020({
  strict: false,
}).compile(pipelineJsonSchema());

/** Builds a document whose stage has these lines, starting on line 7. */
const documentWith = (lines: string) =>
  [
    'apiVersion: promotions/v1alpha1',
    'kind: Pipeline',
    'metadata: { name: shop }',
    'spec:',
    '  stages:',
    '    - name: dev',
    ...lines.split('\n').map(line => `      ${line}`),
  ].join('\n');

const withSet = (value: string) =>
  documentWith(
    `promotion: { steps: [{ uses: update, with: { set: { image.tag: ${value} } } }] }`,
  );

function stageOf(text: string) {
  const { pipelines, errors } = parsePipelineDocument(text, registry);
  expect(errors).toBeUndefined();
  return pipelines![0].stages[0];
}

function errorsOf(text: string) {
  const { errors = [] } = parsePipelineDocument(text, registry);
  return errors.map(
    ({ line, column, message }) => `${line}:${column} ${message}`,
  );
}

describe('coerces unambiguous values:', () => {
  it.each<[string, string, object]>([
    ['a number as text', 'description: 1.10', { description: '1.10' }],
    [
      'label values, keeping their spelling',
      'labels: { a: 0644, b: 1e3, c: True, d: on, e: 12e45678, f: 1234567, g: 2026-12-24 }',
      {
        labels: {
          a: '0644',
          b: '1e3',
          c: 'True',
          d: 'on',
          e: '12e45678',
          f: '1234567',
          g: '2026-12-24',
        },
      },
    ],
    [
      'a number as a name',
      'targets: [{ name: 2048 }]',
      { targets: [{ name: '2048', labels: {} }] },
    ],
    [
      'whitespace around a name',
      "targets: [{ name: ' eu ' }]",
      { targets: [{ name: 'eu', labels: {} }] },
    ],
    [
      'one item for a list',
      'targets: { name: eu }\nhealthy: Healthy',
      { targets: [{ name: 'eu', labels: {} }], healthy: ['Healthy'] },
    ],
    [
      'a number in quotes',
      "targets: [{ name: eu }]\nrequiredTargets: '1'",
      { requiredTargets: 1 },
    ],
    ['yes', 'promotion: { manual: yes }', { promotion: { manual: true } }],
    ['off', 'promotion: { manual: off }', { promotion: { manual: false } }],
    [
      'durations with spaces',
      'gates: [{ wait: 1h 30m }, { name: other, wait: 90min }]',
      { gates: [{ duration: 5_400_000 }, { duration: 5_400_000 }] },
    ],
    [
      'a zero duration',
      'freight: [{ origin: default, sources: { direct: true } }]\ngates: [{ condition: { stage: dev, type: Healthy, equals: True, for: 0 } }]',
      { gates: [{ equals: 'True', for: 0 }] },
    ],
    [
      'values in the configuration of a step',
      "promotion: { steps: { uses: update, with: { path: 404, expect: '200', ratio: 0.50, force: yes, files: a.yaml } } }",
      {
        promotion: {
          steps: [
            {
              with: {
                path: '404',
                expect: 200,
                ratio: 0.5,
                force: true,
                files: ['a.yaml'],
              },
            },
          ],
        },
      },
    ],
  ])('%s', (_, lines, stage) => {
    const text = documentWith(lines);
    expect(stageOf(text)).toMatchObject(stage);
    expect(validate(parse(text))).toBe(true);
  });

  it.each(['\r', '\r\n', '\r\r\n'])('lines that end with %j', end => {
    const text = documentWith('labels: { a: b }\ndescription: x');
    expect(stageOf(text.replaceAll('\n', end))).toMatchObject({
      labels: { a: 'b' },
      description: 'x',
    });
  });

  it('keeps the spelling of merged and explicit values', () => {
    expect(
      stageOf(
        documentWith(
          'labels:\n  <<: { a: 1.10, b: 1.10 }\n  b: 1.20\ndescription: x',
        ),
      ).labels,
    ).toEqual({ a: '1.10', b: '1.20' });
  });

  it('does not wrap an expression in a list', () => {
    const { promotion } = stageOf(
      documentWith(
        "promotion: { vars: { all: [a] }, steps: [{ uses: update, with: { files: '${{ vars.all }}' } }] }",
      ),
    );
    expect(promotion.steps[0].with).toEqual({ files: '${{ vars.all }}' });
  });
});

describe('rejects ambiguous YAML and suggests a fix:', () => {
  it.each([
    ['1.10', '1.1'],
    ['1.0', '1'],
    ['1e3', '1000'],
    ['0644', '644'],
    ['010', '10'],
    ['0x1F', '31'],
    ['0o17', '15'],
    ['12345678901234567890', '12345678901234567000'],
  ])('%s as the value of a key', (value, number) => {
    expect(errorsOf(withSet(value))).toEqual([
      `7:70 \`${value}\` without quotes is the number ${number}. Quote it as \`'${value}'\` if it is text, or write \`${number}\` if it is a number.`,
    ]);
    expect(stageOf(withSet(`'${value}'`)).promotion.steps[0].with).toEqual({
      set: { 'image.tag': value },
    });
  });

  it.each([
    ['1.5', 1.5],
    ['.5', 0.5],
    ['1234567', 1234567],
    ['1_000', '1_000'],
    ['yes', 'yes'],
    ['2026-12-24', '2026-12-24'],
    ['true', true],
    ['~', null],
  ])('but accepts %s', (value, meant) => {
    expect(stageOf(withSet(value)).promotion.steps[0].with).toEqual({
      set: { 'image.tag': meant },
    });
  });

  it.each<[string, string, string[]]>([
    [
      'a commit hash that parses as an infinite number',
      'promotion: { vars: { commit: 12e45678 }, steps: [] }',
      [
        "7:36 `12e45678` is not a valid number here. Quote it as `'12e45678'` if it is text.",
      ],
    ],
    [
      '`true` for a condition status',
      'gates: [{ condition: { stage: dev, type: Healthy, equals: true } }]',
      ['7:65 Expected text, but got `true`. Put it in quotes.'],
    ],
    [
      'text with a comma inside braces',
      'labels: { text: Deployed, all good, at last, b: c }',
      [
        "7:23 Inside `{ }`, a comma ends the text. Put it in quotes: `'Deployed, all good, at last'`.",
      ],
    ],
    [
      'typographic quotes',
      'description: ‘True’',
      [
        "7:20 YAML treats typographic quotes as part of the text. Use straight quotes: `'True'`. To keep them, use `'‘True’'`.",
      ],
    ],
    [
      'an expression without quotes',
      'promotion: { steps: [{ uses: update, with: { path: ${{ freight.version }} } }] }',
      [
        "7:58 Inside `{ }` and `[ ]`, text with `${{ }}` must be in quotes. Use `'${{ freight.version }}'`.",
      ],
    ],
    [
      'a range without quotes',
      'description: >=2.1',
      ["7:20 Text that starts with `>` must be in quotes. Use `'>=2.1'`."],
    ],
    [
      'a range that parses as a block scalar',
      'description: >2',
      ["7:20 Text that starts with `>` must be in quotes. Use `'>2'`."],
    ],
    [
      'a list item without a space after its colon',
      'targets:\n  - name:eu',
      ['8:11 A space is missing after the colon. Use `name: eu`.'],
    ],
    [
      'an invisible character in a name',
      'targets: [{ name: e\u200bu }]',
      [
        '7:25 `e<U+200B>u` is not a valid name. Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.',
      ],
    ],
    [
      'a schedule without quotes',
      'gates: [{ window: { allow: [{ schedule: * 9 * * 1-5, duration: 1h }] } }]',
      [
        "7:47 Text that starts with `*` must be in quotes. Use `'* 9 * * 1-5'`.",
      ],
    ],
    [
      'an expression that starts with a string',
      "gates:\n  - expression: 'risk' in freight.metadata",
      [
        '8:23 The text continues after the closing quote. Use `"\'risk\' in freight.metadata"`.',
      ],
    ],
    [
      'a negation without quotes',
      'gates:\n  - expression: !has(freight.metadata.risk)',
      [
        "8:23 Text that starts with `!` must be in quotes. Use `'!has(freight.metadata.risk)'`.",
      ],
    ],
    [
      'a text with a colon',
      'description: dev: the first',
      [
        "7:20 Text that contains a colon followed by a space must be in quotes. Use `'dev: the first'`.",
      ],
    ],
    [
      'an apostrophe in single quotes',
      "description: 'it's good'",
      ['7:20 The text continues after the closing quote. Use `"it\'s good"`.'],
    ],
    [
      'a template from another tool',
      'description: {{ name }}',
      [
        "7:20 Text that starts with `{{` must be in quotes. Use `'{{ name }}'`.",
      ],
    ],
    [
      'a key without a space after its colon',
      'description:x',
      ['7:18 A space is missing after the colon. Use `description: x`.'],
    ],
    [
      'a tab',
      '\tdescription: x',
      ['7:7 YAML is indented with spaces, not tabs. Replace the tab.'],
    ],
    [
      'a line that is indented too far',
      'description: x\n  labels: {}',
      [
        '7:20 The following lines are indented as part of this value. Align them with the neighboring keys.',
      ],
    ],
    ...[
      ['after a colon', 'description:\u00a0 x', '7:19'],
      ['before a key', '\u00a0description: x', '7:7'],
      ['after a dash', 'targets:\n  -\u00a0name: eu', '8:9'],
    ].map(([where, lines, place]): [string, string, string[]] => [
      `a no-break space ${where}`,
      lines,
      [
        `${place} Found a no-break space (U+00A0), which YAML does not treat as a space. Replace it with a regular space, or remove it.`,
      ],
    ]),
  ])('%s', (_, lines, expected) => {
    expect(errorsOf(documentWith(lines))).toEqual(expected);
  });

  it('many ambiguous numbers, up to the error limit', () => {
    const vars = Array.from({ length: 200 }, (_, i) => `v${i}: ${i}.0`);
    const errors = errorsOf(
      documentWith(`promotion: { vars: { ${vars.join(', ')} }, steps: [] }`),
    );
    expect(errors).toHaveLength(101);
  });

  it('a document inside a Markdown code fence', () => {
    const text = documentWith('description: x');
    expect(errorsOf(`\`\`\`yaml\n${text}\n\`\`\``)).toEqual(
      [1, 9].map(
        line => `${line}:1 This line is a Markdown code fence. Remove it.`,
      ),
    );
  });

  it('but accepts typographic quotes and no-break spaces within text', () => {
    const description = '“Dev” is the first: 100\u00a0%';
    expect(
      stageOf(documentWith(`description: "${description}"`)),
    ).toMatchObject({ description });
    expect(
      stageOf(documentWith('description: “Dev” is 100\u00a0% new')),
    ).toMatchObject({ description: '“Dev” is 100\u00a0% new' });
  });
});

describe('the JSON Schema accepts the same forms as the parser', () => {
  const base = parse(
    documentWith(
      [
        'targets: [{ name: eu, labels: { region: west } }, { name: us }]',
        'requiredTargets: 1',
        'freight: [{ origin: default, sources: { direct: true } }]',
        'healthy: [Healthy]',
        'gates: [{ name: soak, wait: 1h }, { approval: { count: 1, from: [owner] } }]',
        'promotion: { manual: true, steps: [{ uses: update, if: always() }] }',
      ].join('\n'),
    ),
  );

  it.each(pathsIn(base).map(path => [path.join('.'), path]))(
    '%s',
    (_, path) => {
      const parent = path.slice(0, -1).reduce((value, key) => value[key], base);
      const last = path.at(-1)!;
      const written = parent[last];
      const forms = [
        ` ${written} `,
        `${written}`,
        [written],
        written[0] ?? {},
        [],
        {},
        null,
        0,
        2.5,
        false,
        'yes',
      ];
      const results = forms.flatMap(form => {
        parent[last] = form;
        const { errors = [] } = parsePipelineDocument(
          stringify(base),
          registry,
        );
        const hasTypeError = errors.some(({ message }) =>
          /^(Expected|Invalid value|Missing required key)/.test(message),
        );
        // Only the parser detects other errors.
        return errors.length === 0 || hasTypeError
          ? { form, parser: !hasTypeError, schema: validate(base) }
          : [];
      });
      parent[last] = written;
      expect(results).not.toHaveLength(0);
      expect(results).toEqual(
        results.map(result => ({ ...result, schema: result.parser })),
      );
    },
  );
});

type ValuePath = Array<string | number>;

/** Returns the paths of all nested values. */
function pathsIn(value: any, path: ValuePath = []): ValuePath[] {
  return typeof value === 'object'
    ? Object.keys(value).flatMap(key => {
        const place = [...path, key];
        return [place, ...pathsIn(value[key], place)];
      })
    : [];
}
