import { screen, within } from '@testing-library/react';
import { straightBoard } from '../../__testUtils__/boards';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from './PromotionsTab';

it('links to the open promotion of a removed stage', async () => {
  const message = 'qa was removed from the pipeline.';
  const inRemovedStages = [{ promotionId: 'p7', stage: 'qa', message }];
  renderOnEntity(
    <PromotionsTab />,
    new FakePromotionsApi({ ...straightBoard(), inRemovedStages }),
  );
  const alert = (await screen.findByText(message)).closest<HTMLElement>(
    '[role=status]',
  )!;
  expect(within(alert).getByRole('link')).toHaveAttribute(
    'href',
    '/promotions/runs/p7',
  );
});
