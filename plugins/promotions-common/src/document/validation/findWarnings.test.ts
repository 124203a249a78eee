import { z } from 'zod';
import { DocumentRegistry } from '../registry';
import { runToEnd } from '../../lib/budget';
import { validateDocument } from './validateDocument';

const config = z.looseObject({});
const registry: DocumentRegistry = {
  steps: new Map([
    ['push', { schema: { config, output: z.object({ commit: z.string() }) } }],
    ['loose', { schema: { config, output: z.looseObject({ a: z.string() }) } }],
    ['notify', { schema: { config } }],
    ['http', { schema: { config } }],
    ['compose-output', { schema: { config } }],
  ]),
  conditionSources: new Map([
    ['http', { schema: config }],
    ['signature', { schema: config }],
  ]),
  freightSources: new Map([
    ['image', { schema: config }],
    ['git', { schema: config }],
  ]),
};

/** Returns the warnings of a valid pipeline whose second stage is `prod`. */
function warningsOf(prod: object, spec: object = {}): string[] {
  const { errors, warnings } = runToEnd(
    validateDocument(
      JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name: 'shop' },
        spec: { stages: [{ name: 'dev' }, { name: 'prod', ...prod }], ...spec },
      }),
      registry,
    ),
  );
  expect(errors).toEqual([]);
  return warnings.map(({ message }) => message);
}

const subscriptions = [
  { image: { repository: 'ghcr.io/acme/shop' } },
  { git: { url: 'https://git.example.com/a.git', name: 'config' } },
];

function inStep(expression: string, condition?: string) {
  return warningsOf(
    {
      promotion: {
        vars: { repo: { url: 'a' }, computed: '${{ stage.labels }}' },
        steps: [
          { uses: 'push', id: 'push' },
          { uses: 'loose', id: 'loose' },
          { uses: 'http', id: 'call', with: { outputs: { token: '1' } } },
          { uses: 'compose-output', id: 'all', with: { link: 'a' } },
          { uses: 'task:publish', id: 'bundle' },
          {
            uses: 'notify',
            if: condition,
            with: { a: `\${{ ${expression} }}` },
          },
        ],
      },
    },
    {
      origins: [{ name: 'app', subscriptions }],
      tasks: { publish: { steps: [{ uses: 'push', id: 'inner' }] } },
    },
  );
}

