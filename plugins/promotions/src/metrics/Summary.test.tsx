import { DeliveryQuery } from '@promotions/backstage-plugin-promotions-common';
import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { makeRun, withFindings } from '../__testUtils__/build';
import { straightBoard } from '../__testUtils__/boards';
import { FakePromotionsApi } from '../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../__testUtils__/render';
import { PromotionsTab } from '../pipeline/PromotionsTab';

const total = {
  deployments: 3,
  deploymentsPerDay: 0.1,
  leadTime: { measured: 0, unknown: 3 },
  failures: 1,
  failureRate: 1 / 3,
  restoreTime: { measured: 0, unknown: 1 },
  rollbacks: 0,
};

it('loads metrics after the stages render and marks unknown values', async () => {
  const queries: object[] = [];
  const getDeliveryMetrics = async (query?: DeliveryQuery) => {
    queries.push({
      ...query,
      stages: screen.queryAllByRole('article', { name: /^(dev|staging|prod)$/ })
        .length,
    });
    return { from: '', to: '', total, periods: [], groups: [total] };
  };
  renderOnEntity(<PromotionsTab />, new FakePromotionsApi(straightBoard()), {
    fleet: { getDeliveryMetrics },
  });

  await screen.findByText('0.7 per week');
  expect(
    screen.getByRole('region', { name: 'Delivery metrics' }),
  ).toHaveTextContent(
    /No data3 deployments have no commit time.*33.3%.*No data1 failure is unresolved/,
  );
  expect(queries).toEqual([
    { entityRef: ['component:default/podinfo'], stages: 3 },
    { entityRef: ['component:default/podinfo'], final: true, stages: 3 },
  ]);
});

it('counts a failure in a non-final stage as soon as its card shows it', async () => {
  const good = {
    ...total,
    failures: 0,
    failureRate: 0,
    restoreTime: { measured: 0, unknown: 0 },
  };
  let staging = good;
  const getDeliveryMetrics = async (query?: DeliveryQuery) => ({
    from: '',
    to: '',
    periods: [],
    total: query?.final ? good : { ...staging, deployments: 6 },
    groups: [
      { key: 'prod', ...good },
      ...(query?.final ? [] : [{ key: 'staging', ...staging }]),
    ],
  });
  const api = new FakePromotionsApi(straightBoard());
  renderOnEntity(<PromotionsTab />, api, { fleet: { getDeliveryMetrics } });
  await screen.findByText('0 of 3 failed or were rolled back.');

  staging = total;
  const board = straightBoard();
  board.stages[1].run = makeRun('staging', 'calm-fox', { state: 'Failed' });
  jest.spyOn(api, 'getBoard').mockResolvedValue(withFindings(board));
  await userEvent.click(screen.getByRole('button', { name: 'Refresh' }));
  await screen.findByText('Failed or rolled back: 1 of 3 in staging.');

  await userEvent.click(
    screen.getByRole('button', { name: /Included stages/ }),
  );
  await userEvent.click(screen.getByRole('option', { name: 'All stages' }));
  expect(screen.getByText('1 of 6 failed or were rolled back.')).toBeVisible();
});
