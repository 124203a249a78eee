import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { guardedBoard } from '../../__testUtils__/boards';
import { makeInboxItem } from '../../__testUtils__/build';
import {
  FakeMatrix,
  makeMatrixStage,
  makeRow,
  manyRows,
  rowWith,
} from '../../__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

const NONE = 'Nothing needs attention';

const group = async (name: string) =>
  within(await screen.findByRole('group', { name }));

function open(fleet: FakeMatrix, ...inbox: FakePromotionsApi['inbox']) {
  const api = new FakePromotionsApi(guardedBoard());
  api.inbox = inbox;
  return { api, ...renderPage('/promotions', api, {}, fleet) };
}

describe('FleetAttention', () => {
  it('lists stages beyond the loaded rows, each with a link to the stage', async () => {
    open(
      new FakeMatrix([
        ...manyRows(300),
        rowWith('w', makeMatrixStage('live', { state: 'promotionFailed' })),
        rowWith('x', makeMatrixStage('live', { state: 'unhealthy' })),
        rowWith(
          'ya',
          makeMatrixStage('live', {
            state: 'drifted',
            situation: 'changedOutside',
            inGit: '0.9.0',
          }),
        ),
        rowWith('yc', makeMatrixStage('live', { state: 'drifted' })),
        rowWith(
          'yb',
          makeMatrixStage('live', {
            state: 'rolledBack',
            rolledBack: true,
            rolledBackFrom: '1.1.0',
          }),
        ),
        rowWith('xa', makeMatrixStage('live', { situation: 'stalled' })),
        rowWith(
          'xb',
          makeMatrixStage('live', {
            state: 'promoting',
            incoming: [{ freight: 'f2', version: '2.0.0' }],
            findings: [
              { kind: 'waitingForMerge', tone: 'waiting', needs: 'owners' },
            ],
          }),
        ),
        rowWith('z', makeMatrixStage('live', {}, 5)),
        rowWith('zz', makeMatrixStage('live', {}, 4)),
      ]),
    );
    for (const [title, row, detail, state] of [
      ['Promotion failed', 'w', 'Still on 1.0.0', 'promotionFailed'],
      ['Waiting for merge', 'xb', '2.0.0', 'needsAttention'],
      ['Unhealthy', 'x', '1.0.0', 'unhealthy'],
      ['Changed outside Promotions', 'ya', '1.0.0', 'drifted'],
      ['Stalled', 'xa', '1.0.0', 'stalled'],
      ['Drifted', 'yc', '1.0.0', 'drifted'],
      ['Rolled back', 'yb', 'From 1.1.0 to 1.0.0', 'rolledBack'],
      ['Far behind', 'z', '5 versions behind', 'farBehind'],
    ]) {
      const list = await group(`${title} 1`);
      expect(list.getByText(row).closest('a')).toHaveAttribute(
        'href',
        `/catalog/default/component/${row}/promotions?pipeline=pipeline-${row}&stage=live`,
      );
      expect(list.getByText(detail)).toBeVisible();
      expect(list.getByText('View all')).toHaveAttribute(
        'href',
        expect.stringContaining(`/promotions?state=${state}`),
      );
    }
    expect(screen.queryByText(NONE)).toBeNull();
    const section = within(
      screen.getByRole('region', { name: 'Needs attention' }),
    );
    expect(section.getAllByRole('group')[0]).toHaveTextContent(/^Unhealthy/);
  });

  it('lists a stage that an aborted promotion may have changed', async () => {
    const stage = makeMatrixStage('live', { situation: 'abortedPartway' });
    open(new FakeMatrix([rowWith('cart', stage)]));
    expect((await group('Aborted 1')).getByText('cart')).toBeVisible();
  });

  it('lists a pipeline with an invalid document, even without stages', async () => {
    open(new FakeMatrix([makeRow('new', { broken: true, cells: [] })]));
    const list = await group('Invalid document 1');
    expect(list.getByText('new').closest('a')).toHaveAttribute(
      'href',
      '/catalog/default/component/new/promotions?pipeline=pipeline-new',
    );
  });

  it('has one line for a freeze, and does not list waiting stages', async () => {
    const waiting = makeMatrixStage('live', {
      freeze: { title: 'Year end' },
      waiting: [{ freight: 'f2', version: '2.0.0' }],
    });
    open(new FakeMatrix(manyRows(21).map(it => rowWith(it.name, waiting))));
    expect(await screen.findByText(NONE)).toBeVisible();
    const section = screen.getByRole('region', { name: 'Needs attention' });
    await within(section).findByRole('link', { name: '21 stages' });
    expect(section).toHaveTextContent(/attentionFrozen: Year end21 stages$/);
  });

  it('caps a long list, and leads to the filtered matrix', async () => {
    const unhealthy = makeMatrixStage('live', { state: 'unhealthy' });
    open(new FakeMatrix(manyRows(5000).map(it => rowWith(it.name, unhealthy))));
    const list = await group('Unhealthy 200+');
    expect(list.getAllByRole('listitem')).toHaveLength(3);
    await userEvent.click(list.getByText('View all'));
    expect(document.activeElement).toHaveTextContent(
      /^Deployed versions.*Status: Unhealthy/,
    );
  });

  it('says that nothing needs attention', async () => {
    open(new FakeMatrix(manyRows(1)));
    expect(await screen.findByText(NONE)).toBeVisible();
  });

  it.each([
    [{ error: new Error('Down.') }, 'Could not refresh this list'],
    [{ catchingUp: true }, /^Updating/],
  ])('does not say so if the lists are unknown: %p', async (state, text) => {
    open(Object.assign(new FakeMatrix(manyRows(1)), state));
    await screen.findByText(text);
    expect(screen.queryByText(NONE)).toBeNull();
  });

  it('says once that the page is out of date while requests hang', async () => {
    const fleet = new FakeMatrix(manyRows(1));
    open(fleet);
    await screen.findByText(NONE);
    jest.spyOn(fleet, 'getMatrix').mockReturnValue(new Promise(() => {}));
    await act(() => jest.advanceTimersByTimeAsync(35_000));
    expect(screen.getAllByText(/out of date/)).toHaveLength(1);
    expect(screen.queryByRole('alert')).toBeNull();
  });

  it('names a stage that has no environment', async () => {
    const stage = makeMatrixStage('live', { noEnvironment: true });
    open(new FakeMatrix([rowWith('cart', stage)]));
    expect(await screen.findByText('live (no environment)')).toBeVisible();
  });

  it('leads an approver to the change instead of approving', async () => {
    open(new FakeMatrix(), makeInboxItem());
    const list = await group('Needs my approval 1');
    expect(list.queryByRole('button')).toBeNull();
    await userEvent.click(list.getByRole('link', { name: /^Review podinfo/ }));
    await screen.findByText('Approve');
    expect(await screen.findByRole('article')).toHaveTextContent(
      /6\.5\.1.*6\.6\.0.*ApproveReject/,
    );
  });
});
