import { aCondition, aSnapshot } from '@promotions/testkit/snapshots';
import {
  EXTERNAL_CHECK_TYPES,
  declaredChecks,
  readVersionFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ConditionWatch } from '@promotions/backstage-plugin-promotions-common';
import { promotedStage, runs } from './__testUtils__/line';
import { planPass } from './planPass';

const TARGETS = ['eu', 'us'];

/** Two regions, each with the result of the external stage's check and of a promotion's. */
function takenOver(uses: 'argocd' | 'flux', source: string) {
  const stage = promotedStage('prod');
  const [step] = stage.promotion.steps;
  const config = { cluster: 'main', namespace: 'argocd', name: 'shop' };
  const sync = uses === 'argocd' ? 'argocd-sync' : 'flux-reconcile';
  stage.promotion.steps = [{ ...step, uses: sync, with: config }];
  stage.targets = TARGETS.map(name => ({ name, labels: {} }));
  const [{ watch }] = declaredChecks(stage, {})!;
  const checksOf = (type: string) =>
    TARGETS.map(target => ({ ...watch, type, target, blocking: true }));
  const resultOf = ({ type, target }: ConditionWatch, from: string) => ({
    ...aCondition('prod', type, 'True'),
    target,
    source: `${from}:${uses}`,
  });
  const external = checksOf(EXTERNAL_CHECK_TYPES[uses]);
  const promoted = checksOf(watch.type);
  const listResults = (healthChecks: ConditionWatch[], isExternal = false) => {
    const snapshot = aSnapshot([stage], {
      current: [
        {
          ...runs('prod', 'F1'),
          healthChecks,
          external: isExternal ? {} : undefined,
        },
      ],
      conditions: [
        ...external.map(it => resultOf(it, source)),
        ...promoted.map(it => resultOf(it, 'step')),
      ],
    });
    const now = new Date(snapshot.conditions[0].observedAt);
    const pass = planPass({ snapshot, now, newId: () => 'id' });
    const [shown, stored] = [
      readVersionFacts(snapshot, stage),
      pass.snapshot,
    ].map(({ conditions }) =>
      conditions.filter(it => it.source.endsWith(uses)).map(it => it.type),
    );
    return { shown, stored };
  };
  return { external, promoted, listResults };
}

const only = (checks: ConditionWatch[]) => {
  const types = checks.map(it => it.type);
  return { shown: types, stored: types };
};

describe.each([
  ['argocd', 'probe'],
  ['argocd', 'step'],
  ['flux', 'step'],
] as const)(
  'the %s check of a stage that was external (%s)',
  (uses, source) => {
    const { external, promoted, listResults } = takenOver(uses, source);

    it('stays until a promotion registers its own', () => {
      expect(listResults(external, true)).toEqual(only(external));
    });

    it('is then hidden at once, and deleted by the next pass', () => {
      expect(listResults(promoted)).toEqual(only(promoted));
    });
  },
);
