import { NotAllowedError, NotFoundError } from '@backstage/errors';
import { act, screen, within } from '@testing-library/react';
import { straightBoard } from '../../__testUtils__/boards';
import { makePromotion } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from './PromotionsTab';

describe('PromotionsTab polling', () => {
  it('shows promotions started by other users', async () => {
    const board = straightBoard();
    const api = new FakePromotionsApi(board);
    renderOnEntity(<PromotionsTab />, api);
    await screen.findByRole('article', { name: 'staging' });
    api.boards.set('pipeline-podinfo', {
      ...board,
      stages: board.stages.map(stage =>
        stage.name === 'staging'
          ? { ...stage, promotion: makePromotion('staging', 'calm-fox') }
          : stage,
      ),
    });
    expect(await screen.findByText('Promoting')).toBeVisible();
    expect(
      within(screen.getByRole('article', { name: 'staging' })).queryByRole(
        'button',
        { name: 'Promote 6.6.0 to staging' },
      ),
    ).not.toBeInTheDocument();
  });

  it('warns once while the backend hangs, and then recovers', async () => {
    const api = new FakePromotionsApi(straightBoard());
    renderOnEntity(<PromotionsTab />, api);
    await screen.findByRole('region', { name: 'History' });
    const hanging = (['getBoard', 'listPipelines'] as const).map(method =>
      jest.spyOn(api, method).mockReturnValue(new Promise<never>(() => {})),
    );
    await act(() => jest.advanceTimersByTimeAsync(60_000));
    expect(screen.getAllByText(/out of date/)).toHaveLength(1);
    hanging.forEach(spy => spy.mockRestore());
    await act(() => jest.advanceTimersByTimeAsync(90_000));
    expect(screen.queryByText(/out of date/)).toBeNull();
  });

  it.each([new NotAllowedError('Refused.'), new NotFoundError('Refused.')])(
    'shows a $name instead of out-of-date data',
    async error => {
      const api = new FakePromotionsApi(straightBoard());
      renderOnEntity(<PromotionsTab />, api);
      await screen.findByRole('article', { name: 'staging' });
      jest.spyOn(api, 'getBoard').mockRejectedValue(error);
      await act(() => jest.advanceTimersByTimeAsync(60_000));
      expect(screen.queryByText(/out of date/)).toBeNull();
      expect(screen.queryByRole('article', { name: 'staging' })).toBeNull();
      expect(screen.getByText(/permission|not found/i)).toBeVisible();
    },
  );

  it('retains its data and warns when a poll fails', async () => {
    const api = new FakePromotionsApi(straightBoard());
    renderOnEntity(<PromotionsTab />, api);
    await screen.findByRole('article', { name: 'staging' });
    jest.spyOn(api, 'getBoard').mockRejectedValue(new Error('gone'));
    expect(
      await screen.findByText(/^Update failed. This page may be out of date/),
    ).toBeVisible();
    expect(screen.getByRole('article', { name: 'staging' })).toBeVisible();
  });
});
