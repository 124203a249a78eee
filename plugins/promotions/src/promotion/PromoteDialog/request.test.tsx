import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { PromotionRefusedError } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  makeApprovalRequirement,
  makeDecision,
  makeRequirement,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { findRequest } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

async function openDialog(api: FakePromotionsApi) {
  renderOnEntity(<Stages />, api);
  await userEvent.click(
    await screen.findByRole('button', {
      name: 'Request promotion of 6.6.0 to prod',
    }),
  );
  return within(
    await screen.findByRole('dialog', {
      name: 'Request approval of 6.6.0 for prod',
    }),
  );
}

describe('promotion requests', () => {
  it('shows a request button with the reason for waiting', async () => {
    renderOnEntity(<Stages />, new FakePromotionsApi(guardedBoard()));
    const button = await screen.findByRole('button', {
      name: 'Request promotion of 6.6.0 to prod',
    });
    expect(button).toBeEnabled();
    expect(button.closest('article')).toHaveTextContent(
      /Waiting: Window closed: office-hours/,
    );
  });

  it('offers no action until the decision has loaded', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    jest.spyOn(api, 'createPromotion').mockReturnValue(new Promise(() => {}));
    renderOnEntity(<Stages />, api);
    await userEvent.click(
      await screen.findByRole('button', { name: /^Request / }),
    );
    const dialog = await screen.findByRole('dialog', { name: '6.6.0 to prod' });
    expect(within(dialog).queryByText('Promote')).toBeNull();
  });

  it('says first that the preview fails', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    api.preview = { files: [], message: 'No such key.', fails: true };

    const dialog = await openDialog(api);

    expect(await dialog.findByRole('alert')).toHaveTextContent(
      'This promotion is likely to failNo such key.',
    );
  });

  it('lists the waiting requirements and who is notified', async () => {
    const dialog = await openDialog(new FakePromotionsApi(guardedBoard()));
    const waits = within(
      await dialog.findByRole('region', { name: 'Waiting for' }),
    );
    const [window, approval] = waits.getAllByRole('listitem');
    expect(window).toHaveTextContent(
      'Window closed: office-hoursThe window opens at 09:00.',
    );
    expect(window).not.toHaveTextContent('Notifies');
    expect(approval).toHaveTextContent(/Notifies:.*release/);
    expect(dialog.getByText(/^Starts automatically once/)).toBeVisible();
    expect(dialog.queryByText('Action required')).not.toBeInTheDocument();
  });

  it.each([
    ['promotion', 'calm-fox', 'Request promotion of 6.6.0 to prod'],
    ['rollback', 'brave-otter', 'Request rollback of prod to 6.5.0'],
  ])('names a %s that waits only for time', async (noun, freight, name) => {
    const suggestion = makeDecision('prod', freight, [
      makeRequirement('hours', { kind: 'window', status: 'Waiting' }),
    ]);
    renderOnEntity(
      <Stages />,
      new FakePromotionsApi(guardedBoard({ suggestion })),
    );
    await userEvent.click(
      await screen.findByRole('button', { name: /^Request / }),
    );
    const dialog = within(await screen.findByRole('dialog', { name }));
    expect(
      dialog.getByRole('button', { name: `Request ${noun}` }),
    ).toBeEnabled();
  });

  it('queues the promotion and shows what it waits for', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const create = jest.spyOn(api, 'createPromotion');
    const dialog = await openDialog(api);
    await fill(
      dialog.getByRole('textbox', { name: 'Reason' }),
      'Release of the week',
    );
    await userEvent.click(
      await dialog.findByRole('button', { name: 'Request approval' }),
    );
    expect(create.mock.lastCall?.[1]).toEqual({
      stage: 'prod',
      seen: ['id-of-quiet-heron'],
      rollback: false,
      freight: 'id-of-calm-fox',
      reason: 'Release of the week',
      expect: 'wait',
      request: true,
    });
    expect(
      await screen.findByText(
        'Promotion of 6.6.0 to prod requested. It starts when all requirements are met.',
      ),
    ).toBeVisible();
    const prod = within(screen.getByRole('article', { name: 'prod' }));
    expect(await prod.findByText(/^Requested by/)).toHaveTextContent(
      'Requested by jane',
    );
    await userEvent.click(
      prod.getByRole('button', { name: /^Details of the request/ }),
    );
    const view = await findRequest();
    expect(view.getByText(/Release of the week$/)).toBeVisible();
    expect(view.getByText('The window opens at 09:00.')).toBeVisible();
  });

  it('offers a request when the freight stops being eligible while the dialog is open', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({ suggestion: makeDecision('prod', 'calm-fox') }),
    );
    const create = jest.spyOn(api, 'createPromotion');
    renderOnEntity(<Stages />, api);
    await userEvent.click(
      await screen.findByRole('button', { name: 'Promote 6.6.0 to prod' }),
    );
    const dialog = within(await screen.findByRole('dialog'));
    await dialog.findByRole('region', { name: 'Preview' });
    const decision = makeDecision('prod', 'calm-fox', [
      makeApprovalRequirement(),
    ]);
    create
      .mockClear()
      .mockRejectedValueOnce(
        new PromotionRefusedError('It may not go.', decision),
      )
      .mockResolvedValue({ outcome: 'dryRun', decision, steps: [] });
    await userEvent.click(dialog.getByRole('button', { name: 'Promote' }));
    expect(await dialog.findByRole('alert')).toHaveTextContent(
      'Not started: the requirements have changed',
    );
    expect(create.mock.calls[0][1]).toMatchObject({ expect: 'start' });
    expect(
      await dialog.findByRole('button', { name: 'Request approval' }),
    ).toBeEnabled();
  });

  it('is hidden without the promote permission', async () => {
    renderOnEntity(
      <Stages />,
      new FakePromotionsApi(guardedBoard({ permissions: permissions() })),
    );
    const prod = within(await screen.findByRole('article', { name: 'prod' }));
    expect(
      prod.getByText(/^You do not have permission to request/),
    ).toBeVisible();
    expect(
      prod.queryByRole('button', { name: /^(Promote|Request)/ }),
    ).not.toBeInTheDocument();
  });

  it('switches to the break-glass dialog and preserves the reason', async () => {
    const dialog = await openDialog(
      new FakePromotionsApi(
        guardedBoard({ permissions: permissions('promote', 'override') }),
      ),
    );
    await fill(
      dialog.getByRole('textbox', { name: 'Reason' }),
      'The shop is down',
    );
    await userEvent.click(
      await dialog.findByRole('button', {
        name: 'Override requirements instead',
      }),
    );
    const override = within(
      await screen.findByRole('dialog', {
        name: 'Override requirements: 6.6.0 to prod',
      }),
    );
    expect(
      await override.findByRole('textbox', { name: /^Reason/ }),
    ).toHaveValue('The shop is down');
  });
});
