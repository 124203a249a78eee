import { Route } from 'playwright-core';
import {
  Board,
  BoardStage,
  Condition,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { TestPipeline, stageAfter } from '../TestPipeline';
import { scene } from './scenes';
import { DIALOG, press, Screen, tabOf } from './Screen';

const TAB = tabOf('giftwrap');

/** Every stage runs 1.0.0; staging was rolled back from 1.1.0. */
const rolledBack = scene(async demo => {
  const pipeline = await TestPipeline.create(demo, 'giftwrap', [
    stageAfter([], 'staging'),
    ...['prod', 'eu', 'us'].map(name => stageAfter(['staging'], name)),
  ]);
  const good = await pipeline.addVersion('1.0.0');
  for (const stage of ['staging', 'prod', 'eu', 'us']) {
    await pipeline.ship(good, stage);
  }
  const bad = await pipeline.addVersion('1.1.0');
  await pipeline.ship(bad, 'staging');
  return { bad, rollback: await pipeline.ship(good, 'staging') };
});

/** Changes the responses of one route, to simulate what a controller causes. */
function simulate<T>(path: RegExp, change: (body: T) => T) {
  return async (route: Route) => {
    if (!path.test(new URL(route.request().url()).pathname)) {
      return route.continue();
    }
    const response = await route.fetch();
    return route.fulfill({ response, json: change(await response.json()) });
  };
}

function condition(
  stage: string,
  at: string,
  fields: Partial<Condition>,
): Condition {
  return {
    stage,
    type: 'RolledBack',
    status: 'False',
    source: 'promotions',
    observedAt: at,
    lastTransitionAt: at,
    ...fields,
  };
}

const UNHEALTHY = {
  type: 'Healthy',
  source: 'probe:http',
  message: 'HTTP 503',
};

/** 1.1.0 fails in three ways: in its promotion, its deployment and its health. */
const failures = simulate<Board>(/\/board$/, board => {
  const [bad, good] = board.freight.map(({ id }) => id);
  const changes = ({
    name,
    current,
    run,
    lastPromotion,
  }: BoardStage): Partial<BoardStage> => {
    const at = current[0].since;
    const runsBad = { current: [{ ...current[0], freight: bad }] };
    switch (name) {
      case 'prod':
        return {
          lastPromotion: lastPromotion && {
            ...lastPromotion,
            freight: [bad],
            phase: 'Failed',
            finishedAt: at,
            desiredState: 'Changed',
            message: 'The PreSync hook migrate failed.',
          },
          conditions: [
            condition(name, at, { ...UNHEALTHY, freight: bad }),
            condition(name, at, {
              status: 'Unknown',
              reason: 'GracePeriod',
              freight: bad,
              message: 'prod will be rolled back if this lasts for 1m.',
            }),
          ],
        };
      case 'eu':
        return {
          ...runsBad,
          run: run && {
            ...run,
            freight: bad,
            state: 'Failed',
            deploy: 'Failed',
            verification: 'Pending',
            message: 'The image could not be pulled.',
          },
          targets: [
            {
              name,
              labels: {},
              state: {
                stage: name,
                target: name,
                revision: '1.1.0',
                phase: 'Failed',
                freight: bad,
                running: good,
                drift: false,
                at,
                receivedAt: at,
              },
            },
          ],
        };
      case 'us':
        return {
          healthy: ['Healthy'],
          conditions: [
            condition(name, at, UNHEALTHY),
            condition(name, at, {
              reason: 'NotPossible',
              freight: good,
              message: 'us has already been rolled back once.',
            }),
          ],
        };
      default:
        return {};
    }
  };
  const stages = board.stages.map(stage => ({ ...stage, ...changes(stage) }));
  return { ...board, stages };
});

const automatic = simulate<PromotionDetails>(
  /\/promotions\/promotions\/\w+$/,
  promotion => {
    const { stage, createdAt: since, replaces } = promotion;
    return {
      ...promotion,
      trigger: 'policy',
      requestedBy: 'policy:self-healing',
      rollback: {
        from: replaces.map(({ id }) => id),
        evidence: {
          cause: 'health',
          since,
          message: '1.1.0 is unhealthy in staging.',
          condition: condition(stage, since, UNHEALTHY),
        },
      },
    };
  },
);

/** Rolled-back versions, and versions that failed to arrive. */
export const rollbackScreens: Screen[] = [
  {
    name: 'rollback tab',
    path: rolledBack(TAB),
    ready: 'text=is skipped',
  },
  {
    name: 'rollback version',
    path: rolledBack(({ bad }) => `${TAB}?freight=${bad}`),
    ready: 'text=1.1.0 was rolled back',
  },
  {
    name: 'rollback warning',
    path: rolledBack(({ bad }) => `${TAB}?freight=${bad}`),
    act: press('Promote 1.1.0 to prod'),
    ready: `${DIALOG} >> text=Promote anyway`,
  },
  {
    name: 'rollback failures',
    path: rolledBack(TAB),
    mockApi: failures,
    ready: 'text=Restore 1.0.0',
  },
  ...['prod', 'eu'].map(stage => ({
    name: `rollback panel ${stage}`,
    path: rolledBack(`${TAB}?stage=${stage}&view=now`),
    mockApi: failures,
    ready: `${DIALOG} >> text=of 1.1.0 failed`,
  })),
  {
    name: 'rollback evidence',
    path: rolledBack(({ rollback }) => `/promotions/runs/${rollback}`),
    mockApi: automatic,
    ready: 'text=Unhealthy since',
  },
];
