import { cleanup, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  BulkRow,
  FleetApi,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import {
  makeDecision,
  makePromotion,
  makeRequirement,
} from '../../__testUtils__/build';
import { renderOnEntity } from '../../__testUtils__/render';
import { BulkBar } from './BulkBar';
import { BulkDialog } from './BulkDialog';

const row = (id: string, more: Partial<BulkRow> = {}): BulkRow => ({
  pipeline: { id, name: id, entityRef: `component:default/${id}` },
  stage: 'prod',
  offer: 'go',
  freight: { id: 'new', version: '2' },
  replaces: { id: 'old', version: '1' },
  seen: ['old', 'chart'],
  ...more,
});

const press = async (text: string) =>
  userEvent.click(await screen.findByText(text));

const mayLeave = () =>
  window.dispatchEvent(new Event('beforeunload', { cancelable: true }));

function select(items: BulkRow[], api: Partial<PromotionsApi>) {
  const selection = items.map(({ pipeline: { id, entityRef } }) => ({
    pipelineId: id,
    entityRef,
  }));
  return renderOnEntity(
    <BulkBar selection={selection} environments={['prod']} onDone={() => {}} />,
    api,
    {
      fleet: { planBulk: async () => ({ items }) },
    },
  );
}

describe('bulk actions', () => {
  it('lists each obstacle on its own line, and describes a freeze once', async () => {
    const frozen = 'Frozen until further notice ("DB incident"): Restoring.';
    const decision = makeDecision('prod', 'new', [
      makeRequirement('upstream', {
        kind: 'upstream',
        status: 'Unmet',
        message: 'Blocked until verified in staging.',
      }),
      makeRequirement('freeze/db-incident', {
        kind: 'freeze',
        status: 'Unmet',
        message: frozen,
        details: { freeze: { title: 'DB incident' } },
      }),
    ]);
    const refused = { offer: 'refused' as const, decision };
    select(
      [
        ...['a', 'b'].map(id =>
          row(id, {
            ...refused,
            message: '2 is not ready for prod.',
            openRequirements: ['upstream', 'freeze/db-incident'],
          }),
        ),
        row('c', { ...refused, message: 'You may not promote to prod.' }),
      ],
      {},
    );
    await press('Promote');
    expect(await screen.findByText(frozen)).toBeVisible();
    expect(screen.getByText('You may not promote to prod.')).toBeVisible();
    expect(screen.getAllByText('Frozen: DB incident')).toHaveLength(2);
    expect(
      screen.getAllByText('Blocked until verified in staging.'),
    ).toHaveLength(2);
    expect(screen.getByRole('dialog')).not.toHaveTextContent(
      /freeze\/|not ready/,
    );
  });

  it('follows its promotions to their end, and rolls back only those that changed a stage', async () => {
    const promotionOf = (pipelineId: string) => ({
      ...makePromotion('prod', 'new'),
      id: pipelineId,
      pipelineId,
      freight: ['old'],
    });
    const createPromotion = jest.fn().mockImplementation(async id => ({
      promotion: { ...promotionOf(id), phase: 'Pending' },
    }));
    const getPromotion = jest.fn().mockImplementation(async id =>
      id === 'a'
        ? {
            ...promotionOf(id),
            phase: 'Succeeded',
            outcome: { state: 'Succeeded' },
          }
        : {
            ...promotionOf(id),
            phase: 'Aborted',
            startedAt: undefined,
            outcome: { state: 'Aborted' },
          },
    );
    select([row('a'), row('b')], { createPromotion, getPromotion });
    await press('Promote');
    await press('Promote 2');

    expect(
      await screen.findByText('Failed', {}, { timeout: 10_000 }),
    ).toBeVisible();
    await press('Roll back 1');
    await screen.findByText(/^Roll back in/);
    await press('Roll back 1');

    await waitFor(() =>
      expect(createPromotion.mock.calls.slice(2)).toMatchObject([
        ['a', { rollback: true }, {}],
      ]),
    );
  });

  it('promotes the selected rows as displayed and retries only failures', async () => {
    const createPromotion = jest
      .fn()
      .mockRejectedValueOnce(new Error('The database is away.'))
      .mockResolvedValue({});
    const { actions } = select(
      [
        row('a', { actual: '0.9' }),
        row('b', { offer: 'request' }),
        row('c'),
        row('d', { offer: 'refused', message: 'Not verified.' }),
      ],
      { createPromotion },
    );
    await press('Promote');
    await screen.findByText('Not verified.');
    expect(screen.getByText('0.9 →')).toBeVisible();
    await userEvent.click(screen.getByLabelText('Include c prod 2'));
    await press('Promote 2');
    await screen.findByText('The database is away.');
    await press('Retry 1');
    await screen.findByText('Submitted: 2');
    // A submitted promotion is not healthy yet.
    expect(document.querySelector('[data-tone=success]')).toBeNull();
    expect(actions()).toEqual([
      { action: 'bulk-promote', subject: '*', value: 2 },
      { action: 'bulk-promote', subject: '*', value: 1 },
    ]);
    await waitFor(() =>
      expect(screen.getByText('Done').closest('button')).toHaveFocus(),
    );

    const { calls } = createPromotion.mock;
    const shown = {
      stage: 'prod',
      freight: 'new',
      rollback: false,
      seen: ['old', 'chart'],
    };
    const key = { idempotencyKey: expect.any(String) };
    expect(calls).toEqual([
      ['a', { ...shown, request: false }, key],
      ['b', { ...shown, request: true }, key],
      calls[0],
    ]);
  });

  it('shows the warnings of a decision', async () => {
    const decision = makeDecision('prod', 'new', [], {
      warnings: [{ kind: 'rolledBack', message: 'Rolled back in staging.' }],
      overwrites: 'Sam changed prod.',
    });
    select([row('a', { decision })], {});
    await press('Promote');
    expect(
      await screen.findByText('Sam changed prod. Rolled back in staging.'),
    ).toBeVisible();
  });

  it('shows progress and can be stopped', async () => {
    const answers: Array<() => void> = [];
    const approve = jest
      .fn()
      .mockImplementation(
        () => new Promise<void>(resolve => answers.push(resolve)),
      );
    const { actions } = select(
      [...'abcdef'].map(id => row(id, { gates: ['ok'] })),
      { approve },
    );
    await press('Approve');
    await press('Approve 6');
    answers[0]();
    await screen.findByText('1 of 6');
    expect(mayLeave()).toBe(false);
    await press('Stop');
    answers.forEach(answer => answer());
    await screen.findByText('Submitted: 5');
    await waitFor(() => expect(mayLeave()).toBe(true));
    expect(actions()).toEqual([
      { action: 'bulk-approve', subject: '*', value: 6 },
    ]);

    expect(approve).toHaveBeenLastCalledWith('e', {
      stage: 'prod',
      freight: 'new',
      gate: 'ok',
      decision: 'approve',
    });
  });

  it('warns about unsent and failed rows when the user leaves the page', async () => {
    const calls: Array<{ resolve(): void; reject(error: Error): void }> = [];
    const approve = jest
      .fn()
      .mockImplementation(
        () =>
          new Promise<void>((resolve, reject) =>
            calls.push({ resolve, reject }),
          ),
      );
    const { alertApi } = select(
      [...'abcdef'].map(id => row(id, { gates: ['ok'] })),
      { approve },
    );
    await press('Approve');
    await press('Approve 6');
    expect(screen.getByText(/^Keep this page open/)).toBeInTheDocument();
    cleanup();
    calls[0].resolve();
    calls[1].reject(new Error('The database is away.'));
    await waitFor(() =>
      expect(alertApi.getAlerts()).toMatchObject([
        {
          message: expect.stringContaining('2 rows were not processed'),
          display: 'permanent',
        },
        { message: expect.stringContaining('Approve failed for b') },
      ]),
    );
    expect(approve).toHaveBeenCalledTimes(4);
  });

  it('rejects at a gate, for a stage or everywhere, and requires a reason', async () => {
    const api = { approve: jest.fn(), rejectFreight: jest.fn() };
    const { actions } = select(
      [
        row('a', { gates: ['qa', 'ops'] }),
        row('b'),
        row('c', { stage: undefined }),
      ],
      api,
    );
    await press('Reject');
    await press('Reject 3');
    expect(api.rejectFreight).not.toHaveBeenCalled();
    await userEvent.type(screen.getByLabelText(/Reason/), 'Bad');
    await press('Reject 3');
    await screen.findByText('Submitted: 3');
    expect(actions()).toEqual([
      { action: 'bulk-reject', subject: '*', value: 3 },
    ]);

    expect(api.approve.mock.calls).toMatchObject([
      ['a', { gate: 'qa', decision: 'reject', comment: 'Bad' }],
    ]);
    expect(api.rejectFreight.mock.calls).toEqual([
      ['b', { stage: 'prod', freight: 'new', reason: 'Bad' }],
      ['c', { freight: 'new', reason: 'Bad' }],
    ]);
  });

  it('reports a rollback to analytics', async () => {
    const { actions } = select([row('a')], {
      createPromotion: jest.fn().mockResolvedValue({}),
    });
    await press('Roll back');
    await userEvent.type(await screen.findByLabelText(/Reason/), 'Bad');
    await press('Roll back 1');
    await screen.findByText('Submitted: 1');
    expect(actions()).toEqual([
      { action: 'bulk-roll-back', subject: '*', value: 1 },
    ]);
  });

  it('covers all pages of a search', async () => {
    const fleet: Partial<FleetApi> = {
      findVersions: async ({ cursor = 'a' }) => ({
        items: Array.from({ length: 11 }, (_, n) => ({
          pipeline: row(cursor + n).pipeline,
          freight: [],
          total: 1,
        })),
        nextCursor: cursor === 'a' ? 'b' : undefined,
      }),
      planBulk: async ({ pipeline }) => ({
        items: pipeline.map(id => row(id)),
      }),
    };
    renderOnEntity(
      <BulkDialog
        task={{ action: 'reject', search: '2' }}
        onClose={() => {}}
        onDone={() => {}}
      />,
      {},
      { fleet },
    );
    expect(await screen.findByText('Reject 22')).toBeInTheDocument();
  });
});
