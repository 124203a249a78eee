import { screen } from '@testing-library/react';
import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { straightBoard } from '../../__testUtils__/boards';
import { ago, makeCondition, makeDetails } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

const [newest, middle, old] = straightBoard().freight;

/** A promotion of 6.5.0 to prod. */
function open(changes: Partial<PromotionDetails>) {
  const api = new FakePromotionsApi(straightBoard());
  api.promotions.set(
    'one',
    makeDetails({
      id: 'one',
      freight: [old.id],
      freightDetails: [old],
      replaces: [middle],
      ...changes,
    }),
  );
  renderPage('/promotions/runs/one', api);
}

describe('rollback page', () => {
  it('names every version that is rolled back', async () => {
    open({ rollback: { from: [middle.id, newest.id] } });
    expect(await screen.findByText('Rollback from 6.5.1, 6.6.0')).toBeVisible();
    expect(screen.queryByText(/^A policy/)).toBeNull();
  });

  it.each([
    ['Running', 'Rolling back'],
    ['Failed', 'Rollback of prod failed'],
  ] as const)('calls it a rollback: %s', async (phase, status) => {
    open({ phase, rollback: { from: [middle.id] } });
    expect(await screen.findByText(status)).toBeVisible();
    expect(
      screen.getByRole('heading', { name: 'Rollback of prod to 6.5.0' }),
    ).toBeVisible();
  });

  it('shows the condition that a policy acted on', async () => {
    const condition = makeCondition('prod', 'Healthy', {
      status: 'False',
      message: 'HTTP 503',
    });
    open({
      rollback: {
        from: [middle.id],
        evidence: { cause: 'health', since: ago(3), message: '', condition },
      },
    });
    expect(
      await screen.findByText('Automatic rollback of prod from 6.5.1 to 6.5.0'),
    ).toBeVisible();
    expect(screen.getByLabelText('Evidence')).toHaveTextContent(
      /^Unhealthy since .+Healthy: False \(HTTP 503\), observed on /,
    );
  });

  it('shows a restore, and links to the failed promotion', async () => {
    open({
      replaces: [old],
      rollback: {
        from: [newest.id],
        evidence: {
          cause: 'promotion',
          since: ago(3),
          message: 'The hook failed.',
          promotionId: 'failed',
        },
      },
    });
    expect(
      await screen.findByText(
        'Automatic rollback of prod to 6.5.0 after 6.6.0 failed',
      ),
    ).toBeVisible();
    expect(
      screen.getByText('View failed promotion').closest('a'),
    ).toHaveAttribute('href', '/promotions/runs/failed');
  });
});

describe('page of a promotion that ended early', () => {
  it.each([
    ['promotion:two', 'Superseded by', 'Newer promotion'],
    ['promotion:', 'Superseded by', 'Newer version'],
    ['promotions', 'Ended', 'Automatically'],
  ])('does not show %s as a user', async (abortRequestedBy, term, value) => {
    open({ phase: 'Aborted', abortRequestedBy });
    expect((await screen.findByText(term)).nextSibling).toHaveTextContent(
      value,
    );
    expect(screen.queryByText('Abort requested by')).toBeNull();
  });

  it.each(['Failed', 'Aborted'] as const)(
    'reports a changed desired state: %s',
    async phase => {
      open({ phase, desiredState: 'Changed' });
      expect(await screen.findByText(/Git already has 6.5.0/)).toBeVisible();
    },
  );
});
