import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import { makeDecision, makeRequirement } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const MESSAGE = 'Application argocd/shop not found in cluster main.';

async function card(suggestion: Decision) {
  const board = guardedBoard({ suggestion });
  const permissions = { ...board.permissions, createFreight: true };
  const api = new FakePromotionsApi({ ...board, permissions });
  jest
    .spyOn(api, 'createPromotion')
    .mockResolvedValue({ outcome: 'dryRun', steps: [], decision: suggestion });
  renderOnEntity(<Stages />, api);
  return screen.findByRole('article', { name: 'prod' });
}

it('names a setup problem that blocks the stage', async () => {
  const setup = makeRequirement('setup', {
    kind: 'check',
    status: 'Unmet',
    message: MESSAGE,
    details: { setup: true },
  });
  const prod = await card(makeDecision('prod', 'calm-fox', [setup]));

  expect(prod).toHaveTextContent(`Setup incomplete ${MESSAGE}`);
  expect(prod).not.toHaveTextContent('Ready');
});

it('warns of another one on the card and in the dialog', async () => {
  const prod = await card(
    makeDecision('prod', 'calm-fox', [], { setupWarning: MESSAGE }),
  );
  expect(prod).toHaveTextContent(`Setup incomplete ${MESSAGE}`);

  await userEvent.click(within(prod).getByText('Promote 6.6.0'));
  await screen.findByText('Promote anyway');
  expect(screen.getByRole('dialog')).toHaveTextContent(
    `This promotion may fail${MESSAGE}`,
  );
});

it('does not call a version ready that predates a rollback', async () => {
  const message = 'It was built before 6.5.1 was rolled back.';
  const notes = [{ kind: 'predatesRollback' as const, message }];
  const prod = await card(makeDecision('prod', 'calm-fox', [], { notes }));
  expect(prod).toHaveTextContent(message);
  expect(prod).not.toHaveTextContent('Ready');

  await userEvent.click(within(prod).getByText('Promote 6.6.0'));
  await screen.findByText('Promote anyway');
  expect(screen.getByRole('dialog')).toHaveTextContent(message);
});

it('names a missing image, and lets a user allow the version', async () => {
  const message = 'The image acme/shop:6.6.0 does not exist.';
  const wait = makeRequirement('origin', {
    kind: 'origin',
    status: 'Waiting',
    message,
  });
  const update = jest.spyOn(FakePromotionsApi.prototype, 'updateFreight');
  const prod = await card(makeDecision('prod', 'calm-fox', [wait]));
  expect(prod).toHaveTextContent(`Artifact not found${message}`);

  await userEvent.click(within(prod).getByRole('button', { name: /^Why/ }));
  await userEvent.click(await screen.findByText('Allow anyway'));

  expect(update).toHaveBeenCalledWith(expect.any(String), expect.any(String), {
    allowMissing: true,
  });
});
