import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { BoardCanary } from '@promotions/backstage-plugin-promotions-common/engine';
import { guardedBoard } from '../../__testUtils__/boards';
import { makeCondition, permissions } from '../../__testUtils__/build';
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
