import Ajv2020 from 'ajv/dist/2020';
import { stringify } from 'yaml';
import { z } from 'zod';
import { strategyRegistry } from '@promotions/testkit/snapshots';
import { runToEnd } from '../lib/budget';
import { ClusterPlace } from '../model';
import { pipelineJsonSchema } from './jsonSchema';
import { parsePipelineDocument } from './parse';
import {
  DocumentReach,
  DocumentRegistry,
  SourceKind,
  StepKind,
} from './registry';
import { promotionSchema } from './schema/promotion';
import { PipelineTemplate } from './templates';
import { findWarnings } from './validation/findWarnings';
import { validateDocument } from './validation/validateDocument';

const image = 'git.example.com/acme/orders';
const repository = 'https://git.example.com/acme/gitops.git';
const VERSION = '${{ freight.version }}';

const argocdObject = z.strictObject({
  cluster: z.string(),
  namespace: z.string(),
  name: z.string().optional(),
  selector: z.string().optional(),
});
const fluxObject = argocdObject.extend({ kind: z.string(), name: z.string() });
const needs = (config: unknown) => ({ clusters: [config as ClusterPlace] });
const revisionFrom = z.union([z.string(), z.array(z.string())]).optional();
const flag = z.boolean().optional();
const anyMap = z.record(z.string(), z.unknown());

/** Adds kinds with the keys that those of the Kubernetes and OCI modules have. */
const registry: DocumentRegistry = {
  steps: new Map<string, StepKind>([
    ...strategyRegistry.steps,
    ['kustomize-set-image', { schema: { config: anyMap } }],
    [
      'argocd-sync',
      {
        schema: {
          config: argocdObject.extend({ prune: flag, healthCheck: flag }),
        },
        needs,
      },
    ],
    ['flux-reconcile', { schema: { config: fluxObject }, needs }],
  ]),
  conditionSources: new Map<string, SourceKind>([
    ...strategyRegistry.conditionSources,
    [
      'argocd',
      { schema: argocdObject.extend({ revisionFrom, external: flag }), needs },
    ],
    ['flux', { schema: fluxObject.extend({ revisionFrom }), needs }],
    ['kubernetes', { schema: argocdObject.extend({ revisionFrom }), needs }],
  ]),
  freightSources: new Map<string, SourceKind>([
    ['image', { schema: anyMap }],
    ['chart', { schema: anyMap }],
  ]),
};

const reach: DocumentReach = {
  repository: url => (url === repository ? undefined : 'No repository grant.'),
  url: () => undefined,
  secret: () => undefined,
  cluster: ({ cluster }) =>
    cluster === 'main' ? undefined : 'No cluster grant.',
};

const toDocument = (spec: object) => ({
  apiVersion: 'promotions/v1alpha1',
  kind: 'Pipeline',
  metadata: { name: 'orders' },
  spec,
});

function validate(spec: object, kinds = registry) {
  const text = stringify(toDocument(spec));
  const { errors, warnings } = runToEnd(
    validateDocument(text, kinds, { reach }),
  );
  const format = (list: typeof errors) =>
    list.map(({ path, message }) => `${path}: ${message}`);
  return { errors: format(errors), warnings: format(warnings) };
}

/** Returns the stages of a document that must have no error or warning. */
function parseStages(spec: object, kinds = registry) {
  expect(validate(spec, kinds)).toEqual({ errors: [], warnings: [] });
  const text = stringify(toDocument(spec));
  return parsePipelineDocument(text, kinds).pipelines![0].stages;
}

const withDev = (promotion: object, stage: object = {}) => ({
  image,
  stages: [
    {
      name: 'dev',
      promotion: { strategy: 'external', ...promotion },
      ...stage,
    },
  ],
});

const configsOf = (spec: object) =>
  parseStages(spec)[0].conditions.map(({ config }) => config);

const argocd = { cluster: 'main', name: 'orders-${{ stage.name }}' };
const shared = {
  strategy: 'commit',
  repository,
  kustomize: { path: 'orders/${{ stage.name }}' },
  argocd,
};
const readme = {
  image,
  promotion: shared,
  stages: [
    { name: 'dev', promotion: { strategy: 'external' } },
    { name: 'staging' },
    { name: 'prod', promotion: { strategy: 'pull-request' } },
  ],
};
const allExternal = {
  image,
  promotion: { ...shared, strategy: 'external' },
  stages: [{ name: 'dev' }, { name: 'prod' }],
};

