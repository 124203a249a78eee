import { z } from 'zod';
import {
  document,
  registry,
  stages,
  errorsOf,
} from '@promotions/testkit/snapshots';
import { parsePipelineDocument } from './parse';

describe('rejects an availability strategy that cannot be met:', () => {
  it.each([
    [
      '{ stages: [a, b], availabilityStrategy: { quorum: 3 } }',
      'A quorum of 3 of 2 stages can never be met. Use at most 2.',
    ],
    [
      '{ stages: [a, b], availabilityStrategy: { quorum: 0 } }',
      'A quorum of 0 has no effect. Use at least 1.',
    ],
    [
      '{ stages: [a, b], availabilityStrategy: { quorum: 1.5 } }',
      'Expected a whole number, but got the number 1.5.',
    ],
    [
      '{ stages: [a, b], availabilityStrategy: { quorum: two } }',
      'Expected a number, but got text.',
    ],
    [
      '{ stages: [a, b], availabilityStrategy: { percentage: 0 } }',
      '0 percent has no effect. Use more than 0 and at most 100.',
    ],
    [
      '{ stages: [a, b], availabilityStrategy: { percentage: 101 } }',
      '101 percent can never be met. Use more than 0 and at most 100.',
    ],
    [
      '{ stages: [], availabilityStrategy: All }',
      '`All` can never be met without upstream stages. List them in `stages`, or set `direct: true`.',
    ],
    [
      '{}',
      '`Any` can never be met without upstream stages. List them in `stages`, or set `direct: true`.',
    ],
    [
      '{ stages: [a, b], availabilityStrategy: Most }',
      'Expected one of `Any`, `OneOf`, `All` and `Majority`, but got `Most`.',
    ],
    [
      '{ stages: [a, b], availabilityStrategy: 2 }',
      'Expected one of `Any`, `OneOf`, `All` and `Majority`, but got `2`.',
    ],
    [
      '{ stages: [a, b], selection: MatchUpstream }',
      '`MatchUpstream` requires exactly one upstream stage, but there are 2. List one stage in `stages`, or use `NewestFreight`.',
    ],
  ])('%s', (sources, message) => {
    const text = stages(`
      - { name: a }
      - { name: b }
      - { name: c, freight: [{ origin: default, sources: ${sources} }] }
    `);
    const { errors } = parsePipelineDocument(text, registry);
    expect(errors).toEqual([
      {
        path: expect.stringMatching(
          /^spec\.stages\[2\]\.freight\[0\]\.sources/,
        ),
        line: 8,
        column: expect.any(Number),
        message,
      },
    ]);
  });

  it.each([
    '{ direct: true, availabilityStrategy: All }',
    '{ stages: [a, b], availabilityStrategy: { quorum: 2 } }',
    '{ stages: [a, b], availabilityStrategy: { percentage: 100 } }',
    '{ stages: [a], direct: true, selection: MatchUpstream }',
  ])('but accepts %s', sources => {
    const text = stages(`
      - { name: a }
      - { name: b }
      - { name: c, freight: [{ origin: default, sources: ${sources} }] }
    `);
    expect(errorsOf(text)).toEqual([]);
  });
});

