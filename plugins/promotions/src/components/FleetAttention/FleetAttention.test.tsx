import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ConflictError } from '@backstage/errors';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  makeApprovalRequirement,
  makeDecision,
  makeInboxItem,
} from '../../__testUtils__/build';
import {
  FakeMatrix,
  makeMatrixStage,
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
        rowWith('y', makeMatrixStage('live', { freeze: { title: 'sale' } })),
        rowWith('z', makeMatrixStage('live', {}, 5)),
        rowWith('zz', makeMatrixStage('live', {}, 4)),
      ]),
    );
    for (const [title, row, detail, state] of [
      ['Failed', 'w', 'Promotion failed', 'deployFailed,'],
      ['Unhealthy', 'x', '1.0.0', 'unhealthy'],
      ['Frozen', 'y', 'sale', 'frozen'],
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
  });

  it('caps a long list, and leads to the filtered matrix', async () => {
    const unhealthy = makeMatrixStage('live', { state: 'unhealthy' });
    open(new FakeMatrix(manyRows(5000).map(it => rowWith(it.name, unhealthy))));
    const list = await group('Unhealthy 50+');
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

  it('approves the displayed plan with one click', async () => {
    const item = makeInboxItem();
    item.decision.plan = 'plan-1';
    const { api, actions } = open(new FakeMatrix(), item);
    const approve = jest.spyOn(api, 'approve');
    const list = await group('Needs my approval 1');
    expect(list.getByText('podinfo').closest('a')).toHaveAttribute(
      'href',
      '/promotions/approvals?pipeline=pipeline-guarded&stage=prod&freight=id-of-calm-fox',
    );
    const button = await list.findByRole('button', {
      name: /^Approve podinfo/,
    });

    approve.mockRejectedValueOnce(new ConflictError('The plan has changed.'));
    await userEvent.click(button);
    expect(await screen.findByText(/The plan has changed/)).toBeInTheDocument();
    expect(actions()).toEqual([]);

    await userEvent.click(button);
    expect(approve).toHaveBeenLastCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      gate: 'release',
      decision: 'approve',
      plan: 'plan-1',
    });
    expect(actions()).toEqual([
      {
        action: 'approve',
        subject: 'prod',
        attributes: { pipelineId: 'pipeline-guarded' },
      },
    ]);
  });

  it.each([
    ['instructions', { details: { message: 'Check the dashboard.' } }],
    ['an outdated plan', { runningPlanChanges: [] }],
  ])('has no button for a step with %s', async (_, changes) => {
    const id = 'step:review';
    const decision = makeDecision('staging', 'calm-fox', [
      makeApprovalRequirement({ approvals: [] }, { id, ...changes }),
    ]);
    open(
      new FakeMatrix(),
      makeInboxItem({ stage: 'staging', gates: [id], decision }),
      makeInboxItem(),
    );
    const list = await group('Needs my approval 2');
    expect(await list.findByRole('button')).toHaveAccessibleName(/for prod/);
  });

  it('has no button for a version with a warning', async () => {
    const decision = makeDecision('staging', 'calm-fox', [], {
      warnings: [{ kind: 'rolledBack', message: 'Rolled back in dev.' }],
    });
    open(
      new FakeMatrix(),
      makeInboxItem({ stage: 'staging', decision }),
      makeInboxItem(),
    );
    const list = await group('Needs my approval 2');
    expect(await list.findByRole('button')).toHaveAccessibleName(/for prod/);
  });
});