describe('an external stage', () => {
  it("takes two lines in the README's pipeline", () => {
    const [dev, staging] = parseStages(readme);

    expect(dev.promotion.steps).toEqual([]);
    expect(dev.external?.steps).toEqual(staging.promotion.steps);
    expect(dev.targets).toEqual([{ name: 'dev', labels: {} }]);
    expect(dev.conditions).toMatchObject([
      {
        uses: 'argocd',
        config: {
          cluster: 'main',
          namespace: 'argocd',
          name: 'orders-dev',
          external: true,
        },
      },
    ]);
    expect(dev.healthy).toEqual([dev.conditions[0].type]);
    expect(staging.external).toBeUndefined();
    expect(staging.conditions).toEqual([]);
  });

  it('can be every stage, and needs no step that writes to git', () => {
    const steps = new Map(registry.steps);
    steps.delete('git-commit');
    steps.delete('git-push');
    const stages = parseStages(allExternal, { ...registry, steps });

    expect(stages.map(it => it.conditions[0].config.name)).toEqual([
      'orders-dev',
      'orders-prod',
    ]);
    expect(stages[1].freight[0].sources.stages).toEqual(['dev']);
  });

  it('gets a target for signed events if it names no object', () => {
    expect(parseStages(withDev({}))[0]).toMatchObject({
      external: { steps: [] },
      targets: [{ name: 'dev' }],
      conditions: [],
      healthy: [],
    });
  });

  it('watches Applications by selector, and ignores the settings of a sync', () => {
    const object = { cluster: 'main', namespace: 'apps', selector: 'app=a' };

    expect(
      configsOf(withDev({ argocd: { ...object, prune: true, timeout: '5m' } })),
    ).toEqual([{ ...object, external: true }]);
  });

  it('watches a Flux Kustomization', () => {
    const flux = { cluster: 'main', name: 'orders' };

    expect(configsOf(withDev({ flux }))).toEqual([
      { ...flux, namespace: 'flux-system', kind: 'Kustomization' },
    ]);
  });

  it('watches one object for each target', () => {
    const [dev] = parseStages(
      withDev(
        {
          forEachTarget: true,
          argocd: { ...argocd, name: 'orders-${{ target.name }}' },
        },
        { targets: [{ name: 'eu' }, { name: 'us' }] },
      ),
    );

    expect(dev.conditions.map(it => [it.target, it.config.name])).toEqual([
      ['eu', 'orders-eu'],
      ['us', 'orders-us'],
    ]);
    expect(dev.healthy).toHaveLength(1);
  });

  it.each([
    ['${{ vars.team }}-${{ stage.name }}', 'shop-dev'],
    ['${{ vars.team }}-${{ pipeline.name }}', 'shop-${{ pipeline.name }}'],
    ['${{ vars.app }}-${{ stage.name }}', '${{ entity.metadata.name }}-dev'],
  ])(
    'replaces the `vars` in %s, which a probe cannot read',
    (name, expected) => {
      const vars = { team: 'shop', app: '${{ entity.metadata.name }}' };
      const [config] = configsOf(
        withDev({ vars, argocd: { ...argocd, name } }),
      );

      expect(config.name).toBe(expected);
    },
  );

  it('keeps its own conditions and health', () => {
    const conditions = [
      { type: 'Up', uses: 'http', with: { url: 'https://dev.example.com' } },
    ];
    const [dev] = parseStages(
      withDev({ argocd }, { conditions, healthy: ['Up'] }),
    );

    expect(dev.conditions.map(it => it.uses)).toEqual(['argocd', 'http']);
    expect(dev.conditions[1].config.expect).toBe(200);
    expect(dev.healthy).toEqual(dev.conditions.map(it => it.type));
  });
});

