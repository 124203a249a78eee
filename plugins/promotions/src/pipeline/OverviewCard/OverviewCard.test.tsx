import { screen, within } from '@testing-library/react';
import { NotAllowedError } from '@backstage/errors';
import {
  brokenBoard,
  diamondBoard,
  guardedBoard,
  straightBoard,
} from '../../__testUtils__/boards';
import {
  ago,
  makeBoard,
  makeCondition,
  makeDecision,
  makeInboxItem,
  makePromotion,
  makeRequirement,
  makeRun,
  makeServing,
  makeStage,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { OverviewCard } from './OverviewCard';

describe('OverviewCard', () => {
  it('shows the version and status of each stage', async () => {
    renderOnEntity(<OverviewCard />, new FakePromotionsApi(straightBoard()));
    const line = within(
      await screen.findByRole('list', { name: 'Stages of podinfo' }),
    );
    expect(line.getAllByRole('listitem').map(item => item.textContent)).toEqual(
      [
        'dev6.6.0Verified',
        'staging6.5.1VerifiedNext6.6.0Ready',
        'prod6.5.0VerifiedNext6.5.1Waiting',
      ],
    );
    expect(line.getByRole('link', { name: 'prod' })).toHaveAttribute(
      'href',
      '/catalog/default/component/podinfo/promotions?pipeline=pipeline-podinfo&stage=prod',
    );
    expect(
      screen.getByRole('link', { name: 'View promotions' }),
    ).toHaveAttribute('href', '/catalog/default/component/podinfo/promotions');
  });

  it('names both versions during a rollout', async () => {
    const prod = makeStage('prod', 'calm-fox', {
      serving: makeServing(['id-of-quiet-heron']),
      run: makeRun('prod', 'calm-fox', {
        state: 'Progressing',
        deploy: 'Progressing',
      }),
    });
    renderOnEntity(<OverviewCard />, new FakePromotionsApi(guardedBoard(prod)));
    const badge = await screen.findByText('Deploying: 6.6.0');
    expect(badge.closest('li')).toHaveTextContent(/^prod6.5.1/);
  });

  it('marks a stage that runs a withdrawn version', async () => {
    const board = straightBoard();
    const withdrawn = { at: ago(5), reason: 'Gone.' };
    const freight = board.freight.map(item =>
      item.id === 'id-of-calm-fox' ? { ...item, withdrawn } : item,
    );
    renderOnEntity(
      <OverviewCard />,
      new FakePromotionsApi({ ...board, freight }),
    );
    expect(
      (await screen.findAllByText('Removed at source'))[0].closest('li'),
    ).toHaveTextContent(/^dev/);
  });

  it('shows the most urgent item', async () => {
    renderOnEntity(<OverviewCard />, new FakePromotionsApi(straightBoard()));
    expect(
      await screen.findByText('Ready to promote: 6.6.0 to staging'),
    ).toBeVisible();
    expect(screen.getByRole('link', { name: 'Open staging' })).toHaveAttribute(
      'href',
      '/catalog/default/component/podinfo/promotions?pipeline=pipeline-podinfo&stage=staging',
    );
  });

  it('shows a pending approval of the user', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    api.inbox = [makeInboxItem()];
    renderOnEntity(<OverviewCard />, api);
    expect(
      await screen.findByText(/^Needs your approval: 6.6.0 to prod/),
    ).toBeVisible();
    expect(screen.getByRole('link', { name: 'Review' })).toHaveAttribute(
      'href',
      '/promotions/approvals',
    );
  });

  it('shows a failure and links to its stage', async () => {
    const board = straightBoard();
    const stages = board.stages.map(stage =>
      stage.name === 'prod'
        ? {
            ...stage,
            run: makeRun('prod', 'brave-otter', {
              state: 'Failed',
              verification: 'Failed',
            }),
          }
        : stage,
    );
    renderOnEntity(
      <OverviewCard />,
      new FakePromotionsApi({ ...board, stages }),
    );
    expect(
      await screen.findByText(/^6.5.0 is not verified in prod/),
    ).toBeVisible();
    expect(screen.getByText('Verification failed')).toBeVisible();
    expect(screen.getByRole('link', { name: 'Open prod' })).toBeVisible();
  });

  it('keeps a failed promotion apart from the running version', async () => {
    const lastPromotion = makePromotion('prod', 'calm-fox', {
      phase: 'Failed',
    });
    const api = new FakePromotionsApi(guardedBoard({ lastPromotion }));
    renderOnEntity(<OverviewCard />, api);
    const prod = await screen.findByRole('link', { name: 'prod' });
    expect(prod.closest('li')).toHaveTextContent(
      'prod6.5.1Promotion failed: 6.6.0Verified',
    );
  });

  const queued = makePromotion('prod', 'calm-fox', { phase: 'Pending' });
  const unmet = makeRequirement('upstream', { status: 'Unmet' });
  it.each([
    ['Waiting', 'a queued promotion', { queue: [queued] }],
    [
      'Request outdated',
      'an outdated request',
      {
        queue: [
          { ...queued, request: { state: 'outdated' as const, since: ago(1) } },
        ],
      },
    ],
    [
      'Blocked',
      'a request with an unmet requirement',
      {
        queue: [queued],
        suggestion: makeDecision('prod', 'calm-fox', [unmet]),
      },
    ],
    [
      'Do not ship: 6.6.0 failed here',
      'a version that failed in the stage',
      {
        suggestion: makeDecision('prod', 'calm-fox'),
        failures: [
          {
            freight: 'id-of-calm-fox',
            at: ago(3),
            what: 'verification' as const,
            message: 'HTTP 500',
          },
        ],
      },
    ],
  ])('shows %s for %s', async (label, _, changes) => {
    const api = new FakePromotionsApi(guardedBoard(changes));
    renderOnEntity(<OverviewCard />, api);
    const prod = await screen.findByRole('link', { name: 'prod' });
    expect(prod.closest('li')).toHaveTextContent(`Next6.6.0${label}`);
  });

  it('mentions a rollback', async () => {
    const lastPromotion = makePromotion('prod', 'quiet-heron', {
      phase: 'Succeeded',
      rollback: { from: ['id-of-calm-fox'] },
    });
    const api = new FakePromotionsApi(guardedBoard({ lastPromotion }));
    renderOnEntity(<OverviewCard />, api);
    expect(await screen.findByText('Rolled back from 6.6.0')).toBeVisible();
  });

  it('calls a failed rollback a rollback', async () => {
    const lastPromotion = makePromotion('prod', 'brave-otter', {
      phase: 'Failed',
      rollback: { from: ['id-of-quiet-heron'] },
    });
    const api = new FakePromotionsApi(guardedBoard({ lastPromotion }));
    renderOnEntity(<OverviewCard />, api);
    expect(await screen.findByText('Rollback failed: 6.5.0')).toBeVisible();
    expect(
      screen.getByText(/^prod was not rolled back to 6.5.0/),
    ).toBeVisible();
    expect(screen.queryByText(/Promotion failed/)).toBeNull();
  });

  it('does not group an unhealthy stage with healthy ones', async () => {
    const stages = Array.from({ length: 13 }, (_, n) =>
      makeStage(`s${n}`, 'quiet-heron', {
        run: makeRun(`s${n}`, 'quiet-heron', {
          state: 'Progressing',
          deploy: 'Progressing',
        }),
        conditions: [
          makeCondition(`s${n}`, 'Healthy', {
            status: n === 5 ? 'False' : 'True',
          }),
        ],
      }),
    );
    const board = makeBoard(stages, straightBoard().freight);
    renderOnEntity(<OverviewCard />, new FakePromotionsApi(board));
    expect(await screen.findByText('Not healthy yet')).toBeVisible();
  });

  it('shows document errors', async () => {
    renderOnEntity(<OverviewCard />, new FakePromotionsApi(brokenBoard()));
    expect(
      await screen.findByText('Invalid pipeline document: 2 errors'),
    ).toBeVisible();
  });

  it('shows pipeline names when there are several', async () => {
    renderOnEntity(
      <OverviewCard />,
      new FakePromotionsApi(straightBoard(), diamondBoard()),
    );
    expect(
      await screen.findByRole('heading', { name: 'Diamond' }),
    ).toBeVisible();
    expect(await screen.findByText('Not healthy yet')).toBeVisible();
    expect(screen.getByRole('link', { name: 'Open staging-b' })).toBeVisible();
  });

  it('shows an error when access is denied', async () => {
    const api = new FakePromotionsApi(straightBoard());
    jest.spyOn(api, 'listPipelines').mockRejectedValue(new NotAllowedError(''));
    renderOnEntity(<OverviewCard />, api);
    expect(await screen.findByText('Access denied')).toBeVisible();
  });
});
