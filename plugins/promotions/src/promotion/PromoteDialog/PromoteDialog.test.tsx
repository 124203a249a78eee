import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { PromotionRefusedError } from '@promotions/backstage-plugin-promotions-common';
import { straightBoard } from '../../__testUtils__/boards';
import {
  ago,
  makeDecision,
  makePromotion,
  makeRequirement,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

async function openDialog(
  api: FakePromotionsApi,
  options: { search?: string; button?: string } = {},
) {
  renderOnEntity(<Stages />, api, options);
  await userEvent.click(
    await screen.findByRole('button', {
      name: options.button ?? 'Promote 6.6.0 to staging',
    }),
  );
  return { dialog: within(await screen.findByRole('dialog')) };
}

const refusal = makeDecision('staging', 'calm-fox', [
  makeRequirement('upstream', {
    status: 'Unmet',
    message: 'dev has not verified it.',
  }),
]);

describe('PromoteDialog', () => {
  it('compares old and new artifacts', async () => {
    const { dialog } = await openDialog(new FakePromotionsApi(straightBoard()));
    const row = await dialog.findByRole('row', { name: /^podinfo/ });
    expect(
      within(row)
        .getAllByRole('cell')
        .map(cell => cell.textContent),
    ).toEqual(['6.5.1', '6.6.0']);
    expect(dialog.getByRole('row', { name: /^source/ })).toHaveTextContent(
      /4f2a9c81.*None/,
    );
  });

  it('shows the steps that will run and the decision', async () => {
    const { dialog } = await openDialog(new FakePromotionsApi(straightBoard()));
    await userEvent.click(await dialog.findByText('Steps'));
    const steps = within(dialog.getByRole('region', { name: 'Preview' }));
    expect(
      (await steps.findAllByRole('listitem')).map(step => step.textContent),
    ).toEqual([
      'repogit-clone',
      'yaml-update',
      'commitgit-commit',
      'pushgit-push',
    ]);
    expect(dialog.getByText('1 requirement met')).toBeVisible();
  });

  it('sends the reason and reuses the idempotency key on retry', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const create = jest.spyOn(api, 'createPromotion');
    const { dialog } = await openDialog(api);
    await dialog.findByRole('region', { name: 'Preview' });
    create.mockRejectedValueOnce(new Error('The connection was lost.'));

    await fill(
      dialog.getByRole('textbox', { name: 'Reason' }),
      'Release of the week',
    );
    await userEvent.click(dialog.getByRole('button', { name: 'Promote' }));
    expect(await dialog.findByRole('alert')).toHaveTextContent(
      'The connection was lost.',
    );
    await userEvent.click(dialog.getByRole('button', { name: 'Promote' }));

    expect(
      await screen.findByText('Promoting 6.6.0 to staging.'),
    ).toBeVisible();
    expect(screen.queryByRole('dialog')).not.toBeInTheDocument();
    expect(
      screen.getByRole('link', { name: 'View promotion' }),
    ).toHaveAttribute('href', '/promotions/runs/promotion-staging-calm-fox');
    expect(await screen.findByText('Promoting')).toBeVisible();
    expect(
      screen.queryByRole('button', { name: 'Promote 6.6.0 to staging' }),
    ).not.toBeInTheDocument();
    await waitFor(() =>
      expect(
        screen.getByRole('button', { name: 'Details of staging' }),
      ).toHaveFocus(),
    );

    const [preview, first, second] = create.mock.calls;
    expect(preview[1]).toMatchObject({ dryRun: true });
    expect(first[1]).toEqual({
      stage: 'staging',
      seen: ['id-of-quiet-heron'],
      rollback: false,
      freight: 'id-of-calm-fox',
      reason: 'Release of the week',
      expect: 'start',
      request: true,
    });
    expect(first[2]?.idempotencyKey).toMatch(/^[0-9a-f]{32}$/);
    expect(second[2]).toEqual(first[2]);
  });

  it('hides its confirmation once a later promotion has ended', async () => {
    const board = straightBoard();
    const api = new FakePromotionsApi(board);
    const { dialog } = await openDialog(api);
    await dialog.findByRole('region', { name: 'Preview' });
    await userEvent.click(dialog.getByRole('button', { name: 'Promote' }));
    const notice = await screen.findByText('Promoting 6.6.0 to staging.');

    const lastPromotion = makePromotion('staging', 'quiet-heron', {
      phase: 'Succeeded',
      finishedAt: ago(0),
    });
    api.boards.set(board.pipeline.id, {
      ...board,
      pipeline: { ...board.pipeline, revision: board.pipeline.revision + 1 },
      stages: board.stages.map(stage =>
        stage.name === 'staging' ? { ...stage, lastPromotion } : stage,
      ),
    });
    await act(() => jest.advanceTimersByTimeAsync(30_000));
    expect(notice).not.toBeInTheDocument();
  });

  it('uses a new idempotency key when reopened', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const create = jest.spyOn(api, 'createPromotion');
    const keys: unknown[] = [];
    const { dialog } = await openDialog(api);
    await dialog.findByRole('region', { name: 'Preview' });
    create.mockRejectedValue(new Error('No.'));
    await userEvent.click(dialog.getByRole('button', { name: 'Promote' }));
    await dialog.findByText('No.');
    keys.push(create.mock.lastCall?.[2]?.idempotencyKey);
    await userEvent.click(dialog.getByRole('button', { name: 'Cancel' }));

    create.mockRestore();
    const again = jest.spyOn(api, 'createPromotion');
    await userEvent.click(
      screen.getByRole('button', { name: 'Promote 6.6.0 to staging' }),
    );
    const reopened = within(await screen.findByRole('dialog'));
    await reopened.findByRole('region', { name: 'Preview' });
    await userEvent.click(reopened.getByRole('button', { name: 'Promote' }));
    keys.push(again.mock.lastCall?.[2]?.idempotencyKey);
    expect(keys[0]).toBeDefined();
    expect(keys[1]).not.toBe(keys[0]);
  });

  it('shows the decision when the promotion is refused', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const create = jest.spyOn(api, 'createPromotion');
    const { dialog } = await openDialog(api);
    await dialog.findByRole('region', { name: 'Preview' });
    create.mockRejectedValue(
      new PromotionRefusedError('It may not go.', refusal),
    );
    await userEvent.click(dialog.getByRole('button', { name: 'Promote' }));
    expect(await dialog.findByText(/Promotion blocked/)).toBeVisible();
    expect(dialog.getByText('dev has not verified it.')).toBeVisible();
    expect(
      dialog.queryByRole('button', { name: 'Promote' }),
    ).not.toBeInTheDocument();
  });

  it('hides the promote button when the dry run is refused', async () => {
    const api = new FakePromotionsApi(straightBoard());
    jest
      .spyOn(api, 'createPromotion')
      .mockRejectedValue(new PromotionRefusedError('It may not go.', refusal));
    const { dialog } = await openDialog(api);
    expect(await dialog.findByText('dev has not verified it.')).toBeVisible();
    expect(
      dialog.queryByRole('button', { name: 'Promote' }),
    ).not.toBeInTheDocument();
  });

  it('links to an existing promotion of the same freight', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const create = jest.spyOn(api, 'createPromotion');
    const { dialog } = await openDialog(api);
    await dialog.findByRole('region', { name: 'Preview' });
    create.mockResolvedValueOnce({
      outcome: 'existing',
      promotion: makePromotion('staging', 'calm-fox', { id: 'theirs' }),
      decision: makeDecision('staging', 'calm-fox'),
      steps: [],
    });
    await userEvent.click(dialog.getByRole('button', { name: 'Promote' }));
    expect(
      await screen.findByText(
        'A promotion of 6.6.0 to staging is already in progress.',
      ),
    ).toBeVisible();
    expect(
      screen.getByRole('link', { name: 'View promotion' }),
    ).toHaveAttribute('href', '/promotions/runs/theirs');
  });

  it('shows what a rollback marks and stops, and can only deploy instead', async () => {
    const board = straightBoard();
    const earlier = board.freight.find(({ id }) => id === 'id-of-brave-otter')!;
    Object.assign(earlier.status.verifiedIn.staging, {
      leftAt: board.at,
      leftWith: [{ type: 'Healthy', message: 'HTTP 503', since: board.at }],
    });
    const api = new FakePromotionsApi(board);
    const submit = api.createPromotion.bind(api);
    const marks = ['id-of-quiet-heron'];
    const stops = [{ promotionId: 'p', stage: 'prod', freight: marks }];
    const create = jest
      .spyOn(api, 'createPromotion')
      .mockImplementation(async (id, request) => ({
        ...(await submit(id, request)),
        effect: {
          kind: 'start',
          message: 'It starts now.',
          ...(request.mark !== false && { marks, stops }),
        },
      }));
    const { dialog } = await openDialog(api, {
      search: '?freight=id-of-brave-otter',
      button: 'Roll back to 6.5.0 in staging',
    });
    const stopped = 'This stops the promotion of 6.5.1 to prod.';
    expect(await dialog.findByText(stopped)).toBeVisible();
    expect(
      dialog.getByText(/^6.5.1 will be marked as rolled back/),
    ).toBeVisible();
    expect(
      dialog.getByRole('radio', {
        name: /^6.5.0 Failing when it was replaced.*HTTP 503/,
      }),
    ).toBeChecked();

    await userEvent.click(
      dialog.getByRole('checkbox', { name: 'Only deploy the older version' }),
    );
    await waitFor(() => expect(dialog.queryByText(stopped)).toBeNull());
    await userEvent.click(
      await dialog.findByRole('button', { name: /^(Promote|Downgrade)/ }),
    );
    expect(create.mock.lastCall?.[1]).toMatchObject({ mark: false });
  });

  it('names what leaves and what returns in a rollback, and the pause', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const submit = api.createPromotion.bind(api);
    jest
      .spyOn(api, 'createPromotion')
      .mockImplementation(async (id, request) => ({
        ...(await submit(id, request)),
        effect: { kind: 'start', message: 'It starts now.', pauses: true },
      }));
    const { dialog } = await openDialog(api, {
      search: '?freight=id-of-brave-otter',
      button: 'Roll back to 6.5.0 in staging',
    });
    expect(dialog.getByText('Leaves').parentElement).toHaveTextContent(
      /^Leaves6.5.1.*Returns6.5.0.*verified here/,
    );
    expect(
      await dialog.findByRole('button', { name: 'Roll back' }),
    ).toBeVisible();
    expect(
      await dialog.findByText('Automatic promotion to staging will pause.'),
    ).toBeVisible();
  });

  it.each([
    ['Promote', undefined],
    ['Roll back', true],
  ])(
    'offers "%s" for an older version that the stage never ran',
    async (button, rollback) => {
      const board = straightBoard();
      const hotfix = board.freight.find(({ id }) => id === 'id-of-brave-otter');
      delete hotfix?.status.verifiedIn.staging;
      const api = new FakePromotionsApi(board);
      const create = jest.spyOn(api, 'createPromotion');
      const { dialog } = await openDialog(api, {
        search: '?freight=id-of-brave-otter',
        button: 'Downgrade to 6.5.0 in staging',
      });
      expect(screen.getByText('Downgrade to 6.5.0')).toHaveAttribute(
        'data-variant',
        'secondary',
      );
      expect(
        dialog.getByText('This replaces the newer version 6.5.1 in staging.'),
      ).toBeVisible();
      if (rollback) {
        await userEvent.click(
          dialog.getByRole('checkbox', { name: 'Record as a rollback' }),
        );
      }
      await userEvent.click(
        await dialog.findByRole('button', { name: button }),
      );
      const request = create.mock.lastCall?.[1];
      expect(request?.seen).toEqual(expect.any(Array));
      expect(request?.rollback).toBe(rollback);
    },
  );

  it('closes on Escape and restores the focus', async () => {
    await openDialog(new FakePromotionsApi(straightBoard()));
    await userEvent.keyboard('{Escape}');
    await waitFor(() =>
      expect(screen.queryByRole('dialog')).not.toBeInTheDocument(),
    );
    await waitFor(() =>
      expect(
        screen.getByRole('button', { name: 'Promote 6.6.0 to staging' }),
      ).toHaveFocus(),
    );
  });
});
