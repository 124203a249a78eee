import {
  aCondition,
  aPromotion,
  aSnapshot,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import { Workload } from '@promotions/backstage-plugin-promotions-common/internal';
import { promotedStage, runs } from './__testUtils__/line';
import { withLanding } from './landings';

const workload = (name: string, state?: Workload['state']): Workload => ({
  owner: 'shop',
  kind: 'Deployment',
  name,
  images: [`${name}:1`],
  state,
});

it.each<[string, string, Workload[], true | undefined]>([
  [
    'not ready, with a neighbor',
    'Unknown',
    [workload('web'), workload('other')],
    true,
  ],
  ['healthy', 'True', [workload('web'), workload('other')], undefined],
  ['not ready, without a neighbor', 'Unknown', [workload('web')], undefined],
  [
    'not ready, with visible pods',
    'Unknown',
    [workload('web', 'rolledOut'), workload('other', 'progressing')],
    undefined,
  ],
])(
  'notes whether a release that lands in a target that is %s may share its failure',
  (_, status, workloads, expected) => {
    const promotion = aPromotion('prod', 'f2', 'Running');
    const condition = aCondition('prod', 'Healthy', status, {
      diagnosis: { health: 'notReady' },
      lastTransitionAt: minutesAgo(2),
      workloads,
    });
    const stage = promotedStage('prod', { targets: [] });
    stage.healthy = ['Healthy'];
    stage.conditions = [
      {
        type: 'Healthy',
        uses: 'argocd',
        config: {},
        every: 1,
        ttl: 1,
        timeout: 1,
      },
    ];
    const artifacts = [
      { kind: 'image' as const, name: 'web', repository: 'web', tag: '1' },
    ];
    const snapshot = aSnapshot([stage], {
      freight: [someFreight('f1', { artifacts }), someFreight('f2')],
      current: [runs('prod', 'f1', minutesAgo(30))],
      conditions: [condition],
      promotions: [promotion],
    });

    const { promotions } = withLanding(snapshot, promotion, {
      state: 'landed',
      at: minutesAgo(1),
    });

    expect(promotions[0].landing).toMatchObject({ failing: [] });
    expect(promotions[0].landing?.sharesUnready).toBe(expected);
  },
);
