import { screen } from '@testing-library/react';
import {
  FakeMatrix,
  makeCell,
  makeRow,
} from '../../__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

it('pins the column in which most pipelines end', async () => {
  const usual = ['dev', 'test', 'qa', 'staging', 'prod'];
  const rows = [usual, usual, [...usual, 'standby']].map((names, index) =>
    makeRow(`shop-${index}`, { cells: names.map(name => makeCell(name)) }),
  );
  const matrix = new FakeMatrix(rows);
  matrix.columns = [...usual, 'standby'];
  renderPage('/promotions', new FakePromotionsApi(), {}, matrix);

  const pinned = (all: HTMLElement[]) =>
    all.filter(it => it.dataset.pinned === 'true');
  expect(pinned(await screen.findAllByRole('columnheader'))).toEqual([
    screen.getByRole('columnheader', { name: /^prod/i }),
  ]);
  expect(pinned(screen.getAllByRole('gridcell'))).toHaveLength(rows.length);
});
