import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotAllowedError } from '@backstage/errors';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import { makeInboxItem, makePromotion } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { findRequest } from '../../__testUtils__/openPanel';
import { renderPage } from '../../__testUtils__/render';

const PAGE = '/promotions/approvals';
/** The link in the notifications of all released versions. */
const LINK = `${PAGE}?pipeline=pipeline-guarded&stage=prod&freight=id-of-calm-fox`;
const APPROVE = { name: 'Approve 6.6.0 for prod (release)' };

function apiWith(...items: InboxItem[]) {
  const queue = items.slice(0, 1).flatMap(it => it.promotion ?? []);
  const api = new FakePromotionsApi(guardedBoard({ queue }));
  api.inbox = items;
  return api;
}

const rowOf = async (name: string) =>
  (await screen.findByRole('heading', { name })).closest('li');

describe('Needs my approval', () => {
  it('lists each request with its state, requester and reason', async () => {
    const automatic = makeInboxItem({ stage: 'staging', promotion: undefined });
    renderPage(PAGE, apiWith(makeInboxItem(), automatic));
    expect(await rowOf('podinfo 6.6.0 to prod')).toHaveTextContent(
      /Waiting.*Requested by bob, 1 minute ago: Release of the weekReview$/,
    );
    expect(await rowOf('podinfo 6.6.0 to staging')).toHaveTextContent(
      'Promotes automatically after approval.',
    );
  });

  it('opens the request view, which stays open after the row has left', async () => {
    const api = apiWith(makeInboxItem());
    renderPage(PAGE, api);
    await userEvent.click(await screen.findByRole('link', { name: /^Review/ }));
    const view = await findRequest();
    const approve = await view.findByRole('button', APPROVE);
    api.inbox = [];
    await userEvent.click(approve);
    expect(await view.findByText('2 of 2 approved')).toBeVisible();
    expect(
      view.getByRole('button', { name: /^Withdraw approval/ }),
    ).toBeVisible();

    await userEvent.keyboard('{Escape}');
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
    expect(screen.getByText('No pending approvals')).toBeVisible();
  });

  it("opens a notification's link, even if the user's approval is not needed", async () => {
    renderPage(LINK, apiWith());
    const view = await findRequest();
    expect(view.getByText('1 of 2 approved')).toBeVisible();
    expect(screen.getByRole('link', { name: 'View pipeline' })).toHaveAttribute(
      'href',
      '/catalog/default/component/podinfo/promotions?pipeline=pipeline-guarded',
    );
  });

  it("opens a link with the stage's former name", async () => {
    const api = new FakePromotionsApi(guardedBoard({ formerNames: ['live'] }));
    renderPage(LINK.replace('stage=prod', 'stage=live'), api);
    expect((await findRequest()).getByText('1 of 2 approved')).toBeVisible();
  });

  it('lists a rollback before a full page of older requests', async () => {
    const older = Array.from({ length: 20 }, (_, index) =>
      makeInboxItem({ stage: `prod-${index}` }),
    );
    const promotion = makePromotion('prod', 'calm-fox', {
      rollback: { from: ['id-of-quiet-heron'] },
    });
    renderPage(PAGE, apiWith(...older, makeInboxItem({ promotion })));
    const [first] = await screen.findAllByText(/podinfo .*6\.6\.0/);
    expect(first).toHaveTextContent('Roll back podinfo in prod to 6.6.0');
  });

  it('loads more items', async () => {
    const items = Array.from({ length: 21 }, (_, index) =>
      makeInboxItem({ stage: `prod-${index}` }),
    );
    renderPage(PAGE, apiWith(...items));
    await userEvent.click(await screen.findByText('Load more'));
    expect(await screen.findByText('podinfo 6.6.0 to prod-20')).toBeVisible();
  });

  it('shows an error when access is denied', async () => {
    const api = apiWith();
    jest.spyOn(api, 'listInbox').mockRejectedValue(new NotAllowedError(''));
    renderPage(PAGE, api);
    expect(await screen.findByText('Access denied')).toBeVisible();
  });
});
