import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  ago,
  makeBoard,
  makeCondition,
  makeDecision,
  makeEntry,
  makeFreight,
  makeRequirement,
  makeRunDetails,
  makeStage,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';
import { OverviewCard } from '../OverviewCard';

const NEW = 'id-of-new';
const OLD = 'id-of-old';
const COMMIT = {
  repository: 'https://github.com/acme/deploy.git',
  branch: 'main',
  commit: '4e1c0aa7'.padEnd(40, '0'),
  author: 'fluxbot',
};
const ABOUT_PROMOTIONS = /promot|up to date|next|selected|automatic|roll back/i;

/** Another tool has deployed 1.0.0 to dev. prod waits for 1.1.0. */
function apiWith(changes: Partial<BoardStage> = {}) {
  const { current } = makeStage('dev', 'old');
  const dev = makeStage('dev', 'old', {
    external: true,
    current: [{ ...current[0], external: { commit: COMMIT } }],
    suggestion: undefined,
    permissions: permissions('promote', 'hold', 'clear', 'override', 'reject'),
    ...changes,
  });
  const upstream = makeRequirement('upstream', {
    status: 'Unmet',
    who: ['dev'],
  });
  const prod = makeStage('prod', 'old', {
    upstreams: ['dev'],
    suggestion: {
      ...makeDecision('prod', 'new'),
      verdict: 'Blocked',
      requirements: [upstream],
    },
  });
  const freight = [
    makeFreight('new', '1.1.0', { age: 10 }),
    makeFreight('old', '1.0.0'),
  ];
  const api = new FakePromotionsApi(makeBoard([dev, prod], freight));
  jest.spyOn(api, 'getDecisions').mockResolvedValue({
    at: ago(0),
    items: [{ ...prod.suggestion!, stage: 'dev' }, prod.suggestion!],
  });
  return api;
}

async function findCard(api: FakePromotionsApi, search?: string) {
  renderOnEntity(<Stages />, api, { search });
  return screen.findByRole('article', { name: 'dev' });
}

describe('a stage that another tool deploys', () => {
  it.each([undefined, `?freight=${NEW}`])(
    'says so on its card, at %s',
    async search => {
      const card = await findCard(apiWith(), search);
      await screen.findByRole('button', { name: /^Why.*prod/ });

      expect(card).toHaveTextContent('Deployed by another tool');
      expect(card).toHaveTextContent('Set by fluxbot in 4e1c0aa7');
      expect(card).not.toHaveTextContent(ABOUT_PROMOTIONS);
    },
  );

  it('is calm before the first report', async () => {
    const targets = [{ name: 'dev', labels: {} }];
    const empty = { current: [], run: undefined, conditions: [], targets };
    const card = await findCard(apiWith(empty));

    expect(card).toHaveTextContent('Deployed by another tool');
    expect(card).not.toHaveTextContent(ABOUT_PROMOTIONS);
  });

  it('says why it has none of the versions', async () => {
    const [target] = makeStage('dev', 'old').targets;
    const unknown = { freight: undefined, value: '4.0.0', drift: true };
    const targets = [{ ...target, state: { ...target.state!, ...unknown } }];
    const card = await findCard(
      apiWith({ current: [], run: undefined, targets }),
    );

    expect(card).toHaveTextContent('No other stage can take 4.0.0');
  });

  it('offers no rollback when it is unhealthy', async () => {
    const conditions = [makeCondition('dev', 'Healthy', { status: 'False' })];
    const card = await findCard(apiWith({ conditions }));

    expect(card).toHaveTextContent('Deployed by another tool');
    expect(card).toHaveTextContent('Investigate');
    expect(card).not.toHaveTextContent(/roll back/i);
  });

  it('has no next version on the overview card', async () => {
    renderOnEntity(<OverviewCard />, apiWith());
    const link = await screen.findByRole('link', { name: 'dev' });

    expect(link.closest('li')).not.toHaveTextContent(ABOUT_PROMOTIONS);
  });

  it('has no automation in its panel, and only lets users reject a version', async () => {
    const panel = await openPanel(apiWith(), 'dev', { freight: NEW });

    expect(await panel.findByRole('button', { name: /^Reject/ })).toBeVisible();
    const why = panel.getByRole('tabpanel');
    expect(why).toHaveTextContent('Another tool deploys dev');
    expect(within(why).getAllByRole('button')).toHaveLength(1);

    await userEvent.click(panel.getAllByRole('tab')[0]);
    const now = panel.getByRole('tabpanel');
    expect(now).toHaveTextContent('Set by fluxbot in 4e1c0aa7');
    expect(now).not.toHaveTextContent(ABOUT_PROMOTIONS);
  });

  it('is the root cause for a later stage', async () => {
    const panel = await openPanel(apiWith(), 'prod');

    expect(
      await panel.findByText('Not in dev, which another tool deploys'),
    ).toBeVisible();
  });

  it('has its releases in the history, without links to promotions', async () => {
    const api = apiWith();
    const message =
      'It did not have the approval that the policy prod requires.';
    const unmet = [{ gate: 'prod/ok', kind: 'approval', message }];
    const releases = [
      { freight: OLD, since: ago(1), rolledBack: NEW, commit: COMMIT },
      { freight: NEW, since: ago(2), unmet },
      { freight: OLD, since: ago(3), firstSighting: true },
    ];
    api.timeline = releases.map(({ freight, ...data }) =>
      makeEntry('stage.released', {
        id: data.since,
        stage: 'dev',
        freight,
        data,
      }),
    );
    for (const { freight, since: id } of releases) {
      api.runs.set(id, {
        ...makeRunDetails(),
        stage: 'dev',
        id,
        freight,
        startedAt: id,
        state: 'Succeeded',
        promotionId: undefined,
      });
    }
    const panel = await openPanel(api, 'dev', { section: 'history' });

    const [rollback, bad, first] = (
      await panel.findAllByRole('list', { name: /^Releases, / })
    ).flatMap(list => within(list).getAllByRole('listitem'));
    expect(rollback).toHaveTextContent(
      /^1.0.0Rollback from 1.1.0.*set by fluxbot in 4e1c0aa7/,
    );
    expect(bad).toHaveTextContent(`Rolled back${message}`);
    expect(first).toHaveTextContent('already running when first seen');
    expect(within(bad).queryByRole('link')).toBeNull();

    await userEvent.click(panel.getByText('Show all events'));
    const [event] = await panel.findAllByText('It was stage.released.');
    expect(event.closest('li')).toHaveTextContent('4e1c0aa7');
  });
});
