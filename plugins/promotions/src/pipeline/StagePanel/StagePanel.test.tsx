import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { busyBoard, straightBoard } from '../../__testUtils__/boards';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

describe('StagePanel', () => {
  it('opens from the card and closes with Escape', async () => {
    renderOnEntity(<Stages />, new FakePromotionsApi(straightBoard()));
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
    await userEvent.click(panel.getByText('2 other requirements'));
    await waitFor(() => expect(panel.getAllByRole('listitem')).toHaveLength(3));
    expect(
      panel.getAllByRole('listitem').map(item => item.textContent),
    ).toEqual([
      expect.stringMatching(
        /^Needs soak timeWaitingIt has been in staging for 40 of 60 minutes\.for 40 min/,
      ),
      expect.stringMatching(/^Upstream verificationMet/),
      expect.stringMatching(/^Condition: staging-is-healthyChecked later/),
    ]);
  });

  it('clears freight of the soak requirement', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const clear = jest.spyOn(api, 'clearFreight');
    const panel = await openPanel(api, 'prod');
    await userEvent.click(
      panel.getByRole('button', {
        name: 'Skip upstream stages for 6.5.1 in prod',
      }),
    );
    await fill(
      panel.getByRole('textbox', { name: 'Reason' }),
      'Fixes the outage',
    );
    await userEvent.click(panel.getByRole('button', { name: 'Skip' }));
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
      panel.queryByRole('button', { name: /^Skip upstream stages/ }),
    ).not.toBeInTheDocument();
  });

  it('lifts a hold', async () => {
    const api = new FakePromotionsApi(busyBoard());
    const lift = jest.spyOn(api, 'liftHold');
    const panel = await openPanel(api, 'staging');
    await userEvent.click(
      panel.getByRole('button', {
        name: 'Resume automation for app in staging',
      }),
    );
    expect(lift).toHaveBeenCalledWith('pipeline-busy', {
      stage: 'staging',
      origin: 'app',
    });
    await waitFor(() =>
      expect(
        panel.queryByRole('button', { name: /^Resume automation/ }),
      ).not.toBeInTheDocument(),
    );
  });

  it('lists the conditions with their reasons', async () => {
    const panel = await openPanel(new FakePromotionsApi(busyBoard()), 'prod', {
      section: 'conditions',
    });
    expect(panel.getByText(/us reports 6.4.2-hotfix/)).toBeVisible();
    expect(panel.getByText('Not promoted')).toBeVisible();
    expect(panel.getAllByText(/Reported by the http check/)).toHaveLength(3);
  });

  it('opens the history of a condition from its chip', async () => {
    const panel = await openPanel(new FakePromotionsApi(busyBoard()), 'prod', {
      view: 'Status',
    });
    await userEvent.click(
      await panel.findByRole('button', { name: 'ErrorBudget unknown' }),
    );
    expect(
      panel.getByRole('button', { name: /^History of ErrorBudget/ }),
    ).toHaveAttribute('aria-expanded', 'true');
  });

  it.each([
    ['now', 'Status'],
    ['conditions', 'Status'],
    ['configuration', 'Status'],
    ['why', 'Requirements'],
    ['history', 'History'],
    ['runs', 'History'],
    ['constructor', 'Status'],
  ])('has four tabs, and opens view=%s on %s', async (view, tab) => {
    renderOnEntity(<Stages />, new FakePromotionsApi(straightBoard()), {
      search: `?stage=prod&view=${view}`,
    });
    expect(
      (await screen.findAllByRole('tab')).map(it => it.textContent),
    ).toEqual(['Status', 'Requirements', 'History', 'Help']);
    expect(screen.getByRole('tab', { selected: true })).toHaveTextContent(tab);
  });

  it('describes the configuration', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(straightBoard()),
      'prod',
      { section: 'configuration' },
    );
    expect(panel.getByText('app from staging')).toBeVisible();
    expect(
      panel.getByText(
        'staging-is-healthy: Healthy in staging is True, for at least 10 min, for the same version',
      ),
    ).toBeVisible();
    expect(panel.getByText('risk=high')).toBeVisible();
  });
});
