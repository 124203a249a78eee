import { parsePipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import * as fc from 'fast-check';
import { parse } from 'yaml';
import { pipelineDocument } from './document';
import { deploymentFiles } from './request';

const options = {
  name: 'shop',
  repository: { url: 'https://git.example.com/shop.git', branch: 'main' },
  schema: 'https://backstage.example.com/schema.json',
};

async function described(description: string): Promise<string | undefined> {
  const text = await pipelineDocument(
    { stages: [{ name: 'dev' }], deployment: 'reported', description },
    options,
  );
  const { pipelines } = parsePipelineDocument(text, {
    steps: new Map(),
    conditionSources: new Map(),
    freightSources: new Map(),
  });
  expect(parse(text).metadata.description ?? '').toBe(description);
  return pipelines?.[0].description;
}

describe('user input', () => {
  it.each([
    'yes',
    '1.10',
    '- a',
    'a: b # c',
    'It\'s "ours"',
    '${{ 1 + 1 }} {{ 2 }}',
    'first\nsecond\n',
    'a\u00a0b',
    '‘ours’',
    '---\n...',
    ' ',
    'x '.repeat(200),
  ])('%j is preserved', async text => {
    expect(await described(text)).toBe(text);
  });

  it('is preserved for any string', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme', minLength: 1 }), async text => {
        expect(await described(text)).toBe(text);
      }),
      { seed: 1 },
    );
  });
});

describe('an invalid request', () => {
  it.each([
    ['Dev', 'spec.stages[0].name'],
    ['', 'spec.stages[0].name'],
    ['a\nb', 'spec.stages[0].name'],
  ])('is rejected: a stage named %j', async (name, path) => {
    await expect(
      pipelineDocument({ stages: [{ name }], deployment: 'commit' }, options),
    ).rejects.toThrow(path);
  });

  it('is rejected: one file for several stages', () => {
    const request = {
      stages: [{ name: 'dev' }, { name: 'prod', approval: true }],
      deployment: 'commit' as const,
    };
    expect(() => deploymentFiles({ ...request, file: 'values.yaml' })).toThrow(
      'Add {stage} to the file path',
    );
    expect(deploymentFiles({ ...request, file: '{stage}.yaml' })).toEqual([
      'dev.yaml',
      'prod.yaml',
    ]);
  });
});
