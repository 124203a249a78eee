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
  const api = new FakePromotionsApi(guardedBoard({ suggestion }));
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
