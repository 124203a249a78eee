import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { straightBoard } from '../../__testUtils__/boards';
import { makeBoard, makeStage } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { buttonOfStage } from '../../navigation/focusStage';
import { Stages } from '../../__testUtils__/Stages';

it('moves between wrapped rows with the Up and Down keys', async () => {
  // jsdom has no layout. This width fits three columns.
  jest.spyOn(Element.prototype, 'clientWidth', 'get').mockReturnValue(800);
  const stages = ['dev', 'test', 'staging', 'canary', 'prod'].map(
    (name, index, names) =>
      makeStage(name, 'calm-fox', {
        upstreams: index ? [names[index - 1]] : [],
      }),
  );
  const board = makeBoard(stages, straightBoard().freight);
  renderOnEntity(<Stages />, new FakePromotionsApi(board));
  await screen.findAllByRole('article');
  act(() => buttonOfStage('test')?.focus());

  await userEvent.keyboard('{ArrowDown}');
  expect(buttonOfStage('prod')).toHaveFocus();
  await userEvent.keyboard('{ArrowUp}');
  expect(buttonOfStage('test')).toHaveFocus();
});
