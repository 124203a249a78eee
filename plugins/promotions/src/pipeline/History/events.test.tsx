import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotAllowedError } from '@backstage/errors';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  BOB,
  makeApproval,
  makeApprovalRequirement,
  makeDecision,
  makeEntry,
  makeOverride,
  makeRequirement,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

/** A decision recorded an hour ago. */
const recordedDecision = () =>
  makeDecision('prod', 'calm-fox', [
    makeRequirement('freeze/year-end', {
      kind: 'freeze',
      status: 'Overridden',
      message: 'bob has passed over it.',
      until: ago(30),
      override: makeOverride('freeze/year-end', { expiresAt: ago(30) }),
    }),
    makeApprovalRequirement(
      { approvals: [makeApproval(BOB)], missing: 0, count: 1 },
      { status: 'Met', message: 'bob has approved.', until: ago(10) },
    ),
  ]);

const started = () =>
  makeEntry('promotion.started', {
    actor: 'promotions',
    promotionId: 'promotion-1',
    message: 'The promotion of 6.6.0 to prod started.',
    data: { decision: recordedDecision() },
  });

const created = () =>
  makeEntry('promotion.created', {
    message: 'The promotion of 6.6.0 to prod was requested.',
    promotionId: 'promotion-1',
    data: { reason: 'Release of the week' },
  });

async function openHistory(api: FakePromotionsApi) {
  const panel = await openPanel(api, 'prod', { view: 'History' });
  await userEvent.click(panel.getByRole('switch', { name: 'Show all events' }));
  return panel;
}

function apiWith(...timeline: ReturnType<typeof makeEntry>[]) {
  const api = new FakePromotionsApi(guardedBoard());
  api.timeline = timeline;
  return api;
}

describe('stage event history', () => {
  it('shows the change, actor, time and reason', async () => {
    const panel = await openHistory(
      apiWith(
        started(),
        created(),
        makeEntry('stage.verified', { stage: 'staging' }),
      ),
    );
    const list = await panel.findByRole('list', {
      name: 'History of prod, newest first',
    });
    expect(
      within(list)
        .getAllByRole('listitem')
        .map(item => item.textContent),
    ).toEqual([
      expect.stringMatching(
        /^The promotion of 6.6.0 to prod started\.Promotions5 minutes ago6.6.0View promotion/,
      ),
      expect.stringMatching(
        /^The promotion of 6.6.0 to prod was requested\.Release of the week.*jane.*5 minutes ago6.6.0View promotion$/,
      ),
    ]);
    expect(
      panel.getAllByRole('link', {
        name: 'View promotion of 6.6.0 to prod',
      })[0],
    ).toHaveAttribute('href', '/promotions/runs/promotion-1');
  });

  it('expands the recorded decision', async () => {
    const panel = await openHistory(apiWith(started(), created()));
    const button = await panel.findByRole('button', {
      name: /^Requirements at start: The promotion of 6.6.0/,
    });
    expect(panel.queryByText('Freeze: year-end')).not.toBeInTheDocument();
    await userEvent.click(button);
    expect(button).toHaveAttribute('aria-expanded', 'true');
    const freeze = panel.getByText('Freeze: year-end').closest('li')!;
    expect(freeze).toHaveTextContent('Reason: The shop is down.');
    expect(freeze).toHaveTextContent(/valid until \w{3} \d+, \d{4}/);
    // A recorded decision has no countdowns.
    expect(freeze).not.toHaveTextContent(/valid for|for another|ending now/);
    const approval = panel.getByText('Approval: release').closest('li')!;
    expect(approval).toHaveTextContent('1 of 1 approved');
    expect(approval).toHaveTextContent(/bob approved/);
    await userEvent.click(button);
    expect(panel.queryByText('Freeze: year-end')).not.toBeInTheDocument();
  });

  it('appends older entries', async () => {
    const panel = await openHistory(
      apiWith(
        ...Array.from({ length: 25 }, (_, index) =>
          makeEntry('freight.created', { message: `Number ${index}.` }),
        ),
      ),
    );
    expect(await panel.findByText('Number 19.')).toBeVisible();
    expect(panel.queryByText('Number 20.')).not.toBeInTheDocument();
    const first = panel.getByText('Number 0.');
    await userEvent.click(
      panel.getByRole('button', { name: 'Load older events' }),
    );
    expect(await panel.findByText('Number 24.')).toBeVisible();
    expect(first).toBeVisible();
    expect(
      panel.queryByRole('button', { name: 'Load older events' }),
    ).not.toBeInTheDocument();
  });

  it('shows an empty state', async () => {
    const panel = await openHistory(apiWith());
    expect(await panel.findByText('No events yet.')).toBeVisible();
  });

  it('shows an error when access is denied', async () => {
    const api = apiWith();
    jest.spyOn(api, 'listTimeline').mockRejectedValue(new NotAllowedError(''));
    await openHistory(api);
    expect(await screen.findByText('Access denied')).toBeVisible();
  });
});

describe('pipeline event history', () => {
  it('shows stage names and filters by stage', async () => {
    const api = apiWith(
      started(),
      makeEntry('stage.verified', {
        stage: 'staging',
        message: '6.6.0 is verified.',
      }),
    );
    renderOnEntity(<PromotionsTab />, api);
    await userEvent.click(
      await screen.findByRole('switch', { name: 'Show all events' }),
    );
    const entries = within(
      await screen.findByRole('list', {
        name: 'Pipeline history, newest first',
      }),
    );
    expect(
      entries.getByText('6.6.0 is verified.').closest('li'),
    ).toHaveTextContent('jane5 minutes agostaging6.6.0');
    await userEvent.click(screen.getByRole('button', { name: /Stage$/ }));
    await userEvent.click(await screen.findByRole('option', { name: 'prod' }));
    expect(
      await screen.findByRole('list', {
        name: 'History of prod, newest first',
      }),
    ).toBeVisible();
    expect(screen.queryByText('6.6.0 is verified.')).not.toBeInTheDocument();
  });
});
