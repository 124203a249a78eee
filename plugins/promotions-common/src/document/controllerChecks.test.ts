import { ConditionWatch } from '../model';
import { declaredChecks, earlyWatches } from './controllerChecks';
import { normalizeStage } from './normalize';

const SERVICES = ['migrations', 'api'];

const stage = normalizeStage(
  {
    name: 'dev',
    targets: SERVICES.map(name => ({ name })),
    promotion: {
      steps: SERVICES.map(name => ({
        uses: 'argocd-sync',
        with: { cluster: 'main', namespace: 'argocd', name },
      })),
    },
  },
  { origins: ['app'] },
);

const [migrations, api] = declaredChecks(stage, {})!.map(
  ({ watch }, n): ConditionWatch => ({
    ...watch,
    target: SERVICES[n],
    blocking: true,
  }),
);

it.each([
  ['before the first promotion', [], SERVICES],
  ['after a promotion that synced all', [migrations, api], []],
  ['after a promotion that skipped one', [api], ['migrations']],
  ['after a rename in the document', [{ ...api, type: 'Renamed' }], []],
])('watches the Applications without a check %s', (_, registered, names) => {
  expect(
    earlyWatches('shop', stage, registered).map(it => it.config.name),
  ).toEqual(names);
});