describe('the version of a HelmRelease', () => {
  const flux = { cluster: 'main', kind: 'HelmRelease', name: 'orders' };
  const setting = (key: string) => ({
    flux,
    repository,
    update: { path: 'release.yaml', set: { [key]: VERSION } },
  });
  const chart = { chart: { repository: 'oci://example.com/orders' } };

  it.each([
    ['the usual value', { flux }, ['values.image.tag']],
    [
      'the value in `update`',
      setting('spec.values.web.tag'),
      ['values.web.tag'],
    ],
    [
      'the usual value if a condition cannot read that in `update`',
      setting('spec.values.images[0].tag'),
      ['values.image.tag'],
    ],
    [
      'its `revisionFrom`',
      { flux: { ...flux, revisionFrom: 'app-version' } },
      'app-version',
    ],
  ])('is %s', (_, promotion, expected) => {
    expect(configsOf(withDev(promotion))[0].revisionFrom).toEqual(expected);
  });

  it.each([
    ['the pipeline has no image', { flux }, [chart]],
    [
      '`update` sets only that',
      setting('spec.chart.spec.version'),
      [chart, { image: { repository: image } }],
    ],
  ])("is the chart's if %s", (_, promotion, subscriptions) => {
    const { stages } = withDev(promotion);
    const origins = [{ name: 'default', subscriptions }];

    expect(configsOf({ origins, stages })[0].revisionFrom).toEqual([
      'revision',
    ]);
  });
});

describe('an error in an external stage is reported once', () => {
  it.each([
    ['argocd.cluster', { argocd: { name: 'orders' } }, 'cluster'],
    ['flux.name', { flux: { cluster: 'main' } }, 'name'],
    [
      'argocd.namspace',
      { argocd: { ...argocd, namspace: 'apps' } },
      'Did you mean `namespace`',
    ],
    [
      'argocd.name',
      { argocd: { ...argocd, name: '${{ vars.missing }}' } },
      'missing',
    ],
    [
      'argocd.name',
      { argocd: { ...argocd, name: '${{ stage.nmae }}' } },
      'nmae',
    ],
    [
      'argocd.namespace',
      { argocd: { ...argocd, cluster: 'other', namespace: 'apps' } },
      'No cluster grant',
    ],
    ['argocd', { argocd: { ...argocd, cluster: 'other' } }, 'No cluster grant'],
    [
      'repository',
      { kustomize: { path: 'dev' } },
      '`kustomize` requires the key `repository`',
    ],
    [
      'repository',
      { repository: 'https://example.com/a.git', kustomize: { path: 'dev' } },
      'No repository grant',
    ],
  ])('at %s for %j', (key, promotion, message) => {
    const { errors } = validate(withDev(promotion));

    expect(errors).toEqual([expect.stringContaining(message)]);
    expect(errors[0]).toContain(`spec.stages[0].promotion.${key}`);
  });

  it('at the shared key that several stages inherit', () => {
    const promotion = { strategy: 'external', argocd: { name: argocd.name } };

    expect(validate({ ...allExternal, promotion }).errors).toEqual([
      expect.stringMatching(/^spec\.promotion\.argocd\.cluster: /),
    ]);
  });
});

describe('the warnings of an external stage', () => {
  const withProd = (prod: object) => ({
    ...allExternal,
    stages: [{ name: 'dev' }, { name: 'prod', ...prod }],
  });
  const sources = { stages: ['dev'], requiredSoakTime: '1h' };
  const soaking = { freight: [{ origin: 'default', sources }] };

  it.each([
    ['gates', { gates: [{ wait: '5m' }] }],
    ['freight[0].sources.requiredSoakTime', soaking],
  ])('say that %s stops nothing', (key, prod) => {
    expect(validate(withProd(prod))).toEqual({
      errors: [],
      warnings: [
        expect.stringContaining(
          `spec.stages[1].${key}: Another tool deploys this stage`,
        ),
      ],
    });
  });

  it('spare the soak time of the stage after it', () => {
    const prod = { ...soaking, promotion: { strategy: 'commit' } };

    expect(validate(withProd(prod)).warnings).toEqual([]);
  });

  it('do not claim that it writes a tag without its digest', () => {
    const update = { path: 'values.yaml', set: { tag: VERSION } };
    const text = stringify(toDocument(withDev({ repository, update })));
    const warnings = findWarnings(text, registry, { signedStages: ['dev'] });

    expect(runToEnd(warnings)).toEqual([]);
  });
});

