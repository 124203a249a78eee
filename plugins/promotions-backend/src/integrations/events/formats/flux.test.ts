import { aSender, helmRelease, kustomization } from '../__testUtils__/bodies';
import { readFlux } from './flux';

it.each([
  ['ArtifactFailed', 'kustomization path not found: stat ./prod', 'Failed'],
  ['ArtifactFailed', 'failed to download archive', undefined],
  ['ReconciliationFailed', 'admission webhook denied the request', 'Failed'],
  [
    'ReconciliationFailed',
    'dry-run failed: failed calling webhook: context deadline exceeded',
    undefined,
  ],
  ['HealthCheckFailed', 'context deadline exceeded', 'Failed'],
  ['UpgradeFailed', 'context canceled', undefined],
  ['HealthCheckFailed', 'pruning for deleted resource failed', undefined],
])('reads the error %s "%s" as %s', (reason, message, phase) => {
  const body = kustomization({ severity: 'error', reason, message });
  const ignored = `Flux event ${reason} does not report a deployment.`;
  const expected = phase ? { event: { phase } } : { ignored };
  expect(readFlux(body, aSender())).toMatchObject(expected);
});

it('rejects a misspelled value of promotions.awaitTests', () => {
  const metadata = { revision: '6.7.0', 'promotions.awaitTests': 'yes' };
  expect(() => readFlux(helmRelease({ metadata }), aSender())).toThrow(
    "must be 'true' or 'false'",
  );
});
