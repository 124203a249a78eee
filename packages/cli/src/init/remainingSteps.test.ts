import { remainingSteps } from './remainingSteps';

const SHOP = 'component:default/shop';

function firstStep(kind: string, name: string, annotations = {}) {
  const manifest = { file: 'a.yaml', value: { metadata: { annotations } } };
  const generated = {
    stages: [{ name: 'dev', markers: [], object: { kind, name, manifest } }],
    app: {},
    report: {
      entityRef: SHOP,
      files: {},
      prerequisites: { modules: [], programs: [] },
    },
  };
  const args = [generated] as unknown as Parameters<typeof remainingSteps>;
  return remainingSteps(...args)[0];
}

it.each([
  [
    'Kustomization',
    'apps',
    `${SHOP} in the comma-separated list promotions.sharedWith`,
  ],
  ['Kustomization', 'shop-dev', `promotions.entityRef: ${SHOP}`],
  ['HelmRelease', 'web', `promotions.entityRef: ${SHOP}`],
])('names the annotation for the %s %s', (kind, name, annotation) => {
  expect(firstStep(kind, name)).toContain(annotation);
});

it('omits a Kustomization that is already shared with the component', () => {
  const annotations = {
    'promotions.sharedWith': `component:default/blog, ${SHOP}`,
    'promotions.stage': 'dev',
  };
  expect(firstStep('Kustomization', 'apps', annotations)).not.toContain(
    'Annotate',
  );
});
