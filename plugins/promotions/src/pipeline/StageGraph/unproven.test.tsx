import { StageFacts } from '@promotions/backstage-plugin-promotions-common/internal';
import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeDecision, withFindings } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const NOTE =
  'It is not known to have run, because an earlier stage is scaled to zero.';

it.each([1, 25])(
  'explains a version that has waited %d hours for its first run',
  async hours => {
    const notes = [{ kind: 'unproven' as const, message: NOTE }];
    const decision = makeDecision('prod', 'calm-fox', [], { notes });
    const freight = [decision.freight];
    const policyWait: StageFacts['policyWait'] = {
      newest: freight,
      since: ago(hours * 60),
      obstacle: {
        message: NOTE,
        kind: 'noEvidence',
        action: 'runFirst',
        isWait: true,
      },
    };
    const board = withFindings(
      { ...guardedBoard({ suggestion: decision }), at: ago(0) },
      { policyWait },
    );
    const api = new FakePromotionsApi(board);
    jest
      .spyOn(api, 'createPromotion')
      .mockResolvedValue({ outcome: 'dryRun', steps: [], decision });
    renderOnEntity(<Stages />, api);

    const prod = await screen.findByRole('article', { name: 'prod' });
    expect(prod).toHaveTextContent('Automation waiting');
    expect(prod).toHaveTextContent('not known to have run');
    expect(prod).toHaveTextContent(
      /Scale up an earlier stage.*allowIdleUpstream/,
    );

    await userEvent.click(within(prod).getByText('Promote 6.6.0'));
    await screen.findByText('Promote anyway');
    expect(screen.getByRole('dialog')).toHaveTextContent(NOTE);
  },
);