describe('unknown fields', () => {
  it.each([
    ['freight.alais', 'alias'],
    ['freight.images.shpo', 'shop'],
    ['freight.images.shop.tga', 'tag'],
    ['freight.commits.config.brnch', 'branch'],
    ['freight.origins.app.verison', 'version'],
    ['stage.nmae', 'name'],
    ['promotion.reasn', 'reason'],
    ['entity.spec.ownr', 'owner'],
    ['vars.repo.ulr', 'url'],
    ['outputs.push.comit', 'commit'],
    ['outputs.call.tokn', 'token'],
    ['outputs.all.lnk', 'link'],
    ['outputs.bundle.inner.comit', 'commit'],
  ])('reports %s', (field, meant) => {
    expect(inStep(field)).toEqual([
      `Unknown field \`${field}\`. Did you mean \`${meant}\`?`,
    ]);
  });

  it.each([
    "has(freight.channel) ? freight.channel : ''",
    "'channel' in freight ? freight['channel'] : ''",
    'freight.labels.anything + freight.metadata.a.b + stage.labels.region',
    'freight.images[stage.name].tag',
    'freight.generic.anything.version',
    'freight.commits.config.id + freight.commits.shop.id',
    "entity.metadata.annotations['a/b']",
    'stage.targets.map(stage, stage.anything)',
    'vars.computed.anything',
    'outputs.loose.anything + outputs.call.status',
  ])('accepts %s', expression => {
    expect(inStep(expression)).toEqual([]);
  });

  it('accepts a field that the `if` of the step tests', () => {
    expect(
      inStep('outputs.push.tag', 'success() && has(outputs.push.tag)'),
    ).toEqual([]);
  });

  it('accepts any artifact name if freight is pushed', () => {
    const gates = [{ expression: "freight.images.api.tag != ''" }];

    expect(warningsOf({ gates })).toEqual([]);
  });

  const typo = '${{ freight.alais }}';
  const steps = [{ uses: 'notify' }];
  it.each([
    [
      'an if',
      { promotion: { steps: [{ uses: 'push', if: 'freight.alais' }] } },
    ],
    ['vars', { promotion: { steps, vars: { a: typo } } }],
    ['a strategy', { promotion: { strategy: 'notification', message: typo } }],
    [
      'a task',
      {
        promotion: { steps },
        verification: { tasks: { uses: 'http', with: { typo } } },
      },
    ],
    ['a gate', { gates: [{ expression: "freight.alais == 'a'" }] }],
    ['a check', { gates: [{ check: { uses: 'http', with: { typo } } }] }],
    ['an upstream', { gates: [{ expression: 'upstream.dev.verifed' }] }],
    [
      'a condition',
      { gates: [{ expression: "conditions.dev.Up.staus == ''" }] },
    ],
  ])('reports one in %s', (_, stage) => {
    expect(warningsOf(stage)).toEqual([expect.stringMatching(/Did you mean/)]);
  });

  it('reports aborted() in a task, but not in a promotion', () => {
    const job = [{ uses: 'task:job' }];
    const tasks = {
      job: { steps: [{ uses: 'http' }, { uses: 'http', if: 'aborted()' }] },
    };
    const promotion = { steps: job };
    expect(warningsOf({ promotion }, { tasks })).toEqual([]);
    expect(
      warningsOf({ promotion, verification: { tasks: job } }, { tasks }),
    ).toEqual([expect.stringContaining('do not run when a task is aborted')]);
  });

  const http = (configuration: object) => ({
    uses: 'http',
    with: configuration,
  });
  it.each<[string, (text: string) => object]>([
    [
      'successExpression',
      text => ({ promotion: { steps: [http({ successExpression: text })] } }),
    ],
    [
      'failureExpression',
      text => ({ promotion: { steps: [http({ failureExpression: text })] } }),
    ],
    [
      'outputs',
      text => ({ promotion: { steps: [http({ outputs: { a: text } })] } }),
    ],
    [
      'expression',
      text => ({ conditions: [{ type: 'Up', ...http({ expression: text }) }] }),
    ],
    [
      'expect',
      text => ({ gates: [{ check: { uses: 'http', expect: text } }] }),
    ],
  ])('checks the response in the `%s` of http', (_, stageWith) => {
    expect(warningsOf(stageWith('response.stauts == 200'))).toEqual([
      'Unknown field `response.stauts`. Did you mean `status`?',
    ]);
    expect(
      warningsOf(stageWith('response.body.a == response.headers.b')),
    ).toEqual([]);
  });

  it.each(["entity.spec.ownr == 'a'", "${{ entity.spec.ownr == 'a' }}"])(
    'reports one in the `if` of a stage of a template: %s',
    condition => {
      const text = JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'PipelineTemplate',
        metadata: { name: 'service', version: 1 },
        spec: { stages: [{ name: 'dev' }, { name: 'prod', if: condition }] },
      });

      expect(runToEnd(validateDocument(text, registry))).toMatchObject({
        errors: [],
        warnings: [{ path: 'spec.stages[1].if' }],
      });
    },
  );

  it('explains how to read the outputs of a step', () => {
    const text = `{ apiVersion: promotions/v1alpha1, kind: Pipeline, metadata: { name: a }, spec: { stages: [{ name: a, promotion: { steps: [{ uses: push, if: steps.a.outputs.b }] } }] } }`;

    expect(
      runToEnd(validateDocument(text, registry)).errors[0].message,
    ).toContain('Did you mean `outputs.<id>.<key>`?');
  });
});

it('reports a chain of too many bundles without following it', () => {
  const bundles = Array.from(
    { length: 2000 },
    (_, n) => `    b${n}: { steps: [{ uses: 'task:b${n + 1}' }] }\n`,
  );
  const text = `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages: [{ name: dev }]
  tasks:
${bundles.join('')}`;

  expect(runToEnd(validateDocument(text, registry)).errors).toMatchObject([
    { message: expect.stringContaining('more than 100 bundles') },
  ]);
});

describe('a stage that requires a signature', () => {
  const gates = [{ name: 'signed', check: { uses: 'signature', with: {} } }];
  const tag = '${{ freight.version }}';
  const writing = (values: object) => ({
    promotion: { steps: [{ uses: 'push', with: values }] },
  });

  it.each([
    [{ tag }, 1],
    [{ tag: '${{ freight.images.shop.tag }}' }, 1],
    [{ tag, digest: '${{ freight.images.shop.digest }}' }, 0],
    [{ message: tag }, 0],
    [{ tag, message: '${{ freight.images.shop.digest }}' }, 1],
  ])('and writes %j has %i warnings', (values, count) => {
    expect(warningsOf({ gates, ...writing(values) })).toHaveLength(count);
    expect(warningsOf(writing(values))).toEqual([]);
  });
});
