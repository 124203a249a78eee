import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { withLegacyFields } from '@promotions/backstage-plugin-promotions-common/engine';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeDecision } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const NOTE = 'It has not run yet: an earlier stage verified it without pods.';

it.each([1, 25])(
  'explains a version that has waited %d hours for its first run',
  async hours => {
    const notes = [{ kind: 'unproven' as const, message: NOTE }];
    const decision = makeDecision('prod', 'calm-fox', [], { notes });
    const freight = [decision.freight];
    const unproven = {
      newest: freight,
      freight,
      since: ago(hours * 60),
      firstRun: 'idle',
    };
    // This computes the findings from a stage's fields, which can include facts.
    const fields = { suggestion: decision, unproven };
    const board = withLegacyFields({ ...guardedBoard(fields), at: ago(0) });
    const api = new FakePromotionsApi(board);
    jest
      .spyOn(api, 'createPromotion')
      .mockResolvedValue({ outcome: 'dryRun', steps: [], decision });
    renderOnEntity(<Stages />, api);

    const prod = await screen.findByRole('article', { name: 'prod' });
    expect(prod).toHaveTextContent('Waiting for a first run');
    expect(prod).toHaveTextContent('waiting for the first ready pod of 6.6.0');
    expect(prod).toHaveTextContent(
      /Scale up an earlier stage.*allowIdleUpstream/,
    );

    await userEvent.click(within(prod).getByText('Promote 6.6.0'));
    await screen.findByText('Promote anyway');
    expect(screen.getByRole('dialog')).toHaveTextContent(NOTE);
  },
);
