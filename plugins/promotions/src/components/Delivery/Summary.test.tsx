import { DeliveryQuery } from '@promotions/backstage-plugin-promotions-common';
import { screen } from '@testing-library/react';
import { straightBoard } from '../../__testUtils__/boards';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

const total = {
  deployments: 3,
  deploymentsPerDay: 0.1,
  leadTime: { measured: 0, unknown: 3 },
  failures: 1,
  failureRate: 1 / 3,
  restoreTime: { measured: 0, unknown: 1 },
  rollbacks: 0,
};

it('the tab asks for metrics once its stages are shown, and says what is unknown', async () => {
  const asked: object[] = [];
  const getDeliveryMetrics = async (query?: DeliveryQuery) => {
    asked.push({
      ...query,
      stages: screen.queryAllByRole('article', { name: /^(dev|staging|prod)$/ })
        .length,
    });
    return { from: '', to: '', total, periods: [], groups: [total] };
  };
  renderOnEntity(<PromotionsTab />, new FakePromotionsApi(straightBoard()), {
    fleet: { getDeliveryMetrics },
  });

  await screen.findByText('0.7 a week');
  expect(
    screen.getByRole('region', { name: 'Delivery metrics' }),
  ).toHaveTextContent(
    /Unknown3 deployments have no commit time.*33.3%.*Unknown1 failure is not restored yet/,
  );
  expect(asked).toEqual([
    { entityRef: ['component:default/podinfo'], final: true, stages: 3 },
  ]);
});
