import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  BoardStage,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { straightBoard } from '../../__testUtils__/boards';
import {
  ago,
  makeCondition,
  makeDecision,
  makeDetails,
  makePromotion,
  makeRunDetails,
  makeStep,
  makeTask,
  makeTaskDetails,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

const smoke = makeTask('smoke', { state: 'Failed', message: 'HTTP 500' });

const done = makeStep(0, 'push', 'git-push', {
  state: 'Succeeded',
  attempts: 1,
  startedAt: ago(6),
  finishedAt: ago(5),
  message: 'Pushed.',
});

/** 6.5.1 was released to staging, where 6.5.0 had been good. */
function open(
  release: Partial<PromotionDetails>,
  stage: Partial<BoardStage> = {},
) {
  const board = straightBoard();
  const api = new FakePromotionsApi({
    ...board,
    stages: board.stages.map(each =>
      each.name === 'staging' ? { ...each, ...stage } : each,
    ),
  });
  api.tasks.set(smoke.id, makeTaskDetails(smoke));
  if (release.run) {
    api.runs.set(release.run.id, makeRunDetails(release.run));
  }
  api.promotions.set(
    'one',
    makeDetails({
      id: 'one',
      stage: 'staging',
      freight: ['id-of-quiet-heron'],
      phase: 'Succeeded',
      finishedAt: ago(5),
      steps: [done],
      ...release,
    }),
  );
  renderPage('/promotions/runs/one', api);
  return api;
}

const badRun = makeRunDetails({
  tasks: [smoke],
  id: 'run-of-staging',
  stage: 'staging',
  state: 'Failed',
  verification: 'Failed',
  message: 'The verification task smoke failed: HTTP 500.',
  permissions: { rerun: ['verification'], abort: false },
});

const afterBadRun = { run: badRun, tasks: [smoke] };

const withRollback: Partial<BoardStage> = {
  run: { ...badRun, freight: 'id-of-quiet-heron' },
  rollback: makeDecision('staging', 'brave-otter'),
};

async function findFailure(title: string) {
  const alert = (await screen.findByText(title)).closest<HTMLElement>(
    '.bui-Alert',
  )!;
  return { alert, inside: within(alert) };
}

describe('release outcome', () => {
  it.each([
    ['unhealthy', 'Unhealthy', 'staging is unhealthy: Why.', 'danger'],
    [
      'stalled',
      'Stalled',
      'The release of 6.5.1 in staging is stalled: Why.',
      'warning',
    ],
  ] as const)(
    'is %s with its cause and the way back',
    async (kind, label, title, status) => {
      const problem = { kind, since: ago(1), message: 'Why.' };
      const run = makeRunDetails({
        id: 'run-of-staging',
        stage: 'staging',
        freight: 'id-of-quiet-heron',
        state: 'Progressing',
        deploy: 'Progressing',
        problem,
      });
      open({ run }, { ...withRollback, run });
      const { alert, inside } = await findFailure(title);
      expect(alert).toHaveAttribute('data-status', status);
      expect(/Check the rollout/.test(alert.textContent!)).toBe(
        kind === 'stalled',
      );
      expect(screen.getByText(label)).toBeVisible();
      expect(
        await inside.findByRole('button', { name: 'Roll back to 6.5.0' }),
      ).toBeVisible();
    },
  );

  it('leads with what blocks its pull request, as the card does', async () => {
    const mergeBlockers = [{ gate: 'freeze/year-end', message: 'Frozen.' }];
    const running = {
      id: 'one',
      phase: 'Running' as const,
      startedAt: ago(60),
      finishedAt: undefined,
      progress: { at: ago(1), milestone: '', mergeBlockers },
    };
    const pullRequest = makeCondition('staging', 'PullRequestOpen', {
      source: 'promotion:git-wait-for-pr',
    });
    open(running, {
      promotion: makePromotion('staging', 'quiet-heron', running),
      conditions: [pullRequest],
    });
    expect(
      await screen.findByText(/must not be merged yet: Frozen/),
    ).toBeVisible();
  });

  it('is a failure when verification fails after successful steps', async () => {
    const api = open(afterBadRun);
    const { alert, inside } = await findFailure(
      'Verification failed in staging',
    );
    expect(alert).toHaveAttribute('data-status', 'danger');
    // Shown once, although both the release and the task have the message.
    expect(alert).toHaveTextContent(
      /The verification task smoke failed: HTTP 500\.\s*smoke(?!:)/,
    );
    expect(
      screen.getAllByRole('status').map(status => status.textContent),
    ).toContain('Failed');
    const [part] = inside.getAllByRole('link', { name: 'smoke' });
    const anchor = part.getAttribute('href')!.slice(1);
    await waitFor(() =>
      expect(document.getElementById(anchor)).toHaveTextContent(
        /smoke.*Failed/,
      ),
    );
    expect(inside.getByRole('link', { name: 'Open staging' })).toHaveAttribute(
      'href',
      '/catalog/default/component/podinfo/promotions?pipeline=pipeline-podinfo&stage=staging',
    );

    const rerun = jest.spyOn(api, 'rerun');
    await userEvent.click(
      await inside.findByRole('button', { name: 'Verify again' }),
    );
    expect(rerun).toHaveBeenCalledWith('run-of-staging', {
      phase: 'verification',
    });
    await waitFor(() =>
      expect(
        screen.queryByText('Verification failed in staging'),
      ).not.toBeInTheDocument(),
    );
    expect(
      screen.getAllByRole('status').map(status => status.textContent),
    ).toContain('Verifying');
  });

  it.each<[string, Partial<BoardStage>, string, string[]]>([
    [
      'failed verification',
      { rerunnable: ['verification'] },
      'Verification failed in staging',
      ['Roll back to 6.5.0', 'Verify again'],
    ],
    [
      'failed verification of an unhealthy version',
      {
        rerunnable: ['verification'],
        conditions: [
          makeCondition('staging', 'Healthy', {
            status: 'False',
            message: 'HTTP 503',
          }),
        ],
      },
      'staging is unhealthy: HTTP 503.',
      ['Roll back to 6.5.0', 'Verify again'],
    ],
  ])(
    "has the card's primary action after a %s",
    async (_, stage, title, names) => {
      open(afterBadRun, { ...withRollback, ...stage });
      const { inside } = await findFailure(title);
      await inside.findByRole('button', { name: 'Roll back to 6.5.0' });
      await inside.findByRole('button', { name: 'Verify again' });
      expect(
        inside
          .getAllByRole('button')
          .map(it => [it.textContent, it.dataset.variant]),
      ).toEqual([
        [names[0], 'primary'],
        [names[1], 'secondary'],
      ]);
    },
  );

  it('offers the rollback if the stage breaks after the release', async () => {
    const health = { status: 'False', message: 'HTTP 503' };
    open(
      {},
      {
        lastPromotion: makeDetails({ id: 'one', phase: 'Succeeded' }),
        conditions: [makeCondition('staging', 'Healthy', health)],
        rollback: withRollback.rollback,
      },
    );
    const { inside } = await findFailure('staging is unhealthy: HTTP 503.');
    expect(
      inside.getByRole('button', { name: 'Roll back to 6.5.0' }),
    ).toBeVisible();
  });

  it('rolls back to the last good version and navigates to that release', async () => {
    const api = open(afterBadRun, withRollback);
    const promote = jest.spyOn(api, 'createPromotion');
    await userEvent.click(
      await screen.findByRole('button', { name: 'Roll back to 6.5.0' }),
    );
    const confirm = await screen.findByRole('button', { name: 'Roll back' });
    await waitFor(() => expect(confirm).toBeEnabled());
    await userEvent.click(confirm);
    expect(promote).toHaveBeenLastCalledWith(
      'pipeline-podinfo',
      {
        stage: 'staging',
        freight: 'id-of-brave-otter',
        reason: expect.stringMatching(/^6.5.1 is not verified in staging/),
        rollback: true,
        expect: 'start',
        request: true,
        seen: ['id-of-quiet-heron'],
      },
      { idempotencyKey: expect.any(String) },
    );
    expect(
      await screen.findByRole('heading', {
        name: 'Rollback of staging to 6.5.0',
      }),
    ).toBeVisible();
  });

  it('labels a rollback that was not recorded as one', async () => {
    const [newer, , older] = straightBoard().freight;
    open({
      freightDetails: [older],
      replaces: [newer],
      returnedFrom: [newer.id],
    });
    expect(await screen.findByText('Rollback from 6.6.0')).toBeVisible();
  });

  it('disambiguates freight with the same tag', async () => {
    const [newer, , older] = straightBoard().freight;
    open({
      freightDetails: [{ ...older, artifacts: newer.artifacts }],
      replaces: [newer],
      rollback: { from: [newer.id] },
    });
    expect(
      await screen.findByText('Rollback from 6.6.0 (calm-fox)'),
    ).toBeVisible();
    expect(
      screen.getByRole('heading', {
        name: 'Rollback of staging to 6.6.0 (brave-otter)',
      }),
    ).toBeVisible();
  });

  it('hides the rollback button once the stage runs other freight', async () => {
    open({ ...afterBadRun, freight: ['id-of-calm-fox'] }, withRollback);
    await findFailure('Verification failed in staging');
    await screen.findByRole('button', { name: 'Verify again' });
    expect(
      screen.queryByRole('button', { name: /^Roll back/ }),
    ).not.toBeInTheDocument();
  });

  it('names and expands the failed step and collapses the others', async () => {
    open({
      phase: 'Failed',
      message: 'git-push: the branch is protected.',
      steps: [
        { ...done, id: 'repo', uses: 'git-clone', message: 'Cloned main.' },
        makeStep(1, 'push', 'git-push', {
          state: 'Failed',
          attempts: 1,
          message: 'The branch is protected.',
        }),
      ],
    });
    const { alert, inside } = await findFailure('Promotion to staging failed');
    expect(alert).toHaveTextContent('git-push: the branch is protected.');
    expect(inside.getByRole('link', { name: 'push' })).toHaveAttribute(
      'href',
      '#step-push',
    );
    expect(document.getElementById('step-push')).toHaveTextContent(
      'The branch is protected.',
    );
    expect(screen.queryByText('Cloned main.')).not.toBeInTheDocument();
  });

  it('updates until the stage run ends', async () => {
    const deploying = makeRunDetails({
      id: 'run-of-staging',
      state: 'Progressing',
      deploy: 'Progressing',
      verification: 'Pending',
      message: 'Waits for eu.',
    });
    const api = open({ run: deploying });
    const status = async (text: string) =>
      waitFor(() =>
        expect(
          screen.getAllByRole('status').map(each => each.textContent),
        ).toContain(text),
      );
    await status('Deploying');
    expect(screen.getAllByText('Waits for eu.')[0]).toBeVisible();
    api.runs.set('run-of-staging', makeRunDetails({ id: 'run-of-staging' }));
    await status('Succeeded');
  });

  const [, staging] = straightBoard().stages;
  const badDeploy: typeof badRun = {
    ...badRun,
    deploy: 'Failed',
    verification: 'Pending',
  };
  const badTargets = staging.targets.map(target => ({
    ...target,
    state: {
      ...target.state!,
      phase: 'Failed' as const,
      url: 'https://argo.example.com/podinfo',
    },
  }));

  it('ignores target failures that belong to a later release', async () => {
    open(
      { run: badDeploy, freight: ['id-of-brave-otter'] },
      { targets: badTargets },
    );
    const { inside } = await findFailure('Deployment failed in staging');
    await inside.findByRole('link', { name: 'Open staging' });
    expect(
      inside.queryByRole('link', { name: 'staging' }),
    ).not.toBeInTheDocument();
  });

  it("links a failed deployment to the target's URL", async () => {
    open({ run: badDeploy }, { targets: badTargets });
    const { inside } = await findFailure('Deployment failed in staging');
    expect(
      await inside.findByRole('link', { name: 'staging' }),
    ).toHaveAttribute('href', 'https://argo.example.com/podinfo');
  });
});
