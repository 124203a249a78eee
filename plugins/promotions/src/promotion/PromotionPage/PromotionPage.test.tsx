import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotFoundError } from '@backstage/errors';
import { renderTestApp } from '@backstage/frontend-test-utils';
import { entityRouteRef } from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { promotionsApiRef } from '../../api';
import { promotionsPage } from '../../extensions/page';
import { frozenRequirements, guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  makeDecision,
  makeDetails,
  makeFreight,
  makeRequirement,
  makeStep,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';

const COMMIT = 'c'.repeat(40);

function openPage(api: FakePromotionsApi) {
  return renderTestApp({
    extensions: [promotionsPage],
    apis: [[promotionsApiRef, api], catalogApiMock()],
    mountedRoutes: { '/catalog/:namespace/:kind/:name': entityRouteRef },
    initialRouteEntries: ['/promotions/runs/one'],
  });
}

function apiWith(changes: Parameters<typeof makeDetails>[0] = {}) {
  const api = new FakePromotionsApi();
  api.promotions.set('one', makeDetails({ id: 'one', ...changes }));
  return api;
}

describe('PromotionPage', () => {
  it('shows the freight, requester, reason and decision', async () => {
    openPage(apiWith());
    expect(
      await screen.findByRole('heading', { name: '6.5.1 to prod' }),
    ).toBeVisible();
    await waitFor(() =>
      expect(document.title).toBe('6.5.1 to prod | Promotions'),
    );
    expect(screen.getByText('Release of the week')).toBeVisible();
    expect(screen.getByRole('link', { name: 'jane' })).toBeVisible();
    expect(screen.getByRole('row', { name: /^podinfo/ })).toHaveTextContent(
      '6.5.06.5.1',
    );
    const decision = within(
      screen.getByRole('region', { name: 'Requirements at start' }),
    );
    expect(decision.getAllByText('Met')).toHaveLength(1);
    expect(screen.getByRole('link', { name: /^Back to/ })).toHaveAttribute(
      'href',
      '/catalog/default/component/podinfo/promotions?pipeline=pipeline-podinfo',
    );
  });

  it('shows the current decision and countdowns of a pending promotion', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const [freight] = guardedBoard().freight;
    api.promotions.set(
      'one',
      makeDetails({
        id: 'one',
        phase: 'Pending',
        startedAt: undefined,
        pipeline: {
          id: 'pipeline-guarded',
          entityRef: 'component:default/podinfo',
          name: 'guarded',
        },
        freight: [freight.id],
        freightDetails: [freight],
        // Recorded at request time. The freeze has ended since.
        decision: makeDecision('prod', 'calm-fox', frozenRequirements()),
      }),
    );
    openPage(api);
    const now = within(
      await screen.findByRole('region', { name: 'Requirements' }),
    );
    expect(await now.findByText('Window closed: office-hours')).toBeVisible();
    expect(now.getByText(/^next update/)).toHaveTextContent(/in (30|29) min/);
    expect(now.queryByText('Freeze: year-end')).not.toBeInTheDocument();
    expect(
      screen.queryByRole('region', { name: 'Requirements at start' }),
    ).not.toBeInTheDocument();
  });

  it('falls back to the recorded decision when the current one is unavailable', async () => {
    openPage(
      apiWith({
        phase: 'Pending',
        startedAt: undefined,
        decision: makeDecision('prod', 'calm-fox', frozenRequirements()),
      }),
    );
    const recorded = within(
      await screen.findByRole('region', { name: 'Requirements at request' }),
    );
    expect(recorded.getByText('Frozen: year-end')).toBeVisible();
    expect(recorded.getByText(/^until/)).toHaveTextContent(/20\d\d/);
  });

  it('shows a replaced value that matches no version', async () => {
    openPage(apiWith({ replaces: [], replacesValue: 'hotfix' }));
    expect((await screen.findAllByText('hotfix'))[0]).toBeVisible();
  });

  it('shows the source version and reason of an automatic rollback', async () => {
    openPage(
      apiWith({
        rollbackOf: 'id-of-bad-newt',
        replaces: [makeFreight('bad-newt', '6.6.0')],
        trigger: 'policy',
        requestedBy: 'policy:safe',
        reason: '6.6.0 has lost its health in prod: Healthy is False.',
      }),
    );
    const title = await screen.findByText(
      'Automatic rollback of prod from 6.6.0 to 6.5.1',
    );
    expect(title.closest('.bui-Alert')).toHaveTextContent(
      '6.6.0 has lost its health in prod: Healthy is False.',
    );
  });

  it('updates the steps live', async () => {
    const api = apiWith();
    openPage(api);
    const steps = within(await screen.findByRole('region', { name: 'Steps' }));
    const [repo, update, commit] = steps.getAllByRole('listitem');
    expect(repo).toHaveTextContent(/repo.*git-clone.*3 sec.*Succeeded/);
    expect(repo).not.toHaveTextContent('Cloned main.');
    await userEvent.click(within(repo).getByRole('button', { name: /^repo/ }));
    expect(repo).toHaveTextContent('Cloned main.');
    expect(update).toHaveTextContent(/Running.*Trying again\..*2 attempts/);
    expect(update).toHaveAttribute('aria-current', 'step');
    expect(commit).toHaveTextContent('Not started');

    api.promotions.set(
      'one',
      makeDetails({
        id: 'one',
        phase: 'Succeeded',
        finishedAt: ago(0),
        steps: [
          makeStep(0, 'push', 'git-push', {
            state: 'Succeeded',
            output: { commit: COMMIT, branch: 'main' },
          }),
        ],
      }),
    );
    const commits = within(
      await screen.findByRole('region', { name: 'Git activity' }),
    );
    expect(commits.getByText(COMMIT.slice(0, 8))).toBeVisible();
    expect(
      screen.getAllByRole('status').map(status => status.textContent),
    ).toContain('Succeeded');
    expect(
      screen.queryByRole('button', { name: 'Abort' }),
    ).not.toBeInTheDocument();
  });

  it('shows the output of a step on demand', async () => {
    openPage(apiWith());
    await userEvent.click(await screen.findByRole('button', { name: /^repo/ }));
    const output = screen.getByText(/"path": "src"/);
    expect(output).not.toBeVisible();
    await userEvent.click(screen.getByLabelText('Output of repo'));
    expect(output).toBeVisible();
  });

  it("shows a step's pending approval", async () => {
    const asks = [
      makeDecision('prod', 'calm-fox', [
        makeRequirement('step:sign-off', {
          kind: 'approval',
          status: 'Waiting',
          message: 'Waits for 1 approval of release.',
        }),
      ]),
    ];
    const pipeline = { ...makeDetails().pipeline, id: 'pipeline-guarded' };
    const promotion = makeDetails({ id: 'one', pipeline, asks });
    const api = new FakePromotionsApi(guardedBoard({ promotion, asks }));
    api.promotions.set('one', promotion);
    openPage(api);
    const section = within(
      await screen.findByRole('region', { name: 'Approval required' }),
    );
    expect(section.getByText('Waits for 1 approval of release.')).toBeVisible();
  });

  it('links the pull request at the steps that open it and wait for it', async () => {
    const url = 'https://git.example.com/pull/12';
    openPage(
      apiWith({
        steps: [
          makeStep(0, 'pr', 'git-open-pr', {
            state: 'Succeeded',
            attempts: 1,
            output: { number: 12, url },
          }),
          makeStep(1, 'wait', 'git-wait-for-pr', { state: 'Running' }),
        ],
      }),
    );
    for (const part of [
      await screen.findByRole('region', { name: 'Git activity' }),
      screen.getByTestId('step-pr'),
      screen.getByTestId('step-wait'),
    ]) {
      expect(
        within(part).getByRole('link', { name: /^Pull request #12/ }),
      ).toHaveAttribute('href', url);
    }
  });

  it('links the CI job that a step started, if it has a web URL', async () => {
    const job = (index: number, jobUrl: string) =>
      makeStep(index, `job${index}`, 'http', {
        state: 'Succeeded',
        attempts: 1,
        output: { jobUrl },
      });
    openPage(
      apiWith({
        steps: [job(0, 'https://ci.example.com/7'), job(1, 'data:,7')],
      }),
    );
    expect(
      await screen.findByRole('link', { name: 'View job' }),
    ).toHaveAttribute('href', 'https://ci.example.com/7');
  });

  it('shows the short repository name of a commit', async () => {
    openPage(
      apiWith({
        steps: [
          makeStep(0, 'push', 'git-push', {
            state: 'Succeeded',
            attempts: 1,
            output: {
              commit: COMMIT,
              branch: 'main',
              repository: 'https://git.example.com:8443/shop/deploy.git',
            },
          }),
        ],
      }),
    );
    const commits = await screen.findByRole('region', { name: 'Git activity' });
    expect(commits).toHaveTextContent(/cccccccc\s*shop\/deploy · main/);
    expect(commits).not.toHaveTextContent('git.example.com');
  });

  it('aborts after confirmation', async () => {
    const api = apiWith();
    const abort = jest.spyOn(api, 'abortPromotion');
    openPage(api);
    await userEvent.click(await screen.findByRole('button', { name: 'Abort' }));
    const dialog = within(await screen.findByRole('dialog'));
    expect(abort).not.toHaveBeenCalled();
    await userEvent.click(
      dialog.getByRole('button', { name: 'Abort promotion' }),
    );
    expect(abort).toHaveBeenCalledWith('one');
    await waitFor(() =>
      expect(screen.queryByRole('dialog')).not.toBeInTheDocument(),
    );
    expect(await screen.findByText('Aborted')).toBeVisible();
  });

  it('hides the abort button without permission', async () => {
    openPage(apiWith({ permissions: { abort: false } }));
    await screen.findByRole('heading', { name: '6.5.1 to prod' });
    expect(
      screen.queryByRole('button', { name: 'Abort' }),
    ).not.toBeInTheDocument();
  });

  it('shows an error for an unknown promotion', async () => {
    const api = apiWith();
    jest
      .spyOn(api, 'getPromotion')
      .mockRejectedValue(new NotFoundError('No promotion one.'));
    openPage(api);
    expect(await screen.findByRole('alert')).toHaveTextContent('Not found');
  });
});
