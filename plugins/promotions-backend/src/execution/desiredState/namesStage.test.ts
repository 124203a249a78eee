import { namesStage } from './namesStage';

it.each([
  ['overlays/prod/kustomization.yaml', 'prod', true],
  ['values-prod.yaml', 'prod', true],
  ['prod/eu/values.yaml', 'prod-eu', true],
  ['values.pre-prod.yaml', 'pre-prod', true],
  ['overlays/preprod/kustomization.yaml', 'prod', false],
  ['values-pre-prod.yaml', 'prod', false],
  ['apps/products/values.yaml', 'prod', false],
])('%s names %s: %s', (path, stage, expected) => {
  expect(namesStage(path, stage)).toBe(expected);
});
