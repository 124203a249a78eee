import { screen } from '@testing-library/react';
import {
  deliveryFigures,
  emptyTally,
} from '@promotions/backstage-plugin-promotions-backend/planner';
import { renderOnEntity } from '../__testUtils__/render';
import { Chart } from './Chart';

const DAY = 86_400_000;

it('draws no bar for a day without failures', async () => {
  const periods = [0, 1].map(failures => {
    const range = { from: failures * DAY, to: (failures + 1) * DAY };
    const tally = { ...emptyTally(), deployments: 1, failures };
    return {
      ...deliveryFigures(tally, range, new Date()),
      from: new Date(range.from).toISOString(),
      to: new Date(range.to).toISOString(),
    };
  });
  const metrics = { ...periods[0], total: periods[0], periods, groups: [] };
  renderOnEntity(
    <Chart metric="failureRate" metrics={metrics} onChoose={() => {}} />,
    {},
  );
  expect(
    await screen.findByRole('button', { name: /: 0%$/ }),
  ).toBeEmptyDOMElement();
  expect(
    screen.getByRole('button', { name: /100%$/ }),
  ).not.toBeEmptyDOMElement();
});
