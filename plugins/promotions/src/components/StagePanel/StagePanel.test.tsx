import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { busyBoard, straightBoard } from '../../__testUtils__/boards';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

describe('StagePanel', () => {
  it('opens from the card and closes with Escape', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(straightBoard()));
    await userEvent.click(
      await screen.findByRole('button', { name: 'Details of prod' }),
    );
    expect(
      await screen.findByRole('dialog', { name: 'Stage prod' }),
    ).toBeVisible();
    await userEvent.keyboard('{Escape}');
    await waitFor(() =>
      expect(screen.queryByRole('dialog')).not.toBeInTheDocument(),
    );
  });

  it('lists blocking requirements before the others', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(straightBoard()),
      'prod',
    );
    expect(panel.getAllByRole('listitem')).toHaveLength(1);
    await userEvent.click(panel.getByText('4 other requirements'));
    await waitFor(() => expect(panel.getAllByRole('listitem')).toHaveLength(5));
    expect(
      panel.getAllByRole('listitem').map(item => item.textContent),
    ).toEqual([
      expect.stringMatching(
        /^Long enough in earlier stagesWaitingIt has been in staging for 40 of 60 minutes\.for 40 min/,
      ),
      expect.stringMatching(/^Comes from the right sourceMet/),
      expect.stringMatching(/^Not rejectedMet/),
      expect.stringMatching(/^Verified in earlier stagesMet/),
      expect.stringMatching(/^Condition staging-is-healthyNot evaluated yet/),
    ]);
  });

  it('clears freight of the soak requirement', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const clear = jest.spyOn(api, 'clearFreight');
    const panel = await openPanel(api, 'prod');
    await userEvent.click(
      panel.getByRole('button', { name: 'Clear this version for prod: 6.5.1' }),
    );
    await userEvent.type(
      panel.getByRole('textbox', { name: 'Reason' }),
      'Fixes the outage',
    );
    await userEvent.click(panel.getByRole('button', { name: 'Clear' }));
    expect(clear).toHaveBeenCalledWith('pipeline-podinfo', {
      stage: 'prod',
      freight: 'id-of-quiet-heron',
      reason: 'Fixes the outage',
    });
  });

  it('hides the clear action without permission', async () => {
    const board = straightBoard();
    const stages = board.stages.map(stage => ({
      ...stage,
      permissions: { ...stage.permissions, clear: false },
    }));
    const panel = await openPanel(
      new FakePromotionsApi({ ...board, stages }),
      'prod',
    );
    expect(
      panel.queryByRole('button', { name: /^Clear this version/ }),
    ).not.toBeInTheDocument();
  });

  it('lifts a hold', async () => {
    const api = new FakePromotionsApi(busyBoard());
    const lift = jest.spyOn(api, 'liftHold');
    const panel = await openPanel(api, 'staging');
    await userEvent.click(
      panel.getByRole('button', {
        name: 'Resume automatic promotion of app to staging',
      }),
    );
    expect(lift).toHaveBeenCalledWith('pipeline-busy', {
      stage: 'staging',
      origin: 'app',
    });
    await waitFor(() =>
      expect(
        panel.queryByRole('button', { name: /^Resume automatic promotion/ }),
      ).not.toBeInTheDocument(),
    );
  });

  it('lists the conditions with their reasons', async () => {
    const panel = await openPanel(new FakePromotionsApi(busyBoard()), 'prod', {
      view: 'Conditions',
    });
    expect(
      panel.getByText(
        'NotPromoted: us reports 6.4.2-hotfix, which was not promoted to prod.',
      ),
    ).toBeVisible();
    expect(panel.getAllByText(/Source probe:http/)).toHaveLength(3);
  });

  it('opens the conditions tab from a condition chip', async () => {
    const panel = await openPanel(new FakePromotionsApi(busyBoard()), 'prod', {
      view: 'Now',
    });
    await userEvent.click(
      await panel.findByRole('button', { name: /^ErrorBudget: Unknown/ }),
    );
    expect(panel.getByRole('tab', { name: 'Conditions' })).toHaveAttribute(
      'aria-selected',
      'true',
    );
  });

  it('describes the configuration', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(straightBoard()),
      'prod',
      { view: 'Configuration' },
    );
    expect(panel.getByText('app, from staging')).toBeVisible();
    expect(
      panel.getByText(
        'staging-is-healthy: Healthy of staging is True, for at least 10 min, about the same version',
      ),
    ).toBeVisible();
    expect(panel.getByText('risk=high')).toBeVisible();
  });
});
