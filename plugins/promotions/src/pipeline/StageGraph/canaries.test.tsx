import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  BoardStage,
  BoardCanary,
} from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  makeCondition,
  makeServing,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const PAUSED: BoardCanary = {
  cluster: 'main',
  namespace: 'argocd',
  application: 'shop-prod',
  name: 'web',
  state: 'paused',
  revision: '7',
  step: 2,
  steps: 4,
  weight: 25,
  version: '6.5.1',
  stableVersion: '6.5.0',
  freight: ['f1'],
  action: 'continue',
};

async function card(canaries: BoardCanary[], prod: Partial<BoardStage> = {}) {
  const conditions = [
    makeCondition('prod', 'Healthy', {
      status: 'Unknown',
      diagnosis: { canaries },
    }),
  ];
  const runCanaryAction = jest.fn(async () => {});
  const api = new FakePromotionsApi(
    guardedBoard({ canaries, conditions, ...prod }),
  );
  renderOnEntity(<Stages />, Object.assign(api, { runCanaryAction }));
  const article = await screen.findByRole('article', { name: 'prod' });
  return { prod: within(article), runCanaryAction };
}

it('shows both versions, the step and the weight, and continues the step that it shows', async () => {
  const worker = {
    name: 'worker',
    state: 'analyzing',
    action: undefined,
  } as const;
  const { prod, runCanaryAction } = await card([
    { ...PAUSED, ...worker },
    PAUSED,
  ]);
  runCanaryAction.mockReturnValue(new Promise(() => {}));

  const [first, second] = within(
    prod.getByRole('list', { name: 'Rollouts in prod' }),
  ).getAllByRole('listitem');
  expect(first).toHaveTextContent(
    'Rollout webStep 2 of 46.5.1 25%6.5.0 75%Waiting for a person Continue',
  );
  expect(second).toHaveTextContent(/^Rollout worker.*Analysis running$/);
  await userEvent.dblClick(
    prod.getByRole('button', { name: 'Continue: Rollout web' }),
  );

  expect(runCanaryAction.mock.calls).toEqual([
    [
      expect.any(String),
      'prod',
      {
        action: 'continue',
        freight: 'f1',
        step: 2,
        revision: '7',
        application: 'shop-prod',
        rollout: 'web',
        state: 'paused',
      },
    ],
  ]);
});

it('leaves the traffic of an experiment to neither version', async () => {
  const { prod } = await card([{ ...PAUSED, stableWeight: 55 }]);

  expect(prod.getByRole('listitem', { name: 'Rollout web' })).toHaveTextContent(
    '6.5.1 25%6.5.0 55%',
  );
});

describe('without a traffic router', () => {
  const web = { ...PAUSED, weight: undefined };
  const serving = makeServing(['id-of-brave-otter'], {
    pods: [
      { freight: 'id-of-brave-otter', ready: 2, total: 2 },
      { freight: 'id-of-quiet-heron', ready: 1, total: 2 },
    ],
  });
  const PODS = '6.5.1 1 pod ready, 1 not ready6.5.0 2 pods ready';

  it('counts the pods of each version, and shows no percentage', async () => {
    const { prod } = await card([web], { serving });

    const item = prod.getByRole('listitem', { name: 'Rollout web' });
    expect(item).toHaveTextContent(`Step 2 of 4${PODS}Waiting`);
    expect(item).not.toHaveTextContent('%');
    expect(prod.queryByRole('meter')).toBeNull();
  });

  it('does not attribute the pods of the stage to one of several Rollouts', async () => {
    const { prod } = await card([web, { ...web, name: 'worker' }], { serving });

    expect(prod.getAllByText(/2 pods ready/)).toHaveLength(1);
    expect(prod.getByText('Pods in prod').parentElement).toHaveTextContent(
      PODS,
    );
  });
});

it('says why an action has failed', async () => {
  const { prod, runCanaryAction } = await card([
    { ...PAUSED, state: 'aborted', action: 'retry' },
  ]);
  runCanaryAction.mockRejectedValue(new Error('The Rollout has changed.'));

  await userEvent.click(prod.getByRole('button', { name: /^Retry/ }));

  expect(await prod.findByRole('alert')).toHaveTextContent('has changed');
});

it.each<[string, Partial<BoardCanary>, Partial<BoardStage>]>([
  ['in a freeze', { blocker: 'Frozen.' }, {}],
  ['without the permission', {}, { permissions: permissions() }],
])('has no button %s', async (_, canary, stage) => {
  const { prod } = await card([{ ...PAUSED, ...canary }], stage);

  expect(prod.getByText('Waiting for a person')).toBeInTheDocument();
  expect(prod.queryByRole('button', { name: /^Continue/ })).toBeNull();
});

it('says that two versions may run if it cannot read the Rollout', async () => {
  const { cluster, namespace, application } = PAUSED;
  const { prod } = await card([
    { cluster, namespace, application, state: 'suspended' },
  ]);

  expect(prod.getByText(/two versions may be running/)).toBeInTheDocument();
  expect(prod.queryByRole('meter')).toBeNull();
});
