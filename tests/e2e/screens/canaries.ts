import {
  Board,
  BoardStage,
  BoardCanary,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { withFindings } from '../../../plugins/promotions/src/__testUtils__/build/findings';
import { Screen, simulate, tabOf } from './Screen';
import { incident } from './situations';

/** Replaces the stages with one for each state of an Argo Rollout, because the demo has none. */
export const simulateCanaries = simulate<Board>(/\/board$/, board => {
  const prod = board.stages.find(({ name }) => name === 'prod')!;
  const at = board.at;
  const { freight } = prod.current[0];
  const index = board.freight.findIndex(({ id }) => id === freight);
  const [next, stable] = board.freight.slice(index);
  const target = 'eu';
  const stage = (name: string, fields: Partial<BoardCanary>): BoardStage => {
    const canary: BoardCanary = {
      cluster: 'main',
      namespace: 'argocd',
      application: `shop-${name}`,
      name: 'web',
      state: 'paused',
      revision: '7',
      since: at,
      step: 2,
      steps: 4,
      weight: 25,
      freight: [freight],
      target,
      version: freightVersion(next),
      stableVersion: freightVersion(stable),
      ...fields,
    };
    const isRollback = canary.action === 'finish';
    const report = {
      revision: freight,
      freight,
      running: stable.id,
      drift: false,
    };
    return {
      ...prod,
      name,
      findings: [],
      serving: undefined,
      upstreams: [],
      queue: [],
      suggestion: undefined,
      freezes: [],
      rollback: { ...prod.rollback!, verdict: 'Eligible', requirements: [] },
      links: [{ title: 'Argo CD', url: 'https://argocd.example.com' }],
      tasks: [],
      requiredTargets: 1,
      permissions: { ...prod.permissions, promote: true },
      canaries: [canary],
      run: {
        ...prod.run!,
        state: 'Progressing',
        deploy: 'Progressing',
        verification: 'Pending',
        promotionTasks: 'Pending',
      },
      lastPromotion: {
        ...prod.lastPromotion!,
        ...(isRollback && { rollbackOf: stable.id }),
      },
      targets: [
        {
          name: target,
          labels: {},
          state: {
            ...report,
            stage: name,
            target,
            phase: 'Started',
            at,
            receivedAt: at,
          },
        },
      ],
      healthy: ['Healthy'],
      conditions: [
        {
          type: 'Healthy',
          stage: name,
          target,
          source: 'probe:argocd',
          status: 'Unknown',
          observedAt: at,
          lastTransitionAt: at,
          diagnosis: { canaries: [canary] },
        },
      ],
    };
  };
  const until = new Date(Date.parse(at) + 9 * 60_000).toISOString();
  const stages = [
    stage('prod', { action: 'continue' }),
    stage('timed', { state: 'timed', until }),
    stage('aborted', {
      state: 'aborted',
      action: 'retry',
      weight: 0,
      step: undefined,
      message: 'Metric "success-rate" assessed Failed',
    }),
    stage('rollback', { action: 'finish' }),
    stage('no-api', {
      state: 'suspended',
      name: undefined,
      revision: undefined,
      step: undefined,
    }),
  ];
  return withFindings({ ...board, stages });
});

export const canaryScreens: Screen[] = [
  {
    name: 'canaries',
    path: incident(tabOf('lookbook')),
    mockApi: simulateCanaries,
    ready: 'text=Finish rollback',
  },
];
