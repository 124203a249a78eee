import {
  act,
  fireEvent,
  screen,
  waitFor,
  within,
} from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  Decision,
  Promotion,
  RetryPreview,
} from '@promotions/backstage-plugin-promotions-common';
import { straightBoard } from '../../__testUtils__/boards';
import { makeDetails, makePromotion } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity, renderPage } from '../../__testUtils__/render';
import { RetryButton } from './RetryButton';

const failed = makePromotion('prod', 'brave-otter', { phase: 'Failed' });
const created = { ...failed, id: 'second', retryOf: failed.id };
const start = { continuesAt: { id: 'step-4', uses: 'git-push' }, message: '' };

function decision(changes: Partial<Decision> = {}): Decision {
  return { ...failed.decision, verdict: 'Eligible', ...changes };
}

const frozen = (verdict: 'Waiting' | 'Blocked') =>
  decision({
    verdict,
    requirements: [
      {
        id: 'freeze/year-end',
        kind: 'freeze',
        status: verdict === 'Waiting' ? 'Waiting' : 'Unmet',
        message: 'Frozen for the year end.',
      },
    ],
  });

function render(preview: Partial<RetryPreview>, promotion: Promotion = failed) {
  const onRetried = jest.fn();
  const previewRetry = jest.fn(async () => ({ permitted: true, ...preview }));
  const retryPromotion = jest.fn(async () => ({
    outcome: 'created' as const,
    promotion: created,
    decision: decision(),
    steps: [],
  }));
  const { actions } = renderOnEntity(
    <div data-testid="place">
      <RetryButton promotion={promotion} onRetried={onRetried} />
    </div>,
    { previewRetry, retryPromotion },
  );
  return { onRetried, previewRetry, retryPromotion, actions };
}

const click = async (name: string) =>
  userEvent.click(await screen.findByRole('button', { name }));

describe('RetryButton', () => {
  it('says where it continues, and retries with one click', async () => {
    const { retryPromotion, onRetried, actions } = render({
      decision: decision(),
      effect: { kind: 'start' },
      start,
    });
    expect(await screen.findByText('Continues at git-push')).toBeVisible();
    await click('Retry in prod');
    await waitFor(() => expect(onRetried).toHaveBeenCalledWith(created));
    expect(retryPromotion.mock.calls).toEqual([
      [failed.id, { expect: 'start', request: true }],
    ]);
    expect(actions()).toMatchObject([{ action: 'retry', subject: 'prod' }]);
  });

  it('names a rollback, and says why it starts again', async () => {
    render(
      {
        decision: decision(),
        start: { restartReason: 'StepsChanged', message: '' },
      },
      { ...failed, rollback: { from: ['bad'] } },
    );
    await screen.findByRole('button', { name: 'Retry rollback in prod' });
    expect(
      screen.getByText('Starts from the beginning because the steps changed'),
    ).toBeVisible();
  });

  it('shows the requirements before requesting a retry that has to wait', async () => {
    const { retryPromotion } = render({ decision: frozen('Waiting'), start });
    await click('Request retry in prod');
    expect(await screen.findByRole('dialog')).toHaveTextContent('year end');
    expect(retryPromotion).not.toHaveBeenCalled();
    await click('Request retry');
    expect(retryPromotion).toHaveBeenCalledWith(failed.id, {
      expect: 'wait',
      request: true,
    });
  });

  it('binds the retry to the effect of its preview', async () => {
    const effect = { kind: 'wait' } as const;
    const { retryPromotion } = render({ decision: frozen('Waiting'), effect });
    await click('Request retry in prod');
    await click('Request retry');
    expect(retryPromotion).toHaveBeenCalledWith(failed.id, {
      request: true,
      expect: 'wait',
    });
  });

  it('requests an override explicitly', async () => {
    const blocked = frozen('Blocked');
    const { retryPromotion } = render({
      decision: blocked,
      start,
      overriders: [],
    });
    await click('Request retry in prod');
    await click('Request retry');
    expect(retryPromotion.mock.lastCall).toMatchObject([
      failed.id,
      { requestOverride: true },
    ]);
  });

  it('explains a blocked retry, and offers no way to submit it', async () => {
    render({ decision: frozen('Blocked') });
    await click('Retry blocked in prod');
    const dialog = await screen.findByRole('dialog');
    expect(dialog).toHaveTextContent('year end');
    expect(within(dialog).queryByRole('button', { name: /retry/i })).toBeNull();
  });

  it('asks before retrying a version that was rolled back', async () => {
    const warnings = [
      { kind: 'rolledBack', stage: 'dev', message: 'Rolled back in dev.' },
    ] as Decision['warnings'];
    const { retryPromotion } = render({
      decision: decision({ warnings }),
      start,
    });
    await click('Retry in prod');
    expect(retryPromotion).not.toHaveBeenCalled();
    await click('Retry anyway');
    expect(retryPromotion).toHaveBeenCalledTimes(1);
  });

  it('asks before overwriting an outside change', async () => {
    const { retryPromotion } = render({
      decision: decision({ overwrites: 'Sam changed prod.' }),
      start,
    });
    await click('Retry in prod');
    expect(screen.getByText('Sam changed prod.')).toBeVisible();
    await click('Retry anyway');
    expect(retryPromotion).toHaveBeenCalledTimes(1);
  });

  it('offers a plain retry once the requirements in the dialog are met', async () => {
    const { previewRetry } = render({ decision: frozen('Blocked') });
    await click('Retry blocked in prod');
    previewRetry.mockResolvedValue({ permitted: true, decision: decision() });
    fireEvent(document, new Event('visibilitychange'));
    expect(await screen.findByRole('button', { name: 'Retry' })).toBeVisible();
  });

  it('shows a conflict instead of the button', async () => {
    render({ conflict: 'Superseded by 3.0.0 in prod.' });
    await screen.findByText('Retry unavailable. Superseded by 3.0.0 in prod.');
    expect(screen.queryByRole('button')).toBeNull();
  });

  it('links to an existing retry', async () => {
    render({ existing: 'second' });
    expect(
      await screen.findByRole('link', { name: 'View retry' }),
    ).toHaveAttribute('href', '/promotions/runs/second');
  });

  it('shows why the request failed', async () => {
    const { retryPromotion } = render({ decision: decision(), start });
    retryPromotion.mockRejectedValue(new Error('prod is frozen.'));
    await click('Retry in prod');
    expect(await screen.findByRole('alert')).toHaveTextContent('is frozen');
  });

  it('renders nothing for a user who may not promote', async () => {
    const { previewRetry } = render({
      permitted: false,
      decision: decision(),
      start,
    });
    await waitFor(() => expect(previewRetry).toHaveReturned());
    await act(() => previewRetry.mock.results[0].value);
    expect(screen.getByTestId('place')).toBeEmptyDOMElement();
  });
});

it('the page of a retry says where it continued, and marks reused steps', async () => {
  const api = new FakePromotionsApi(straightBoard());
  const details = makeDetails({
    id: 'second',
    retryOf: 'first',
    retryStart: start,
  });
  const [first, ...rest] = details.steps;
  const steps = [{ ...first, attempts: 1, reusedFrom: 'first' }, ...rest];
  api.promotions.set('second', { ...details, steps });
  renderPage('/promotions/runs/second', api);
  expect(await screen.findByText('Continues at git-push')).toBeVisible();
  const step = within(await screen.findByTestId(`step-${first.id}`));
  await userEvent.click(step.getByRole('button', { name: /Reused/ }));
  expect(step.getByRole('link', { name: 'View original log' })).toHaveAttribute(
    'href',
    '/promotions/runs/first',
  );
});
