import { waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotAllowedError } from '@backstage/errors';
import { ConditionTransition } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeCondition } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';

const conditions = () => [
  makeCondition('prod', 'Healthy', { target: 'us' }),
  makeCondition('prod', 'Incident', {
    status: 'Unknown',
    reason: 'Expired',
    source: 'service:pager',
    expiresAt: ago(3),
  }),
  makeCondition('prod', 'Budget', { expiresAt: ago(-10) }),
];

const transitions = (): ConditionTransition[] => [
  {
    id: '2',
    at: ago(15),
    from: 'False',
    to: 'True',
    reason: 'Answered',
    source: 'probe:http',
  },
  { id: '1', at: ago(60), to: 'False', source: 'probe:http' },
];

const open = (api: FakePromotionsApi) =>
  openPanel(api, 'prod', { section: 'conditions' });

describe('the conditions in the panel', () => {
  it('name their target and reporter, without codes', async () => {
    const healthy = makeCondition('prod', 'Healthy', {
      target: 'us',
      reason: 'AsExpected',
      message: 'HTTP 200',
      source: 'probe:http',
    });
    const [, incident] = conditions();
    const panel = await open(
      new FakePromotionsApi(guardedBoard({ conditions: [healthy, incident] })),
    );
    const list = panel.getByText('Conditions').closest('details');
    expect(list).toHaveTextContent(
      /Incident.*Reported by service pager.*Healthy in us.*HTTP 200.*Reported by the http check/,
    );
    expect(list).not.toHaveTextContent(/expected|probe:/i);
  });

  it('include a failed one among the checks of the version', async () => {
    const down = makeCondition('prod', 'Healthy', { status: 'False' });
    const panel = await open(
      new FakePromotionsApi(
        guardedBoard({ conditions: [down], healthy: ['Healthy'] }),
      ),
    );
    expect(panel.getByRole('region', { name: /^Checks of/ })).toHaveTextContent(
      'Unhealthy',
    );
  });

  it('shows when conditions expire or have expired', async () => {
    const panel = await open(
      new FakePromotionsApi(guardedBoard({ conditions: conditions() })),
    );
    expect(panel.getByText(/^Valid/)).toHaveTextContent(
      /^Valid for another (10|9) min/,
    );
    expect(
      panel.getByText('Expired', { selector: 'p:has(time)' }),
    ).toHaveTextContent('Expired for 3 min');
  });

  it('loads the history on demand', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({ conditions: conditions() }),
    );
    api.transitions = transitions();
    const list = jest.spyOn(api, 'listConditionTransitions');
    const panel = await open(api);
    expect(list).not.toHaveBeenCalled();
    const button = panel.getByRole('button', {
      name: 'History of Healthy in us',
    });
    await userEvent.click(button);
    expect(button).toHaveAttribute('aria-expanded', 'true');
    const history = within(
      await panel.findByRole('list', { name: 'History of Healthy' }),
    );
    expect(
      history.getAllByRole('listitem').map(item => item.textContent),
    ).toEqual([
      expect.stringMatching(/^Changed from No to YesAnswered15 minutes ago/),
      expect.stringMatching(/^First reported as No1 hour ago/),
    ]);
    expect(list).toHaveBeenCalledWith('pipeline-guarded', 'prod', 'Healthy', {
      target: 'us',
      limit: 10,
    });
  });

  it('loads older history', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({ conditions: conditions() }),
    );
    api.transitions = Array.from({ length: 12 }, (_, index) => ({
      ...transitions()[0],
      id: String(index),
    }));
    const panel = await open(api);
    await userEvent.click(
      panel.getByRole('button', { name: 'History of Budget' }),
    );
    const history = within(
      await panel.findByRole('list', { name: 'History of Budget' }),
    );
    await userEvent.click(
      await panel.findByRole('button', { name: 'Load older changes' }),
    );
    // The list stays mounted while more is loaded.
    await waitFor(() =>
      expect(history.getAllByRole('listitem')).toHaveLength(12),
    );
  });

  it('shows an empty history and an access error', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({ conditions: conditions() }),
    );
    const panel = await open(api);
    await userEvent.click(
      panel.getByRole('button', { name: 'History of Budget' }),
    );
    expect(await panel.findByText('No status changes.')).toBeVisible();
    jest
      .spyOn(api, 'listConditionTransitions')
      .mockRejectedValue(new NotAllowedError(''));
    await userEvent.click(
      panel.getByRole('button', { name: 'History of Incident' }),
    );
    expect(await panel.findByText('Access denied')).toBeVisible();
  });
});
