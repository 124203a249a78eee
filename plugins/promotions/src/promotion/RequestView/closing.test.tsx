import { ReactElement } from 'react';
import { useLocation, useNavigationType } from 'react-router-dom';
import { act, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeInboxItem, makePromotion } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { findRequest } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';
import { ApprovalsPage } from '../ApprovalsPage/ApprovalsPage';
import { RequestDialog } from './RequestDialog';

function Navigation() {
  const { search } = useLocation();
  return <p data-testid="navigation">{`${useNavigationType()}${search}`}</p>;
}

afterEach(() => jest.useRealTimers());

it.each<[string, ReactElement]>([
  ['tab', <Stages />],
  ['inbox', <ApprovalsPage />],
])('removes its history entry when it closes on the %s', async (_, page) => {
  const item = makeInboxItem();
  const api = new FakePromotionsApi(guardedBoard({ queue: [item.promotion!] }));
  api.inbox = [item];
  renderOnEntity(
    <>
      {page}
      <Navigation />
    </>,
    api,
  );
  await userEvent.click(
    await screen.findByLabelText(/^Review .*6.6.0 for prod/),
  );
  await findRequest();
  expect(screen.getByTestId('navigation')).toHaveTextContent(/^PUSH/);

  await userEvent.click(screen.getAllByRole('button', { name: 'Close' })[0]);
  await waitFor(() =>
    expect(screen.getByTestId('navigation')).toHaveTextContent(/^POP$/),
  );
});

it.each([
  ['Pending', true],
  ['Aborted', false],
] as const)('polls a request that is %s: %s', async (phase, polls) => {
  jest.useFakeTimers();
  const promotion = makePromotion('prod', 'calm-fox', {
    phase,
    startedAt: undefined,
    finishedAt: polls ? undefined : ago(1),
  });
  const board = guardedBoard({ queue: polls ? [promotion] : [] });
  const api = new FakePromotionsApi(board);
  api.released = [promotion];
  const subject = {
    pipelineId: board.pipeline.id,
    stage: 'prod',
    freight: promotion.freight,
  };
  renderOnEntity(
    <RequestDialog subject={subject} onChanged={() => {}} onClose={() => {}} />,
    api,
  );
  await findRequest();
  const getBoard = jest.spyOn(api, 'getBoard');
  await act(() => jest.advanceTimersByTimeAsync(10_000));
  expect(getBoard.mock.calls.length > 0).toBe(polls);
});
