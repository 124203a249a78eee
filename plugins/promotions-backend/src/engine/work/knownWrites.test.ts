import { stage } from '@promotions/testkit/fixtures';
import { Environments } from '../../outbound/environments/Environments';
import { configuredEnvironments } from '../../service/config/rules';
import { writesToEnvironment } from './knownWrites';

const repositories = [{ url: 'https://registry.example/prod/*' }];
const environments = new Environments(
  configuredEnvironments([{ name: 'production', owns: { repositories } }]),
);
const pipeline = { id: 'L1', name: 'a', entityRef: 'component:default/a' };

it.each([
  ['registry.example/prod/shop', true],
  ['registry.example/test/shop', false],
])('a copy to %s writes to the environment: %s', (to, expected) => {
  const step = {
    id: 'copy',
    uses: 'oci-copy',
    with: { from: 'registry.example/shop', to },
    continueOnError: false,
    retry: {},
  };
  const promotion = { vars: {}, steps: [step], manual: false };
  expect(
    writesToEnvironment(
      environments,
      { ...stage('a'), promotion },
      pipeline,
      () => ({ writes: () => 'artifacts' }),
    ),
  ).toBe(expected);
});
