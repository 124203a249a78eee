import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { MatrixFinding } from '@promotions/backstage-plugin-promotions-common/internal';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeInboxItem, makePromotion } from '../../__testUtils__/build';
import {
  FakeMatrix,
  makeCell,
  makeMatrixStage,
  makeRow,
  manyRows,
  rowWith,
} from '../../__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

const NONE = 'Nothing needs attention';

const section = async () =>
  within(await screen.findByRole('region', { name: 'Needs attention' }));

const lines = async () =>
  (await (await section()).findAllByRole('listitem')).map(it =>
    it.textContent?.replace(/\s+/g, ' '),
  );

const finding = (
  kind: string,
  tone: MatrixFinding['tone'],
  more: Partial<MatrixFinding> = {},
): MatrixFinding => ({ kind, tone, needs: 'owners', ...more });

const having = (name: string, ...findings: MatrixFinding[]) =>
  rowWith(name, makeMatrixStage('live', { findings }));

function open(fleet: FakeMatrix, ...inbox: FakePromotionsApi['inbox']) {
  const api = new FakePromotionsApi(guardedBoard());
  api.inbox = inbox;
  return { api, ...renderPage('/promotions', api, {}, fleet) };
}

describe('FleetAttention', () => {
  it('lists an outage behind more paused pipelines than it loads', async () => {
    const paused = Array.from({ length: 201 }, (_, n) =>
      having(`p${n}`, finding('paused', 'neutral')),
    );
    const findings = [finding('unhealthy', 'danger')];
    const live = makeMatrixStage('live', { unhealthy: true, findings });
    open(new FakeMatrix([...paused, rowWith('z', live)]));
    expect((await lines())[0]).toBe('z live Unhealthy View');
  });

  it('lists the outage of a shared system once', async () => {
    const outage = finding('outage', 'warning', {
      system: 'Gitea',
      message: 'HTTP 401',
    });
    open(new FakeMatrix(['a', 'b', 'c'].map(name => having(name, outage))));
    expect(await lines()).toEqual([
      'Gitea 3 stages Cannot be read HTTP 401 View',
    ]);
  });

  it('lists each stage once, most urgent first, with its cause, age and button', async () => {
    open(
      new FakeMatrix([
        ...manyRows(300),
        having('v', finding('waitingForMerge', 'waiting')),
        makeRow('w', {
          broken: true,
          documentError: { message: 'Add stages.', since: ago(9) },
          cells: [],
        }),
        having(
          'x',
          finding('unhealthy', 'danger', {
            since: ago(4),
            message: 'HTTP 503',
          }),
          finding('drifted', 'warning'),
        ),
        rowWith('y', makeMatrixStage('live', { kind: 'abortedPartway' })),
        rowWith('z', makeMatrixStage('live', {}, 5)),
      ]),
    );
    await userEvent.click(await screen.findByText('Show all'));
    expect(await lines()).toEqual([
      'x live Unhealthy HTTP 503 4m ago View',
      'y live Aborted View',
      'w Invalid document Add stages. 9m ago View',
      'v live Waiting for merge View',
    ]);
    const list = await section();
    expect(list.getByRole('link', { name: 'View x live' })).toHaveAttribute(
      'href',
      '/catalog/default/component/x/promotions?pipeline=pipeline-x&stage=live',
    );
    expect(list.getByRole('link', { name: 'View w' })).toHaveAttribute(
      'href',
      '/catalog/default/component/w/promotions?pipeline=pipeline-w',
    );
    expect(screen.queryByText(NONE)).toBeNull();
  });

  it('lists pauses, and a rollback only for a day', async () => {
    const rollback = (minutes: number) => [
      finding('rolledBack', 'warning', { since: ago(minutes) }),
      finding('paused', 'waiting', { since: ago(minutes) }),
    ];
    open(
      new FakeMatrix([
        having('a', ...rollback(25 * 60)),
        having('b', ...rollback(23 * 60)),
        having(
          'c',
          finding('verified', 'success', { needs: 'nobody' }),
          finding('paused', 'waiting', {
            needs: 'nobody',
            by: 'user:default/bob',
            message: 'Load test.',
          }),
        ),
      ]),
    );
    expect(await lines()).toEqual([
      'b live Rolled back 23h ago View',
      'a live Automation paused 1d ago View',
      'c live Automation paused by bob: Load test. View',
    ]);
  });

  it('says that a failing stage has been rolled back', async () => {
    const findings = [
      finding('unhealthy', 'danger', { message: 'HTTP 503' }),
      finding('rolledBack', 'warning'),
    ];
    const live = makeMatrixStage('live', { rolledBack: true, findings });
    open(new FakeMatrix([rowWith('a', live)]));
    expect(await lines()).toEqual([
      'a live Unhealthy after rollback HTTP 503 View',
    ]);
  });

  it('lists a request that the user may override once', async () => {
    const item = makeInboxItem({ overridable: ['freeze/winter'] });
    const stage = makeMatrixStage(item.stage, {
      findings: [finding('needsOverride', 'waiting')],
    });
    const row = { ...rowWith('podinfo', stage), pipelineId: item.pipeline.id };
    open(
      new FakeMatrix([row, having('z', finding('stalled', 'warning'))]),
      item,
    );
    await (await section()).findByText('Stalled');
    expect(await lines()).toEqual([
      expect.stringContaining('Stalled'),
      expect.stringMatching(/Review$/),
    ]);
  });

  it('lists a rollback that waits for the user first', async () => {
    const promotion = makePromotion('live', 'calm-fox', {
      rollback: { from: ['id-of-quiet-heron'] },
    });
    open(
      new FakeMatrix([having('z', finding('stalled', 'warning'))]),
      makeInboxItem(),
      makeInboxItem({ stage: 'live', promotion }),
    );
    await (await section()).findByText('Stalled');
    expect(await lines()).toEqual([
      expect.stringContaining('Roll back to 6.6.0'),
      expect.stringContaining('Stalled'),
      expect.stringContaining('Needs my approval 6.6.0'),
    ]);
  });

  it('has one line for a freeze, and does not list waiting stages', async () => {
    const waiting = makeMatrixStage('live', {
      freeze: { title: 'Year end' },
      waiting: [{ freight: 'f2', version: '2.0.0' }],
    });
    open(new FakeMatrix(manyRows(21).map(it => rowWith(it.name, waiting))));
    expect(await screen.findByText(NONE)).toBeVisible();
    const link = await screen.findByRole('link', { name: '21 stages' });
    expect(link.closest('section')).toHaveTextContent(
      /Frozen: Year end21 stagesNothing needs attention$/,
    );
    await userEvent.click(link);
    expect(document.activeElement).toHaveAccessibleName('Deployed versions');
    expect(document.activeElement).toHaveTextContent('Status: Frozen');
  });

  it('shows three lines of a long list, and the rest on request', async () => {
    const unhealthy = makeMatrixStage('live', { state: 'unhealthy' });
    open(new FakeMatrix(manyRows(7).map(it => rowWith(it.name, unhealthy))));
    expect(await lines()).toHaveLength(3);
    await userEvent.click(screen.getByText('Show all'));
    expect(await lines()).toHaveLength(7);
  });

  it('lists a problem of each final stage before a worse one elsewhere', async () => {
    const cells = [
      makeCell('test', [makeMatrixStage('test', { state: 'unhealthy' })]),
      ...['eu', 'us'].map(name =>
        makeCell(name, [
          makeMatrixStage(name, { state: 'drifted', final: true }),
        ]),
      ),
    ];
    open(new FakeMatrix([makeRow('shop', { cells })]));

    expect((await lines()).map(it => it?.split(' ')[1])).toEqual([
      'eu',
      'us',
      'test',
    ]);
  });

  it('says that more stages match than it has loaded', async () => {
    const unhealthy = makeMatrixStage('live', { state: 'unhealthy' });
    open(new FakeMatrix(manyRows(5000).map(it => rowWith(it.name, unhealthy))));
    expect(await (await section()).findByText('200+')).toBeVisible();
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

  it('leads an approver to the change instead of approving', async () => {
    open(new FakeMatrix(manyRows(1)), makeInboxItem());
    const list = await section();
    const review = await list.findByRole('link', { name: /^Review podinfo/ });
    expect(list.queryByRole('button')).toBeNull();
    await userEvent.click(review);
    await screen.findByText('Approve');
    expect(await screen.findByRole('dialog')).toHaveTextContent(
      /6\.5\.1.*6\.6\.0.*RejectApprove/,
    );
  });
});
