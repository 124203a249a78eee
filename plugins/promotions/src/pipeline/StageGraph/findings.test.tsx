import { cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  BoardStage,
  Condition,
} from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  BOB,
  makeCondition,
  makeDecision,
  makeDetails,
  makePromotion,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity, renderPage } from '../../__testUtils__/render';
import { OverviewCard } from '../OverviewCard';
import { Stages } from '../../__testUtils__/Stages';

const ROLL_BACK = /^Roll back to 6.5.0/;
const PULL_REQUEST = 'https://git.example.com/pull/7';

const released = makePromotion('prod', 'quiet-heron', {
  phase: 'Succeeded',
  startedAt: ago(21),
  finishedAt: ago(20),
});

/** prod has verified 6.5.1, and can return to 6.5.0. */
const apiWith = (prod: Partial<BoardStage>) =>
  new FakePromotionsApi(
    guardedBoard({
      lastPromotion: released,
      rollback: makeDecision('prod', 'brave-otter'),
      suggestion: makeDecision('prod', 'calm-fox'),
      ...prod,
    }),
  );

async function card(api: FakePromotionsApi) {
  renderOnEntity(<Stages />, api);
  return screen.findByRole('article', { name: 'prod' });
}

/** The health condition of a target that was healthy until ten minutes ago. */
const lost = (fields: Partial<Condition>) => ({
  conditions: [
    makeCondition('prod', 'Healthy', {
      status: 'Unknown',
      lastTransitionAt: ago(10),
      healthyUntil: ago(10),
      downSince: ago(10),
      ...fields,
    }),
  ],
});

const crashed = lost({
  message: '0 of 3 pods are ready.',
  diagnosis: { health: 'notReady' },
});
const unhealthy = lost({ status: 'False', message: 'HTTP 503' });
const personsCommit = lost({
  status: 'False',
  message: 'HTTP 503',
  diagnosis: {
    changes: [
      {
        at: ago(11),
        from: [],
        to: ['4e1c0aa7'.padEnd(40, '0')],
        sameVersion: true,
        changedResources: true,
      },
    ],
  },
});
const deleted = lost({
  status: 'False',
  message: 'The Deployment is missing.',
  diagnosis: { missing: true },
});
const outage = lost({
  message: 'HTTP 401',
  downSince: undefined,
  diagnosis: { outage: 'Cluster eu' },
});
const changedByHand = {
  desired: [
    {
      stage: 'prod',
      repository: 'https://github.com/acme/deploy.git',
      branch: 'main',
      fields: [],
      freight: ['id-of-brave-otter'],
      change: {
        commit: 'a',
        author: 'Sam',
        committedAt: ago(12),
        replaced: ['id-of-quiet-heron'],
      },
    },
  ],
};
const pullRequest = (fields: Partial<Condition> = {}) => ({
  promotion: makePromotion('prod', 'calm-fox'),
  conditions: [
    makeCondition('prod', 'PullRequestOpen', {
      source: 'promotion:git-wait-for-pr',
      url: PULL_REQUEST,
      ...fields,
    }),
  ],
});

const primaryIn = (element: Element) =>
  [...element.querySelectorAll('[data-variant="primary"]:is(a, button)')]
    .filter(it => !it.matches('.bui-Link'))
    .map(it => it.textContent);

const greenIn = (element: Element) =>
  element.querySelectorAll('[data-tone="success"]');

