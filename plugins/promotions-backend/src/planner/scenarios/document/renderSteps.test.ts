import { z } from 'zod';
import {
  stages,
  strategyRegistry,
  errorsOf,
} from '@promotions/testkit/snapshots';
import {
  StepKind,
  parsePipelineDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { effectiveConfig } from '@promotions/backstage-plugin-promotions-common/internal';
import { promotionSteps } from '../../pass/promotions';

const URL = 'https://g.example.com/app';
const HELM = 'helm: { path: chart }';

const open = { schema: { config: z.looseObject({}) } };
const helm = z.looseObject({ namespace: z.string().optional() });
const registry = {
  ...strategyRegistry,
  steps: new Map<string, StepKind>([
    ...strategyRegistry.steps,
    ...['git-clone', 'git-clear', 'git-commit'].map(
      uses => [uses, open] as const,
    ),
    ['kustomize-set-image', open],
    ['kustomize-build', open],
    ['helm-template', { schema: { config: helm } }],
  ]),
};

const documentWith = (keys: string) =>
  stages(`
    - name: prod
      targets: [{ name: eu }]
      promotion: { strategy: render, repository: '${URL}', ${keys} }
  `);

/** The configuration of each step, by ID. */
function stepsOf(keys: string) {
  const { pipelines, errors } = parsePipelineDocument(
    documentWith(keys),
    registry,
  );
  expect(errors).toBeUndefined();
  const { steps } = pipelines![0].stages[0].promotion;
  return Object.fromEntries(steps.map(step => [step.id, step.with]));
}

describe('the render strategy', () => {
  it("renders the freight's commit to a branch named after the stage", () => {
    const images = [{ name: 'app', tag: 'a' }];
    const path = 'src/overlay';
    const branch = 'stage/${{ stage.name }}';
    expect(
      Object.entries(
        stepsOf(
          'kustomize: { path: overlay, images: [{ name: app, tag: a }] }',
        ),
      ),
    ).toEqual([
      ['clone-source', { url: URL, fromFreight: true, path: 'src' }],
      ['clone', { url: URL, branch, create: true, path: 'out' }],
      ['clear', { path: 'out' }],
      ['set-image', { path, images }],
      ['kustomize', { path, outPath: 'out', outLayout: 'flat' }],
      ['commit', { path: 'out' }],
      ['push', { path: 'out' }],
    ]);
  });

  it('resolves paths in the source and in the stage branch', () => {
    expect(
      stepsOf(
        `source: { repository: '${URL}-src', tag: v1 }, keep: [OWNERS], update: { path: v.yaml, set: { a: b } }, helm: { path: chart, valuesFiles: [v.yaml], outPath: all.yaml }`,
      ),
    ).toMatchObject({
      'clone-source': { url: `${URL}-src`, tag: 'v1' },
      clear: { keep: ['OWNERS'] },
      update: { path: 'src/v.yaml' },
      helm: {
        path: 'src/chart',
        valuesFiles: ['src/v.yaml'],
        releaseName: '${{ pipeline.name }}',
        outPath: 'out/all.yaml',
      },
    });
  });

  it('clears only `outPath`, without changing the steps that approvals cover', () => {
    const keys =
      "branch: main, forEachTarget: true, helm: { path: chart, outPath: 'apps/${{ target.name }}' }";
    expect(stepsOf(keys).clear).toEqual({ path: 'out' });
    const { pipelines } = parsePipelineDocument(documentWith(keys), registry);
    const steps = promotionSteps(pipelines![0].stages[0]);
    expect(effectiveConfig(steps, steps[2])).toEqual({
      path: 'out',
      only: './apps/${{ target.name }}',
    });
  });

  it('opens a pull request for the branch of each target', () => {
    expect(
      stepsOf(`${HELM}, forEachTarget: true, pullRequest: true, merge: true`),
    ).toMatchObject({
      push: { generateTargetBranch: true },
      'open-pr': { targetBranch: 'stage/${{ stage.name }}/${{ target.name }}' },
      'merge-pr': { commit: '${{ outputs.push.commit }}' },
    });
  });

  it.each([
    ['keep: []', /\.strategy .* requires the key `helm` or `kustomize`/],
    [`${HELM}, kustomize: { path: a }`, /\.kustomize .* cannot be used/],
    [`${HELM}, merge: true`, /\.merge .* only with `pullRequest: true`/],
    [`${HELM}, branch: main`, /\.branch .* would delete the source/],
    [`${HELM}, branch: a, source: { branch: a }`, /would delete the source/],
    [
      `${HELM}, branch: a, forEachTarget: true`,
      /\.branch .* each other's files/,
    ],
    ['helm: { path: a/b, outPath: a }, branch: main', /delete the source/],
    ['helm: { path: a, namespace: [] }', /\.helm\.namespace /],
    ['helm: { path: a, valuesFiles: [{}] }', /\.helm\.valuesFiles\[0\] /],
    [`${HELM}, source: main`, /\.source /],
  ])('rejects %s', (keys, error) => {
    expect(errorsOf(documentWith(keys), { registry })).toEqual([
      expect.stringMatching(error),
    ]);
  });
});
