import { component } from '../../__testUtils__/catalogFixture';

/** Version n waits n minutes, and needs at least n replicas. */
export const service = (
  version: number,
  more = '',
) => `apiVersion: promotions/v1alpha1
kind: PipelineTemplate
metadata: { name: service, version: ${version} }
spec:
  parameters:
    replicas: { type: integer, minimum: ${version}, default: 9 }
  stages:
    - { name: dev, targets: [{ name: '\${{ entity.metadata.name }}' }] }
    - { name: prod, gates: [{ wait: ${version}m }] }
    ${more}
`;

/** A component that uses the template. */
export const user = (name: string, parameters = {}) =>
  component(name, {
    'promotions/pipeline': 'service',
    'promotions/parameters': JSON.stringify(parameters),
  });