describe('the configuration of a step', () => {
  const step = (vars: string, config: string) =>
    stages(`
      - name: dev
        promotion:
          vars: ${vars}
          steps: [{ uses: git-clone, with: ${config} }]
    `);

  it('is validated as far as it is known', () => {
    expect(
      errorsOf(step('{}', "{ ulr: '${{ freight.alias }}', depth: one }")),
    ).toEqual([
      'spec.stages[0].promotion.steps[0].with.url 9:42 Missing required key `url`.',
      'spec.stages[0].promotion.steps[0].with.ulr 9:44 Unknown key `ulr`. Did you mean `url`? Valid keys: `url`, `branch` and `depth`.',
      'spec.stages[0].promotion.steps[0].with.depth 9:80 Expected a number, but got text.',
    ]);
  });

  it('can use values that are only known at promotion time', () => {
    const config = "{ url: '${{ vars.url }}', depth: '${{ freight.n }}' }";
    expect(errorsOf(step('{ url: x }', config))).toEqual([]);
  });

  it('is validated with the values of vars', () => {
    const config = "{ url: '${{ vars.url }}', depth: '${{ vars.n }}' }";
    expect(errorsOf(step('{ url: x, n: 3 }', config))).toEqual([]);
    expect(errorsOf(step('{ url: x, n: three }', config))).toEqual([
      'spec.stages[0].promotion.steps[0].with.depth 9:75 Expected a number, but got text.',
    ]);
  });

  it('is not validated if its schema is async', () => {
    const waiting = z
      .strictObject({ url: z.string() })
      .refine(async () => true);
    const steps = new Map([['wait', { schema: { config: waiting } }]]);
    const text = stages(
      '- { name: dev, promotion: { steps: [{ uses: wait, with: { url: x } }] } }',
    );
    expect(
      parsePipelineDocument(text, { ...registry, steps }).pipelines,
    ).toHaveLength(1);
  });

  it('can access only granted resources', () => {
    const asked: string[] = [];
    const reach = {
      repository: (url: string) => {
        asked.push(url);
        return `No grant for ${url}.`;
      },
      url: (url: string) => {
        asked.push(url);
        return undefined;
      },
      secret: () => undefined,
    };
    const text = document(`
      origins: [{ name: default, subscriptions: [{ git: { url: 'https://g.example.com/a' } }] }]
      stages:
        - name: dev
          conditions: [{ type: Healthy, uses: http, with: { url: 'https://h.example.com' } }]
          promotion:
            vars: { host: g.example.com }
            steps:
              - { uses: git-clone, with: { url: 'https://\${{ vars.host }}/b' } }
              - { uses: git-clone, with: { url: '\${{ freight.alias }}' } }
    `);
    expect(errorsOf(text, { reach })).toEqual([
      'spec.origins[0].subscriptions[0].git.url 5:60 No grant for https://g.example.com/a.',
      'spec.stages[0].promotion.steps[0].with.url 12:45 No grant for https://g.example.com/b.',
    ]);
    expect(asked).toEqual([
      'https://g.example.com/a',
      'https://h.example.com',
      'https://g.example.com/b',
    ]);
  });
});

describe('a file', () => {
  it('can contain several pipelines', () => {
    const text = [
      '---',
      document('stages: [{ name: dev }]', '{ name: a }'),
      '---',
      document('stages: [{ name: dev }]', '{ name: b }'),
      '---',
    ].join('\n');
    const { pipelines } = parsePipelineDocument(text, registry);
    expect(pipelines?.map(({ name }) => name)).toEqual(['a', 'b']);
  });

  it('cannot contain duplicate pipeline names', () => {
    const item = document('stages: [{ name: dev }]', '{ name: a }');
    expect(errorsOf(`${item}---\n${item}`)).toEqual([
      'metadata.name 9:19 A pipeline named `a` already exists in this file. Use another name.',
    ]);
    const takenNames = new Map([['a', 'in url:https://example.com/p.yaml']]);
    expect(errorsOf(item, { takenNames })).toEqual([
      'metadata.name 3:19 A pipeline named `a` already exists in url:https://example.com/p.yaml. Use another name.',
    ]);
  });

  it('is rejected if any of its pipelines is invalid', () => {
    const good = document('stages: [{ name: dev }]', '{ name: a }');
    const bad = document('stages: [{ name: dev, x: 1 }]', '{ name: b }');
    const parsed = parsePipelineDocument(`${good}---\n${bad}`, registry);
    expect(parsed.pipelines).toBeUndefined();
    expect(parsed.errors).toMatchObject([{ line: 11, column: 25 }]);
  });

  it('reports at most 100 errors', () => {
    const lines = Array.from(
      { length: 200 },
      (_, i) => `- { name: s${i}, x: 1 }`,
    );
    const errors = errorsOf(stages(lines.join('\n')));
    expect(errors).toHaveLength(101);
    expect(errors[0]).toMatch(/^spec\.stages\[0\]\.x 6:19 Unknown key `x`/);
    expect(errors[100]).toBe(
      ' 0:0 The document has more than 100 errors. Fix these first.',
    );
  });
});
