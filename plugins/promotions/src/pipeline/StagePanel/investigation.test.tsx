import { within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { Investigation } from '@promotions/backstage-plugin-promotions-common/internal';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  BOB,
  makeCondition,
  makeDecision,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';

const QUESTION = 'Is a rollback justified?';

function openFailing(investigation?: Partial<Investigation>) {
  const board = guardedBoard({
    conditions: [makeCondition('prod', 'Healthy', { status: 'False' })],
    rollback: makeDecision('prod', 'brave-otter'),
    investigation: investigation && {
      changes: [],
      gaps: [],
      answers: [],
      ...investigation,
    },
  });
  return openPanel(new FakePromotionsApi(board), 'prod', { section: 'now' });
}

async function whatChanged(investigation: Partial<Investigation>) {
  const panel = await openFailing(investigation);
  return within(panel.getByRole('region', { name: 'What changed' }));
}

describe('What changed', () => {
  it('lists each entry with its time, author and links', async () => {
    const list = await whatChanged({
      changes: [
        {
          kind: 'failure',
          event: 'began',
          at: ago(4),
          title: 'Check Healthy failed',
          detail: 'HTTP 503',
          target: 'eu',
          url: 'https://argocd.example.com/shop',
        },
        {
          kind: 'commit',
          event: 'deployed',
          at: ago(5),
          title: 'Raise the pool size',
          by: 'Ben',
          commit: '1a2b3c4d5e6f',
          url: 'https://git.example.com/1a2b3c4d5e6f',
        },
        {
          kind: 'promotion',
          event: 'deployed',
          title: 'Promotion of cart to prod',
          promotionId: 'of-cart',
          entityRef: 'component:default/cart',
        },
        {
          kind: 'release',
          event: 'released',
          at: ago(30),
          title: 'Release of 6.5.1',
          by: BOB,
          promotionId: 'own',
        },
      ],
      gaps: ['Older changes are omitted.'],
    });
    expect(list.getAllByRole('listitem').map(it => it.textContent)).toEqual([
      expect.stringMatching(
        /^Check Healthy failed on eu .*\d:\d\d.*HTTP 503Began 4 minutes ago · View details$/,
      ),
      expect.stringMatching(
        /^Raise the pool size .*Deployed 5 minutes ago · Ben · 1a2b3c4d$/,
      ),
      'Promotion of cart to prod Time unknown · cart',
      expect.stringMatching(
        /^Release of 6.5.1 .*Released 30 minutes ago · bob/i,
      ),
    ]);
    expect(
      list.getAllByRole('link').map(it => it.getAttribute('href')),
    ).toEqual([
      'https://argocd.example.com/shop',
      'https://git.example.com/1a2b3c4d5e6f',
      '/promotions/runs/of-cart',
      '/catalog/default/component/cart/promotions',
      '/promotions/runs/own',
      '/catalog/default/user/bob',
    ]);
    expect(list.getByText('Older changes are omitted.')).toBeVisible();
  });

  it('does not call the first sighting of a stage a release', async () => {
    const [current] = guardedBoard().stages.at(-1)!.current;
    const external = { firstSighting: true };
    const board = guardedBoard({
      external: true,
      current: [{ ...current, since: ago(5), external }],
      conditions: [makeCondition('prod', 'Healthy', { status: 'False' })],
    });
    const panel = await openPanel(new FakePromotionsApi(board), 'prod', {
      section: 'now',
    });

    const entry = panel.getByText('First seen running 6.5.1').closest('li');
    expect(entry).toHaveTextContent(/\d:\d\d[^a-z]*5 minutes ago$/);
    expect(document.body).not.toHaveTextContent(/release of 6\.5\.1/i);
  });

  it("shows users' text as text, and links only web addresses", async () => {
    const title = '<b>Use</b> `pool` from 2026-01-12 14:01 UTC';
    const list = await whatChanged({
      changes: [
        {
          kind: 'commit',
          event: 'committed',
          title,
          by: BOB,
          commit: '1a2b3c4d5e6f',
          url: 'file:///repository',
        },
        { kind: 'later', event: 'deployed', title: 'A new kind', by: 'admin' },
      ],
    });
    expect(list.getAllByRole('listitem').map(it => it.textContent)).toEqual([
      `${title} Time unknown · ${BOB} · 1a2b3c4d`,
      'A new kind Time unknown · admin',
    ]);
    expect(list.queryByRole('link')).toBeNull();
  });

  it('is absent while the stage is healthy', async () => {
    const api = new FakePromotionsApi(guardedBoard({}));
    const panel = await openPanel(api, 'prod', { section: 'now' });
    expect(panel.queryByText('What changed')).toBeNull();
    expect(panel.queryByText(QUESTION)).toBeNull();
  });
});

describe('the answers about a rollback', () => {
  it('is collapsed if all answers are met', async () => {
    const panel = await openFailing();
    expect(panel.getByText(QUESTION).parentElement).toHaveTextContent(/Yes$/);
    expect(panel.queryByText('Recent release')).toBeNull();
    await userEvent.click(panel.getByText(QUESTION));
    expect(
      await panel.findByText('6.5.0 did not have this failure.'),
    ).toBeVisible();
  });

  it.each([
    ['Unmet', 'No', 'Not met'],
    ['Waiting', 'Not yet known', 'Waiting'],
  ] as const)(
    'is expanded if an answer is %s',
    async (status, verdict, label) => {
      const panel = await openFailing({
        answers: [
          { question: 'recentRelease', status: 'Met', message: 'It is new.' },
          { question: 'nothingElse', status, message: 'There is a commit.' },
        ],
      });
      expect(panel.getByRole('region', { name: QUESTION })).toHaveTextContent(
        `${QUESTION}${verdict}Met: Recent release It is new.${label}: No other change There is a commit.`,
      );
    },
  );
});
