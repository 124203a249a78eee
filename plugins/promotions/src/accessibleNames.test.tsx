import { screen } from '@testing-library/react';
import { guardedBoard, straightBoard } from './__testUtils__/boards';
import {
  JANE,
  makeApproval,
  makeApprovalRequirement,
  makeInboxItem,
  makeRequirement,
  permissions,
} from './__testUtils__/build';
import { FakePromotionsApi } from './__testUtils__/FakePromotionsApi';
import { openPanel, openRequest } from './__testUtils__/openPanel';
import { renderPage } from './__testUtils__/render';
import { PromotionsTab } from './pipeline/PromotionsTab';

/**
 * Returns controls whose accessible name lacks their visible text, which breaks
 * voice control.
 */
function misnamed(): string[] {
  const plain = (text: string | null) =>
    (text ?? '').replace(/\s+/g, ' ').trim().toLowerCase();
  const named = [
    ...document.querySelectorAll(
      // `aria-labelledby` takes precedence over `aria-label`.
      ':is(a, button, summary)[aria-label]:not([aria-labelledby])',
    ),
  ];
  expect(named.length).toBeGreaterThan(3);
  return named
    .filter(
      it =>
        !plain(it.getAttribute('aria-label')).includes(plain(it.textContent)),
    )
    .map(it => `${it.textContent}: ${it.getAttribute('aria-label')}`);
}

const everything = permissions(
  'promote',
  'approve',
  'clear',
  'reject',
  'hold',
  'override',
);

describe('accessible names contain the visible text', () => {
  it('in the stage graph and stage actions', async () => {
    await openPanel(
      new FakePromotionsApi(
        guardedBoard({ permissions: everything }, [
          makeRequirement('upstream', { status: 'Unmet' }),
          makeRequirement('office-hours', {
            kind: 'window',
            status: 'Waiting',
          }),
        ]),
      ),
      'prod',
      { freight: 'id-of-calm-fox' },
      <PromotionsTab />,
    );
    expect(misnamed()).toEqual([]);
  });

  it.each(['approve', 'reject'] as const)(
    'when withdrawing a decision to %s',
    async decision => {
      const requirement = makeApprovalRequirement({
        [decision === 'approve' ? 'approvals' : 'rejections']: [
          makeApproval(JANE, { decision }),
        ],
      });
      const view = await openRequest(
        new FakePromotionsApi(guardedBoard({}, [requirement])),
        undefined,
        <PromotionsTab />,
      );
      await view.findByRole('button', {
        name: /^Withdraw (approval|rejection)/,
      });
      expect(misnamed()).toEqual([]);
    },
  );

  it('in the approvals inbox', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    api.inbox = [makeInboxItem()];
    renderPage(
      '/promotions/approvals?pipeline=pipeline-guarded&stage=prod&freight=id-of-calm-fox',
      api,
    );
    await screen.findByRole('button', { name: /^Approve/ });
    expect(misnamed()).toEqual([]);
  });

  it('in the history', async () => {
    await openPanel(
      new FakePromotionsApi(straightBoard()),
      'prod',
      {
        view: 'History',
      },
      <PromotionsTab />,
    );
    expect(misnamed()).toEqual([]);
  });
});
