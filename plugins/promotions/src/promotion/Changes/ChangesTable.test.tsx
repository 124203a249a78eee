import { screen } from '@testing-library/react';
import { straightBoard } from '../../__testUtils__/boards';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { ChangesTable } from './ChangesTable';

it('adds the kind to artifacts that share a name', async () => {
  const board = straightBoard();
  const repository = 'example.com/orders';
  const [to] = board.freight;
  to.artifacts = [
    { kind: 'image', name: 'orders', repository, tag: '1.0' },
    { kind: 'commit', name: 'orders', repository, commit: 'a'.repeat(40) },
    { kind: 'image', name: 'proxy', repository, tag: '2.0' },
  ];
  renderOnEntity(
    <ChangesTable from={undefined} to={to} />,
    new FakePromotionsApi(board),
  );

  const names = await screen.findAllByRole('rowheader');
  expect(names.map(it => it.textContent)).toEqual([
    'Image orders',
    'Commit of orders',
    'proxy',
  ]);
});
