import { runToEnd } from '../../lib/budget';
import { PipelineTemplate } from './PipelineTemplate';

const registry = {
  steps: new Map(),
  conditionSources: new Map(),
  freightSources: new Map(),
};

const HEADER = `apiVersion: promotions/v1alpha1
kind: PipelineTemplate
metadata: { name: service, version: "1" }
spec:
  parameters:
    on: { type: boolean, default: no }
    regions: { type: array, default: eu }
    count: { type: integer, minimum: "1", default: "2" }
    tier: { enum: [1.20, 2], default: 1.20 }
  stages:
`;
const FIRST_STAGE_LINE = 11;

function render(stages: string[], values: object = {}) {
  const text = HEADER + stages.map(stage => `    - { ${stage} }\n`).join('');
  const template = runToEnd(PipelineTemplate.read(text));
  if (Array.isArray(template)) {
    return { errors: template, pipeline: undefined };
  }
  expect(runToEnd(template.check(registry))).toEqual([]);
  const annotations = { 'promotions/parameters': JSON.stringify(values) };
  return runToEnd(
    template.fillIn(
      { kind: 'Component', metadata: { name: 'shop', annotations } },
      registry,
    ),
  );
}

const optional = (name: string) => `name: ${name}, if: parameters.on`;
const from = (sources: string) =>
  `freight: [{ origin: default, sources: { ${sources} } }]`;
const REGIONS = "targets: '${{ parameters.regions }}'";

describe('a template', () => {
  it('accepts values as people type them', () => {
    const { pipeline } = render([
      "name: dev, description: '${{ parameters.tier }} ${{ parameters.count + 1 }} ${{ parameters.regions[0] }}'",
    ]);
    expect(pipeline?.stages[0].description).toBe('1.20 3 eu');
  });

  it('fills in its part of a link, and leaves the rest', () => {
    const { pipeline } = render([
      "name: dev, links: [{ title: Logs, url: 'https://h/${{ entity.metadata.name }}/${{ stage.name }}' }]",
    ]);
    expect(pipeline?.stages[0].links).toEqual([
      { title: 'Logs', url: 'https://h/shop/${{ stage.name }}' },
    ]);
  });

  it('accepts quoted values from a component, and a number in a label', () => {
    const { pipeline } = render(
      [
        `${optional(
          'dev',
        )}, ${REGIONS}, labels: { n: '\${{ parameters.count }}' }`,
      ],
      { on: 'true', count: '3', regions: 'us' },
    );
    expect(pipeline?.stages).toMatchObject([
      { targets: [{ name: 'us' }], labels: { n: '3' } },
    ]);
  });

  it("does not insert a parameter into an origin's criteria", () => {
    const text = `${HEADER}    - name: dev\n  origins: [{ name: app, criteria: '\${{ parameters.tier }}' }]`;
    expect(runToEnd(PipelineTemplate.read(text))).toMatchObject([
      { message: expect.stringContaining('cannot be inserted') },
    ]);
  });

  it.each([
    [`${REGIONS}, requiredTargets: 2`, ['eu', 'us']],
    [
      "targets: [{ name: lab }, edge, '${{ parameters.regions }}']",
      ['lab', 'edge', 'eu', 'us'],
    ],
  ])('has a target for each name in %s', (targets, names) => {
    const { pipeline } = render([`name: prod, ${targets}`], {
      regions: ['eu', 'us'],
    });
    expect(pipeline?.stages[0].targets.map(({ name }) => name)).toEqual(names);
  });

  it.each([
    [[], 'The list of targets is empty.'],
    [['eu', 'eu'], '`eu`'],
    [['${{ secrets.token }}'], 'would start or change an expression'],
  ])('rejects the targets %j', (regions, message) => {
    expect(
      render([`name: prod, ${REGIONS}`], { regions }).errors,
    ).toMatchObject([
      { line: FIRST_STAGE_LINE, message: expect.stringContaining(message) },
    ]);
  });

  it.each([
    [['eu'], ['dev', 'edge']],
    [[], ['dev']],
  ])('with regions %j has the stages %j', (regions, names) => {
    const { pipeline } = render(
      [
        'name: dev',
        `name: edge, if: '\${{ size(parameters.regions) > 0 }}', ${REGIONS}, description: '\${{ parameters.regions[0] }}'`,
      ],
      { regions },
    );
    expect(pipeline?.stages.map(({ name }) => name)).toEqual(names);
  });

  it.each<[string, string[], object]>([
    [
      'the previous present stage',
      ['name: dev', optional('a'), optional('b'), 'name: prod'],
      { direct: false, stages: ['dev'] },
    ],
    [
      'the origin',
      [optional('dev'), 'name: prod'],
      { direct: true, stages: [] },
    ],
    [
      'the sources of the omitted stage',
      [
        'name: eu',
        'name: us',
        `${optional('a')}, ${from(
          'stages: [eu, us], availabilityStrategy: All, requiredSoakTime: 1s',
        )}`,
        'name: prod',
      ],
      {
        stages: ['eu', 'us'],
        availabilityStrategy: 'All',
        requiredSoakTime: 1000,
      },
    ],
    [
      'the upstream of a named stage, with its own soak time',
      [
        'name: dev',
        optional('a'),
        'name: lab',
        `name: prod, ${from('stages: a, requiredSoakTime: 2s')}`,
      ],
      { stages: ['dev'], requiredSoakTime: 2000 },
    ],
    [
      'only the remaining stages',
      [
        'name: dev',
        `${optional('hotfix')}, ${from('direct: true')}`,
        `name: prod, ${from('stages: [dev, hotfix]')}`,
      ],
      { direct: false, stages: ['dev'] },
    ],
  ])('connects a stage after omitted ones to %s', (_, stages, sources) => {
    const { pipeline, errors } = render(stages);
    expect(errors).toBeUndefined();
    expect(pipeline?.stages.at(-1)?.freight).toMatchObject([{ sources }]);
  });

  it.each<[string[], string]>([
    [
      [
        'name: dev',
        optional('a'),
        `${optional('b')}, ${from('direct: true')}`,
        `name: prod, ${from('stages: [a, b]')}`,
      ],
      'have no common source',
    ],
    [
      [
        'name: dev',
        optional('a'),
        'name: prod, gates: [{ condition: { stage: a, type: Healthy, equals: ok } }]',
      ],
      'Omitted by `if`: `a`.',
    ],
    [
      [
        'name: dev',
        optional('a'),
        `name: prod, ${from(
          'stages: [dev, a], availabilityStrategy: { quorum: 2 }',
        )}`,
      ],
      'A quorum of 2 of 1',
    ],
    [
      ['name: dev', 'name: a, if: parameters.tier'],
      'must be `true` or `false`',
    ],
    [['name: dev', 'name: a, if: freight.labels.x'], 'must be one expression'],
    [
      ['name: dev', "name: a, if: 'true == ${{ parameters.tier }}'"],
      'must be one expression',
    ],
    [
      ['name: dev', 'name: a, if: parameters.off'],
      "Unknown field 'parameters.off'",
    ],
  ])('reports an error in the last stage of %j', (stages, message) => {
    expect(render(stages).errors).toMatchObject([
      {
        line: FIRST_STAGE_LINE + stages.length - 1,
        message: expect.stringContaining(message),
      },
    ]);
  });

  it('keeps the spelling of numbers after an omitted stage', () => {
    const { pipeline } = render([
      `${optional('a')}, labels: { v: 2.50 }`,
      'name: prod, labels: { v: 1.10 }',
    ]);
    expect(pipeline?.stages[0].labels).toEqual({ v: '1.10' });
  });
});
