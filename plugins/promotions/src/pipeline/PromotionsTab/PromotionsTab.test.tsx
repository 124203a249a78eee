import {
  act,
  fireEvent,
  screen,
  waitFor,
  within,
} from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotAllowedError } from '@backstage/errors';
import {
  brokenBoard,
  busyBoard,
  diamondBoard,
  straightBoard,
} from '../../__testUtils__/boards';
import {
  makeBoard,
  makePipeline,
  permissions,
  withFindings,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from './PromotionsTab';

const stage = (name: string) => screen.findByRole('article', { name });

describe('PromotionsTab', () => {
  it('shows the stages in order with their current versions', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(straightBoard()));
    const staging = within(await stage('staging'));
    // The entity's page already has this title.
    expect(screen.queryByRole('heading', { name: 'podinfo' })).toBeNull();
    expect(staging.getByText('6.5.1')).toBeVisible();
    expect(staging.getByText('Verified')).toBeVisible();
    expect(staging.getByText('after dev')).toBeInTheDocument();
    expect(
      within(screen.getByRole('region', { name: 'Stages' }))
        .getAllByRole('article')
        .map(article => article.dataset.stage),
    ).toEqual(['dev', 'staging', 'prod']);
  });

  it('shows only applicable buttons', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(straightBoard()));
    const staging = within(await stage('staging'));
    expect(
      staging.getByRole('button', { name: 'Promote 6.6.0 to staging' }),
    ).toBeVisible();

    // dev already runs the newest freight.
    expect(
      within(await stage('dev')).queryByRole('button', { name: /^Promote/ }),
    ).not.toBeInTheDocument();
  });

  it('explains a waiting stage and opens the details by keyboard', async () => {
    const board = straightBoard();
    const stages = board.stages.map(s => ({
      ...s,
      permissions: permissions(),
    }));
    renderOnEntity(
      <PromotionsTab />,
      new FakePromotionsApi({ ...board, stages }),
    );
    const prod = within(await stage('prod'));
    const button = prod.getByRole('button', {
      name: 'Why not? Requirements for 6.5.1 in prod',
    });
    expect(prod.getByText('Needs soak time').closest('li')).toHaveTextContent(
      /^Waiting: Needs soak time(20 min|19 min \d+ sec) left$/,
    );
    expect(
      prod.queryByRole('button', { name: /^Promote/ }),
    ).not.toBeInTheDocument();
    act(() => button.focus());
    await userEvent.keyboard('{Enter}');
    const panel = await screen.findByRole('dialog', { name: 'Stage prod' });
    expect(
      within(panel).getByRole('tab', { name: 'Requirements' }),
    ).toHaveAttribute('aria-selected', 'true');
  });

  it('explains what a diamond pipeline waits for', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(diamondBoard()));
    expect(await stage('prod')).toHaveTextContent(
      /Next6\.6\.0BlockedNot met: Not verified in staging-b1 of 2staging-b is unhealthy/,
    );
  });

  it('shows a notice without the promote permission', async () => {
    const board = straightBoard();
    const stages = board.stages.map(s => ({
      ...s,
      permissions: permissions(),
    }));
    renderOnEntity(
      <PromotionsTab />,
      new FakePromotionsApi({ ...board, stages }),
    );
    const staging = within(await stage('staging'));
    expect(
      staging.getByText('You do not have permission to promote 6.6.0.'),
    ).toBeVisible();
    expect(
      staging.queryByRole('button', { name: /^Promote/ }),
    ).not.toBeInTheDocument();
  });

  it('shows running, queued, held, drifted and failed states', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(busyBoard()));
    const staging = within(await stage('staging'));
    expect(staging.getByTestId('promotion-status')).toHaveTextContent(
      /^6.6.0.*Promoting/,
    );
    expect(await staging.findByText('Step 2 of 4')).toBeVisible();
    expect(
      staging.getByRole('progressbar', {
        name: 'Progress of the promotion to staging',
      }),
    ).toHaveAttribute('aria-valuenow', '25');
    expect(staging.getByText('Automation paused')).toBeVisible();
    expect(
      staging.getAllByRole('link', {
        name: 'View log of 6.6.0 in staging',
      })[0],
    ).toHaveAttribute('href', '/promotions/runs/promotion-staging-calm-fox');

    const prod = within(await stage('prod'));
    expect(prod.getByText(/^Promotion failed/)).toBeVisible();
    expect(prod.getByText(/the branch is protected/)).toBeVisible();
    expect(prod.getByText('Drifted')).toBeVisible();

    const checks = within(await stage('checks'));
    expect(checks.getByText('Deploys nothing')).toBeVisible();
    expect(
      checks.queryByRole('button', { name: /^Promote/ }),
    ).not.toBeInTheDocument();
  });

  it('lists each document error with its location', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(brokenBoard()));
    const alert = await screen.findByRole('alert');
    expect(alert).toHaveTextContent('The pipeline document has errors');
    expect(alert).toHaveTextContent(
      'The last valid document stays active until you fix the errors',
    );
    expect(
      within(alert).getByText(
        'spec.stages[1].freight[0].sources.stages[0] (line 14, column 42)',
      ),
    ).toBeVisible();
    expect(alert).toHaveTextContent(
      "There is no stage 'devv'. Name one of the stages of this pipeline.",
    );
    expect(
      within(alert).getByText('- { origin: app, sources: { stages: [devv] } }'),
    ).toBeVisible();
    expect(within(alert).getAllByRole('listitem')).toHaveLength(2);
    expect(await stage('dev')).toBeVisible();
  });

  it('warns of an outage without calling the document invalid', async () => {
    const board = brokenBoard();
    const message = 'HTTP 502. The last valid document stays in use.';
    board.pipeline.state = 'Active';
    board.pipeline.document = {
      ...board.pipeline.document,
      state: 'Good',
      errors: [{ path: '', line: 0, column: 0, message, transient: true }],
    };
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(board));
    expect(
      await screen.findByText('The pipeline document could not be read'),
    ).toBeVisible();
    expect(screen.getByText(message)).toBeVisible();
    expect(screen.queryByText(/Invalid document|has errors/)).toBeNull();
  });

  it('shows a notice when there has never been a valid document', async () => {
    const { document, ...rest } = brokenBoard().pipeline;
    renderOnEntity(
      <PromotionsTab />,
      new FakePromotionsApi(
        makeBoard([], [], {
          pipeline: {
            ...rest,
            document: { ...document, inForceSince: undefined },
          },
        }),
      ),
    );
    expect(await screen.findByRole('alert')).toHaveTextContent(
      'There is no valid document yet',
    );
  });

  it('shows an empty state without pipelines', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi());
    expect(
      await screen.findByRole('heading', { name: 'No pipeline yet' }),
    ).toBeVisible();
  });

  it('omits archived pipelines', async () => {
    renderOnEntity(
      <PromotionsTab />,
      new FakePromotionsApi({
        ...straightBoard(),
        pipeline: makePipeline('gone', { state: 'Archived' }),
      }),
    );
    expect(
      await screen.findByRole('heading', { name: 'No pipeline yet' }),
    ).toBeVisible();
  });

  it('shows an error when access is denied', async () => {
    const api = new FakePromotionsApi(straightBoard());
    jest
      .spyOn(api, 'listPipelines')
      .mockRejectedValue(new NotAllowedError('No.'));
    renderOnEntity(<PromotionsTab />, api);
    expect(await screen.findByRole('alert')).toHaveTextContent('Access denied');
  });

  it('shows an error and retries on demand', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const load = jest
      .spyOn(api, 'getBoard')
      .mockRejectedValue(new Error('The database is locked.'));
    renderOnEntity(<PromotionsTab />, api);
    expect(await screen.findByRole('alert')).toHaveTextContent(
      'The database is locked.',
    );
    // Click synchronously, before a poll removes the button.
    load.mockResolvedValue(withFindings(straightBoard())).mockClear();
    fireEvent.click(screen.getByRole('button', { name: 'Try again' }));
    expect(load).toHaveBeenCalledTimes(1);
    expect(await stage('dev')).toBeVisible();
    expect(screen.queryByRole('alert')).not.toBeInTheDocument();
  });

  it('refreshes the document and reports a failure', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const refresh = jest.spyOn(api, 'refreshPipeline');
    const { errorApi } = renderOnEntity(<PromotionsTab />, api);
    const button = await screen.findByRole('button', { name: 'Refresh' });
    await userEvent.click(button);
    expect(refresh).toHaveBeenCalledWith('pipeline-podinfo');
    await waitFor(() => expect(button).not.toHaveAttribute('data-pending'));

    refresh.mockRejectedValue(new Error('No answer from the repository.'));
    await userEvent.click(button);
    await waitFor(() => expect(errorApi.getErrors()).toHaveLength(1));
  });

  it('switches between pipelines', async () => {
    renderOnEntity(
      <PromotionsTab />,
      new FakePromotionsApi(straightBoard(), diamondBoard()),
    );
    await userEvent.click(
      await screen.findByRole('button', { name: /Pipeline/ }),
    );
    await userEvent.click(
      await screen.findByRole('option', { name: 'Diamond' }),
    );
    expect(await stage('staging-b')).toBeVisible();
  });

  it('links to the source of the document', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(straightBoard()));
    expect(
      await screen.findByRole('link', {
        name: 'Source of the pipeline podinfo',
      }),
    ).toHaveAttribute(
      'href',
      'https://git.example.com/podinfo/promotions.yaml',
    );
  });
});