describe('the card of a verified stage', () => {
  it('is red once its pods have crashed', async () => {
    const prod = await card(apiWith(crashed));
    expect(prod).toHaveAttribute('data-health', 'danger');
    expect(prod).toHaveTextContent('Not readyfor 10 min0 of 3 pods are ready.');
    expect(greenIn(prod)).toHaveLength(0);
  });

  it('shows a change by hand and bad health together', async () => {
    const conditions = unhealthy.conditions.map(it => ({
      ...it,
      freight: 'id-of-brave-otter',
    }));
    const prod = await card(apiWith({ ...changedByHand, conditions }));
    expect(prod).toHaveAttribute('data-health', 'danger');
    expect(within(prod).getByText('Unhealthy').parentElement).toHaveAttribute(
      'data-tone',
      'danger',
    );
    expect(
      within(prod).getByRole('list', { name: 'Other findings' }),
    ).toHaveTextContent(/^Changed outside Promotions$/);
    expect(
      within(prod)
        .getAllByRole('button', { name: /^(Restore|Keep)/ })
        .map(it => it.textContent),
    ).toEqual(['Restore 6.5.1']);
  });

  it("names a person's commit, and offers to investigate", async () => {
    const prod = await card(apiWith(personsCommit));
    expect(prod).toHaveTextContent('Last change: sync of 4e1c0aa7');
    expect(primaryIn(prod)).toEqual(['Investigate']);
    await userEvent.click(within(prod).getByText('Investigate'));
    const panel = within(await screen.findByRole('dialog'));
    expect(panel.getByText('Sync of 4e1c0aa7')).toBeVisible();
    expect(panel.getByText(/^Another change reached prod/)).toBeVisible();
    expect(panel.getByRole('button', { name: ROLL_BACK })).toBeVisible();
  });

  it('is not green during an outage', async () => {
    const prod = await card(apiWith(outage));
    expect(prod).toHaveAttribute('data-health', 'warning');
    expect(prod).toHaveTextContent(/Cannot be read: Cluster eu.*HTTP 401\./);
    expect(greenIn(prod)).toHaveLength(0);
  });

  it('resumes a pause, also without automatic promotion', async () => {
    const hold = { stage: 'prod', origin: 'app', by: BOB, at: ago(3) };
    const api = apiWith({ holds: [hold], permissions: permissions('hold') });
    const lift = jest.spyOn(api, 'liftHold');
    const prod = within(await card(api));
    await userEvent.click(
      prod.getByRole('button', { name: 'Resume automation in prod' }),
    );
    expect(lift).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      origin: 'app',
    });
  });

  it("shows a later backend's finding with its own texts", async () => {
    const summary = 'prod has exceeded its quota.';
    const finding = {
      kind: 'overQuota',
      tone: 'warning' as const,
      label: 'Over quota',
      title: summary,
      summary,
      freight: [],
      cause: {},
      needs: 'owners' as const,
      actions: [{ kind: 'raise', text: 'Raise it.', freight: [] }],
    };
    const prod = await card(apiWith({ findings: [finding] }));
    expect(prod).toHaveTextContent(
      /Over quota.*prod has exceeded its quota.Investigate/,
    );
  });
});

describe('the card, the overview card and the promotion page', () => {
  it.each<[string, Partial<BoardStage>, string, string, string | null]>([
    [
      'crashed pods',
      crashed,
      'prod is not ready: 0 of 3 pods are ready.',
      'Roll back prod to 6.5.0.',
      'Roll back to 6.5.0',
    ],
    [
      'a change by hand that is unhealthy',
      { ...changedByHand, ...unhealthy },
      'prod is unhealthy: HTTP 503.',
      'Restore 6.5.1 by promoting it to prod.',
      'Restore 6.5.1',
    ],
    [
      "a person's commit",
      personsCommit,
      'prod is unhealthy: HTTP 503.',
      'Check what changed in prod',
      null,
    ],
    [
      'a deleted Deployment',
      deleted,
      'prod is unhealthy: The Deployment is missing.',
      'Promote 6.5.1 to prod again to recreate',
      'Promote 6.5.1 again',
    ],
    [
      'an outage',
      outage,
      'Cluster eu cannot be read: HTTP 401.',
      'Check the connection and the credentials.',
      null,
    ],
    [
      'an open pull request',
      pullRequest(),
      '6.6.0 enters prod when its pull request is merged.',
      `Review and merge ${PULL_REQUEST}`,
      'View pull request',
    ],
    [
      'a merge conflict',
      pullRequest({ reason: 'Conflict', message: 'main has moved.' }),
      'The pull request of 6.6.0 for prod cannot be merged: main has moved.',
      'Resolve the conflict in',
      'View pull request',
    ],
  ])('agree about %s', async (_, prod, sentence, advice, button) => {
    const api = apiWith(prod);
    const promotion = prod.promotion ?? released;
    const { id, name, entityRef } = guardedBoard().pipeline;
    api.promotions.set(
      promotion.id,
      makeDetails({ ...promotion, pipeline: { id, name, entityRef } }),
    );
    const expectAction = (element: Element) =>
      waitFor(() => {
        expect(primaryIn(element)).toEqual(button ? [button] : []);
        expect(element).toHaveTextContent(button ?? advice);
      });

    const article = await card(api);
    await waitFor(() =>
      expect(primaryIn(article)).toEqual([button ?? 'Investigate']),
    );
    await userEvent.click(within(article).getByLabelText('Details of prod'));
    expect(await screen.findByRole('dialog')).toHaveTextContent(sentence);
    cleanup();

    renderOnEntity(<OverviewCard />, api);
    expect(
      (await screen.findByText(sentence)).closest('div'),
    ).toHaveTextContent(`${sentence}${advice}`);
    cleanup();

    renderPage(`/promotions/runs/${promotion.id}`, api);
    await expectAction(
      (await screen.findByText(sentence)).closest('.bui-Alert')!,
    );
  });
});

it('says that the running version was rejected', async () => {
  const board = guardedBoard({});
  const rejections = [{ by: BOB, at: ago(1), reason: 'It leaks.' }];
  board.freight = board.freight.map(it =>
    it.alias === 'quiet-heron'
      ? { ...it, status: { ...it.status, rejections } }
      : it,
  );
  expect(await card(new FakePromotionsApi(board))).toHaveTextContent(
    'It leaks.',
  );
});
