import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  BOB,
  JANE,
  ago,
  makeApproval,
  makeApprovalRequirement,
  makeDecision,
  makeDetails,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { findRequest } from '../../__testUtils__/openPanel';
import { renderPage } from '../../__testUtils__/render';

const request = makeDetails({
  id: 'one',
  pipeline: { ...makeDetails().pipeline, id: 'pipeline-guarded' },
  phase: 'Pending',
  startedAt: undefined,
  requestedBy: BOB,
});

it("approves on the request's page, below the change and the cause of a stale approval", async () => {
  const change = {
    path: 'steps.step-3.with.message',
    label: 'Step 3 (git-commit): message',
    after: '"Ship"',
  };
  const ignored = [
    {
      ...makeApproval(JANE),
      plan: 'old',
      stale: true,
      why: 'Stale.',
      changes: [change],
    },
  ];
  const decision = makeDecision(
    'prod',
    'calm-fox',
    [makeApprovalRequirement({ ignored })],
    { plan: 'new' },
  );
  const api = new FakePromotionsApi(
    guardedBoard({ queue: [request], suggestion: decision }),
  );
  api.promotions.set('one', request);
  const approve = jest.spyOn(api, 'approve');
  renderPage('/promotions/runs/one', api);

  const view = await findRequest();
  const button = await view.findByRole('button', { name: /^Approve/ });
  expect(screen.getByRole('article', { name: 'Request' })).toHaveTextContent(
    /6\.5\.1.*6\.6\.0.*Step 3 \(git-commit\): message.*RejectApprove/,
  );
  expect(
    screen.getByRole('article', { name: 'Request' }),
  ).not.toHaveTextContent('step-3');
  await userEvent.click(button);
  expect(approve.mock.lastCall).toMatchObject([
    'pipeline-guarded',
    { stage: 'prod', freight: 'id-of-calm-fox', plan: 'new' },
  ]);
  expect(await view.findByText('2 of 2 approved')).toBeVisible();
});

it('calls a request that a user has withdrawn withdrawn, not aborted', async () => {
  const api = new FakePromotionsApi(guardedBoard());
  api.promotions.set('one', {
    ...request,
    phase: 'Aborted',
    finishedAt: ago(0),
    abortRequestedBy: BOB,
  });
  renderPage('/promotions/runs/one', api);
  expect(await screen.findByText('Withdrawn')).toBeVisible();
  expect(screen.getByText('Request withdrawn')).toBeVisible();
  expect(screen.queryByText(/abort/i)).toBeNull();
});
