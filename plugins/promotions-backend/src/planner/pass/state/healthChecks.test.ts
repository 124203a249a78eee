import { aCondition, aSnapshot } from '@promotions/testkit/snapshots';
import { declaredChecks } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  RunState,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { promotedStage, runs } from '../__testUtils__/line';
import { followHealthChecks } from './healthChecks';

function syncing(name: string) {
  const stage = promotedStage('prod');
  const config = { cluster: 'main', namespace: 'argocd', name };
  const [step] = stage.promotion.steps;
  stage.promotion.steps = [{ ...step, uses: 'argocd-sync', with: config }];
  return stage;
}

/** The promotion synced `shop`, and the document now names `other`. */
function edited(state: RunState, status: string) {
  const [{ watch }] = declaredChecks(syncing('shop'), {})!;
  const healthChecks = [{ ...watch, blocking: true }];
  const entry = { ...runs('prod', 'F1'), healthChecks };
  const run = { ...entry, startedAt: entry.since, deploy: 'Succeeded', state };
  return aSnapshot([syncing('other')], {
    current: [entry],
    runs: [run as unknown as StageRun],
    conditions: [aCondition('prod', watch.type, status)],
  });
}

describe('a health check whose step names another object', () => {
  it('follows once the release is verified', () => {
    const { current } = followHealthChecks(edited('Succeeded', 'Unknown'));
    expect(current[0].healthChecks).toMatchObject([
      { config: { name: 'other', promoted: { isMoved: true } } },
    ]);
  });

  it('drops its selector, which excludes a name', () => {
    const snapshot = edited('Succeeded', 'True');
    snapshot.current[0].healthChecks![0].config.selector = 'app=shop';
    const [check] = followHealthChecks(snapshot).current[0].healthChecks!;
    expect(check.config).not.toHaveProperty('selector');
  });

  it.each<[RunState, string]>([
    ['Progressing', 'Unknown'],
    ['Failed', 'Unknown'],
    ['Succeeded', 'False'],
  ])('stays while the run is %s and the condition is %s', (state, status) => {
    const snapshot = edited(state, status);
    expect(followHealthChecks(snapshot)).toEqual(snapshot);
  });
});
