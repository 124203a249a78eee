import { describeFluxSettings } from './fluxSettings';
import { PipelineStage } from './model';

it.each([
  [{}, 'release.yaml', undefined],
  [
    { upgrade: { disableWait: 'true' } },
    'release.yaml',
    'Remove `upgrade.disableWait` from the HelmRelease shop in release.yaml',
  ],
  [
    { test: { ignoreFailures: 'true' } },
    'release.yaml',
    'A failed Helm test counts as ready in prod',
  ],
  [{ suspend: 'true' }, 'release.yaml', 'wait until you resume'],
  [{}, 'chart/values.yaml', 'reconcileStrategy: Revision'],
  [
    { chart: { spec: { reconcileStrategy: 'Revision' } } },
    'chart/values.yaml',
    undefined,
  ],
])(
  'checks a HelmRelease with %j whose version is in %s',
  (spec, path, note) => {
    const manifest = { file: 'release.yaml', value: { spec } };
    const release = {
      kind: 'HelmRelease',
      name: 'shop',
      manifest,
      folders: ['chart'],
      valueFiles: [],
    };
    const stage = { name: 'prod', controllers: [release], fields: [{ path }] };
    const expected = (note ? [note] : []).map(it =>
      expect.stringContaining(it),
    );
    expect(describeFluxSettings(stage as unknown as PipelineStage)).toEqual(
      expected,
    );
  },
);
