import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { renderTestApp } from '@backstage/frontend-test-utils';
import { entityRouteRef } from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { promotionsApiRef } from '../../api';
import { promotionsPage } from '../../extensions/page';
import {
  makeDetails,
  makeLine,
  makeRunDetails,
  makeStep,
  makeTask,
  makeTaskDetails,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';

function openPage(api: FakePromotionsApi) {
  return renderTestApp({
    extensions: [promotionsPage],
    apis: [[promotionsApiRef, api], catalogApiMock()],
    mountedRoutes: { '/catalog/:namespace/:kind/:name': entityRouteRef },
    initialRouteEntries: ['/promotions/runs/one'],
  });
}

const smoke = makeTask('smoke');
const load = makeTask('load', {
  position: 1,
  state: 'Progressing',
  finishedAt: undefined,
  message: '40 of 60 requests answered.',
});
const announce = makeTask('announce', {
  phase: 'promotionTasks',
  state: 'Failed',
  blocking: false,
  message: 'HTTP 503',
});

function apiWith(changes: Parameters<typeof makeRunDetails>[0]) {
  const api = new FakePromotionsApi();
  const run = makeRunDetails(changes);
  api.runs.set(run.id, run);
  api.promotions.set(
    'one',
    makeDetails({ id: 'one', phase: 'Succeeded', run, tasks: run.tasks }),
  );
  return api;
}

async function findRun() {
  return within(
    await screen.findByRole('region', { name: 'Deployment and verification' }),
  );
}

describe('stage run of a promotion', () => {
  it('shows the measurements of a repeated task with their values', async () => {
    const at = (minutes: number) =>
      new Date(Date.now() + minutes * 60_000).toISOString();
    const task = makeTask('rate', {
      state: 'Progressing',
      finishedAt: undefined,
      message: '2 of 5 measurements, 1 failed, 1 error.',
      measurements: {
        count: 5,
        failureLimit: 1,
        errors: 1,
        nextAt: at(5),
        results: [
          { state: 'Succeeded', at: at(-3), value: '0.99' },
          { state: 'Failed', at: at(-2), value: '0.5' },
          { state: 'Errored', at: at(-1), message: 'Connection refused' },
        ],
      },
    });
    openPage(apiWith({ verification: 'Progressing', tasks: [task] }));
    const run = await findRun();
    const list = await run.findByRole('list', { name: 'Measurements of rate' });

    const [passed, failed, error] = within(list).getAllByRole('listitem');
    expect(passed).toHaveTextContent('Passed0.99');
    expect(failed).toHaveTextContent('Failed0.5');
    expect(error).toHaveTextContent(/^Error.*Connection refused$/);
    expect(run.getByTestId('task-rate')).toHaveTextContent(
      /2 of 5 measurements, 1 failed.*Next measurement in/,
    );
  });

  it('shows the phases and their tasks', async () => {
    openPage(
      apiWith({
        state: 'Progressing',
        verification: 'Progressing',
        promotionTasks: 'Pending',
        tasks: [load, smoke],
      }),
    );
    const run = await findRun();
    const verification = within(await run.findByTestId('phase-verification'));
    const [first, second] = verification.getAllByRole('listitem');
    expect(first).toHaveTextContent(/smoke.*http.*1 min.*Succeeded/);
    expect(second).toHaveTextContent(/load.*In progress/);
    expect(second).toHaveTextContent('40 of 60 requests answered.');
    expect(run.getByTestId('phase-deploy')).toHaveTextContent(
      'DeploymentSucceeded',
    );
  });

  it('omits the promotion tasks if there are none', async () => {
    openPage(apiWith({ promotionTasks: 'Succeeded', tasks: [smoke] }));
    const run = await findRun();
    await run.findByTestId('phase-verification');
    expect(run.queryByText(/promotion tasks/i)).not.toBeInTheDocument();
  });

  it('shows a task that did not run as skipped', async () => {
    openPage(apiWith({ tasks: [{ ...announce, state: 'Deprecated' }] }));
    const phase = await (await findRun()).findByTestId('phase-promotionTasks');
    expect(within(phase).getByTestId('task-announce')).toHaveTextContent(
      'Skipped',
    );
  });

  it('shows a failed task while others run and hides the rerun button', async () => {
    const failed = { ...smoke, state: 'Failed' as const, message: 'HTTP 500' };
    const message =
      'The verification task smoke (HTTP 500) failed; waiting for load.';
    openPage(
      apiWith({
        state: 'Progressing',
        verification: 'Progressing',
        promotionTasks: 'Pending',
        message,
        tasks: [failed, load],
        permissions: { rerun: [], abort: true },
      }),
    );
    const run = await findRun();
    expect(await run.findByText(message)).toBeVisible();
    expect(run.getByTestId('task-smoke')).toHaveTextContent(/Failed.*HTTP 500/);
    expect(run.getByTestId('task-load')).toHaveTextContent(/In progress/);
    expect(run.getByRole('button', { name: 'Abort' })).toBeVisible();
    expect(
      run.queryByRole('button', { name: 'Verify again' }),
    ).not.toBeInTheDocument();
  });

  it('shows a non-blocking failure as a warning', async () => {
    openPage(apiWith({ promotionTasks: 'Warning', tasks: [smoke, announce] }));
    const task = await (await findRun()).findByTestId('task-announce');
    expect(task).toHaveTextContent(/Non-blocking.*Succeeded with warnings/);
    expect(task).toHaveTextContent('HTTP 503');
  });

  it('marks a read-only task with the reason', async () => {
    const readOnly = 'This task is read-only, because it has changed.';
    openPage(apiWith({ tasks: [{ ...smoke, readOnly }] }));
    const label = await (await findRun()).findByText('Read-only');
    expect(label).toHaveAttribute('title', readOnly);
  });

  it('shows the error when a rerun fails', async () => {
    const api = apiWith({
      permissions: { rerun: ['promotionTasks'], abort: false },
    });
    jest
      .spyOn(api, 'rerun')
      .mockRejectedValue(new Error('Other freight runs there now.'));
    openPage(api);
    await userEvent.click(
      await (
        await findRun()
      ).findByRole('button', { name: 'Rerun promotion tasks' }),
    );
    expect(await screen.findByRole('alert')).toHaveTextContent(
      'Other freight runs there now.',
    );
  });

  it('aborts after confirmation', async () => {
    const api = apiWith({
      state: 'Progressing',
      verification: 'Progressing',
      tasks: [load],
      permissions: { rerun: [], abort: true },
    });
    openPage(api);
    const run = await findRun();
    await userEvent.click(await run.findByRole('button', { name: 'Abort' }));
    const dialog = within(await screen.findByRole('dialog'));
    await userEvent.click(dialog.getByRole('button', { name: 'Abort tasks' }));
    expect(await screen.findByText(/aborted by jane/i)).toBeVisible();
  });

  it('shows the steps and the log of a task', async () => {
    const api = apiWith({ tasks: [smoke] });
    api.tasks.set(
      smoke.id,
      makeTaskDetails(smoke, {
        steps: [
          makeStep(0, 'call', 'http', { state: 'Succeeded', attempts: 1 }),
        ],
      }),
    );
    api.logs.set(smoke.id, [makeLine('1', 0, 'GET /healthz answered 200.')]);
    openPage(api);
    const run = await findRun();
    await userEvent.click(await run.findByLabelText('Steps and logs of smoke'));
    await userEvent.click(await run.findByRole('button', { name: /^call/ }));
    expect(await run.findByText('GET /healthz answered 200.')).toBeVisible();
  });

  it('shows earlier rounds', async () => {
    const again = { ...smoke, id: 'task-smoke-2', round: 2 };
    openPage(
      apiWith({
        round: 2,
        tasks: [{ ...smoke, state: 'Failed', message: 'HTTP 500' }, again],
      }),
    );
    const run = await findRun();
    const earlier = await run.findByText('Attempt 1');
    expect(run.getByText('HTTP 500')).not.toBeVisible();
    await userEvent.click(earlier);
    expect(run.getByText('HTTP 500')).toBeVisible();
  });
});

describe('promotion steps', () => {
  it('groups steps by target and shows their declared names', async () => {
    const api = new FakePromotionsApi();
    const step = (index: number, target: string) =>
      makeStep(index, `set/write@${target}`, 'yaml-update', {
        target,
        bundle: 'set',
      });
    api.promotions.set(
      'one',
      makeDetails({ id: 'one', steps: [step(0, 'eu'), step(1, 'us')] }),
    );
    openPage(api);
    const steps = within(await screen.findByRole('region', { name: 'Steps' }));
    expect(
      steps.getAllByRole('heading', { level: 3 }).map(h => h.textContent),
    ).toEqual(['Target eu', 'Target us']);
    expect(steps.getAllByRole('listitem')[0]).toHaveTextContent(
      /set \/ write.*yaml-update/,
    );
  });

  it('appends new log lines', async () => {
    const api = new FakePromotionsApi();
    api.promotions.set('one', makeDetails({ id: 'one' }));
    api.writing.add('one');
    api.logs.set('one', [
      makeLine('1', 0, 'Cloning.'),
      makeLine('2', 1, 'Of another step.'),
    ]);
    openPage(api);
    await userEvent.click(await screen.findByRole('button', { name: /^repo/ }));
    expect(await screen.findByText('Cloning.')).toBeVisible();
    expect(
      within(screen.getByTestId('step-repo')).queryByText('Of another step.'),
    ).not.toBeInTheDocument();
    api.logs.set('one', [
      ...api.logs.get('one')!,
      makeLine('3', 0, 'The disk is nearly full.', { level: 'warn' }),
    ]);
    expect(await screen.findByText('The disk is nearly full.')).toBeVisible();
    expect(screen.getByText('Warning:')).toBeInTheDocument();
  });
});
