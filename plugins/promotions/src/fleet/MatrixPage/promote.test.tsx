import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { straightBoard } from '../../__testUtils__/boards';
import { makeDecision, makeRequirement } from '../../__testUtils__/build';
import {
  FakeMatrix,
  makeCell,
  makeMatrixStage,
  makeRow,
} from '../../__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

/** Opens a matrix in which only the given stage is promotable. */
async function open(stage: string) {
  const board = straightBoard();
  const api = new FakePromotionsApi(board);
  const row = makeRow('shop', {
    pipelineId: board.pipeline.id,
    cells: [
      makeCell('dev'),
      makeCell('prod', [makeMatrixStage(stage, { promotable: true })]),
    ],
  });
  const page = renderPage('/promotions', api, {}, new FakeMatrix([row]));
  const button = await screen.findByRole('button', { name: /^Promote/ });
  expect(button).toHaveAccessibleName(`Promote shop to ${stage}`);
  return { ...page, api, button, pipelineId: board.pipeline.id };
}

const dialog = async (name: RegExp) =>
  within(await screen.findByRole('dialog', { name }));

describe('promoting a cell', () => {
  it.each([
    { next: 'unverified' as const },
    { next: 'blocked' as const },
    { freeze: { title: 'Sale' } },
  ])('has no arrow if the stage has %j', async blocked => {
    const stage = makeMatrixStage('prod', { promotable: true, ...blocked });
    const row = makeRow('shop', { cells: [makeCell('prod', [stage])] });
    renderPage(
      '/promotions',
      new FakePromotionsApi(),
      {},
      new FakeMatrix([row]),
    );

    await screen.findByRole('row', { name: /shop/ });
    expect(screen.queryByRole('button', { name: /^Promote/ })).toBeNull();
  });

  it.each([
    ['available', '1 behind, not promoted'],
    ['unverified', '1 behind, awaits upstream'],
    ['blocked', '1 behind, blocked'],
    [undefined, '1 behind, rolled back'],
  ] as const)(
    'says why a stage is behind if the next version is %s',
    async (next, text) => {
      const stage = makeMatrixStage('prod', { next, rolledBack: true });
      stage.current[0].behind = 1;
      const row = makeRow('shop', { cells: [makeCell('prod', [stage])] });
      renderPage(
        '/promotions',
        new FakePromotionsApi(),
        {},
        new FakeMatrix([row]),
      );

      expect(await screen.findByText('1 behind')).toHaveTextContent(text);
    },
  );

  it('shows only the icon of a freeze beside a version that waits', async () => {
    const stage = makeMatrixStage('prod', {
      freeze: { title: 'Sale' },
      waiting: [{ freight: 'next', version: '2.0.0' }],
    });
    const row = makeRow('shop', { cells: [makeCell('prod', [stage])] });
    renderPage(
      '/promotions',
      new FakePromotionsApi(),
      {},
      new FakeMatrix([row]),
    );

    const tile = within(await screen.findByRole('link', { name: /2\.0\.0/ }));
    expect(tile.getByRole('img', { name: 'Frozen' })).toBeVisible();
    expect(tile.queryByText('Frozen', { ignore: 'title' })).toBeNull();
  });

  it('previews and promotes the suggested version by keyboard', async () => {
    const { api, actions, pipelineId } = await open('staging');
    const create = jest.spyOn(api, 'createPromotion');
    await userEvent.click(screen.getByLabelText('Select shop'));
    await userEvent.keyboard('{End}p');
    const form = await dialog(/^shop: Promote 6.6.0 to staging$/);
    await userEvent.type(form.getByRole('textbox'), 'Private note');
    await userEvent.click(form.getByRole('button', { name: 'Promote' }));
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
    expect(create.mock.calls.map(([, request]) => request)).toMatchObject([
      { stage: 'staging', freight: 'id-of-calm-fox', dryRun: true },
      { freight: 'id-of-calm-fox', seen: ['id-of-quiet-heron'] },
    ]);
    expect(
      await screen.findByText(/shop 6.6.0 to staging/),
    ).toBeInTheDocument();
    expect(actions()).toEqual([
      { action: 'promote', subject: 'staging', attributes: { pipelineId } },
    ]);
  });

  it('explains what a version waits for, and requests it', async () => {
    const { button, actions } = await open('prod');
    button.focus();
    await userEvent.keyboard(' ');
    const form = await dialog(/^shop: .*6.5.1/);
    expect((await form.findAllByText(/40 of 60 minutes/))[0]).toBeVisible();
    await userEvent.click(form.getByRole('button', { name: /^Request/ }));
    await waitFor(() =>
      expect(actions()).toMatchObject([{ action: 'request' }]),
    );
  });

  it('shows only what blocks a version, and links to the stage that causes it', async () => {
    const { api, button } = await open('staging');
    api.decisions = [
      makeDecision('staging', 'calm-fox', [
        makeRequirement('upstream', { message: 'Verified in dev.' }),
        makeRequirement('tests', {
          status: 'Unmet',
          message: 'Tests fail.',
          who: ['dev'],
        }),
      ]),
    ];
    await userEvent.click(button);
    const form = await dialog(/^shop: Promote/);
    expect(await form.findByText('Tests fail.')).toBeVisible();
    expect(form.queryByText('Verified in dev.')).toBeNull();
    expect(form.getByRole('link', { name: 'View dev' })).toHaveAttribute(
      'href',
      expect.stringMatching(/stage=dev$/),
    );
  });

  it('links to the stage if there is nothing to promote', async () => {
    await userEvent.click((await open('dev')).button);
    const form = await dialog(/^Promote shop to dev$/);
    expect(await form.findByText(/^No newer version/)).toBeVisible();
    expect(form.getByRole('link', { name: 'View dev' })).toHaveAttribute(
      'href',
      expect.stringMatching(/stage=dev$/),
    );
  });
});