describe('a template of external stages', () => {
  const entity = { kind: 'Component', metadata: { name: 'orders' } };

  it.each([
    [
      {
        argocd: {
          ...argocd,
          name: '${{ entity.metadata.name }}-${{ stage.name }}',
        },
      },
      'orders-dev',
    ],
    [
      { argocd: { ...argocd, name: '${{ pipeline.name }}-${{ stage.name }}' } },
      '${{ pipeline.name }}-dev',
    ],
    [
      {
        argocd: {
          cluster: '${{ parameters.cluster }}',
          name: '${{ parameters.app }}',
        },
      },
      'web',
    ],
    [
      {
        vars: { app: '${{ parameters.app }}' },
        argocd: { ...argocd, name: '${{ vars.app }}' },
      },
      'web',
    ],
    [{ strategy: '${{ parameters.strategy }}', argocd }, 'orders-dev'],
  ])('is valid and renders with %j', (promotion, name) => {
    const parameters = {
      app: { type: 'string', default: 'web' },
      cluster: { type: 'string', default: 'main' },
      strategy: { type: 'string', default: 'external' },
    };
    const text = stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'PipelineTemplate',
      metadata: { name: 'watched', version: 1 },
      spec: { parameters, ...withDev(promotion) },
    });
    expect(
      runToEnd(validateDocument(text, registry, { entity, reach })),
    ).toEqual({ errors: [], warnings: [] });

    const template = runToEnd(PipelineTemplate.read(text)) as PipelineTemplate;
    const { pipeline, source } = runToEnd(template.fillIn(entity, registry));
    expect(pipeline?.stages[0].conditions).toMatchObject([
      { config: { cluster: 'main', name } },
    ]);
    expect(parsePipelineDocument(source!, registry).pipelines).toEqual([
      pipeline,
    ]);
  });

  it.each([
    ['${{ parameters.regions }}'],
    [[{ name: '${{ parameters.regions[0] }}' }, { name: 'us' }]],
  ])('watches the object of each target in %j', targets => {
    const text = stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'PipelineTemplate',
      metadata: { name: 'watched', version: 1 },
      spec: {
        parameters: {
          regions: {
            type: 'array',
            default: ['eu', 'us'],
          },
        },
        ...withDev(
          {
            forEachTarget: true,
            argocd: {
              ...argocd,
              name: '${{ entity.metadata.name }}-${{ target.name }}',
            },
          },
          { targets },
        ),
      },
    });
    expect(
      runToEnd(validateDocument(text, registry, { entity, reach })),
    ).toEqual({ errors: [], warnings: [] });

    const template = runToEnd(PipelineTemplate.read(text)) as PipelineTemplate;
    const { pipeline } = runToEnd(template.fillIn(entity, registry));
    expect(pipeline?.stages[0].conditions.map(it => it.config.name)).toEqual([
      'orders-eu',
      'orders-us',
    ]);
  });
});

describe('the JSON Schema for editors', () => {
  const isValid = new Ajv2020({ strict: false }).compile(pipelineJsonSchema());

  it('accepts external stages, without the keys of a notification', () => {
    const specs = [readme, allExternal, withDev({}), withDev({ to: 'owners' })];

    expect(specs.map(spec => isValid(toDocument(spec)))).toEqual([
      true,
      true,
      true,
      false,
    ]);
  });

  it('explains `external`', () => {
    expect(promotionSchema.shape.strategy.unwrap().description).toContain(
      '`external`',
    );
  });
});

describe('`kubernetes`', () => {
  const kubernetes = {
    cluster: 'main',
    namespace: 'orders-${{ stage.name }}',
    selector: 'app=orders',
  };
  const writing = {
    strategy: 'commit',
    repository,
    kustomize: { path: 'orders' },
    kubernetes,
  };
  const parseWith = (spec: object, promotion: object) =>
    parsePipelineDocument(
      stringify(toDocument({ ...spec, stages: [{ name: 'prod', promotion }] })),
      registry,
    );

  it.each([writing, { strategy: 'external', kubernetes }])(
    'is the target and the health of a stage with the strategy $strategy',
    promotion => {
      const [stage] = parseWith({ image }, promotion).pipelines![0].stages;

      expect(stage.targets).toMatchObject([{ name: 'prod' }]);
      expect(stage.conditions).toMatchObject([
        {
          type: stage.healthy[0],
          uses: 'kubernetes',
          config: {
            namespace: 'orders-prod',
            revisionFrom: [`image:${image}`],
          },
        },
      ]);
    },
  );

  it('cannot wait for a chart', () => {
    const origins = [
      { name: 'main', subscriptions: [{ chart: { repository: image } }] },
    ];

    expect(parseWith({ origins }, writing).errors).toMatchObject([
      { message: expect.stringContaining('Workloads show only images') },
    ]);
  });

  it('excludes `flux`', () => {
    const flux = { cluster: 'main', name: 'orders' };

    expect(parseWith({ image }, { ...writing, flux }).errors).toMatchObject([
      {
        message: expect.stringContaining(
          '`flux` and `kubernetes` cannot be used together',
        ),
      },
    ]);
  });
});
