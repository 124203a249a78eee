import { screen } from '@testing-library/react';
import { straightBoard } from '../../__testUtils__/boards';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

it('names the alternative origin of a version, and hides an overwritten one', async () => {
  const board = straightBoard();
  const [dev, staging] = board.stages;
  const [old] = staging.current;
  board.freight = board.freight.map(item =>
    item.id === dev.current[0].freight ? { ...item, via: 'hotfix' } : item,
  );
  dev.current = [...dev.current, { ...old, stage: dev.name, origin: 'legacy' }];
  dev.overwritten = [old.freight];
  renderOnEntity(<Stages />, new FakePromotionsApi(board));

  const [card] = await screen.findAllByTestId('current-version');
  expect(card).toHaveTextContent('hotfix, ');
  expect(card).not.toHaveTextContent('legacy');
});

it('shows where versions come from, and which stage they enter', async () => {
  const board = straightBoard();
  board.freight[0].artifacts = [
    { kind: 'image', name: 'shop', repository: 'example.com/shop', tag: '1' },
  ];
  renderOnEntity(<Stages />, new FakePromotionsApi(board));

  expect(
    await screen.findByRole('list', { name: 'Origins' }),
  ).toHaveTextContent(/^Origin example\.com\/shop.*dev$/);
});
