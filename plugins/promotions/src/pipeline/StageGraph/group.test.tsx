import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { straightBoard } from '../../__testUtils__/boards';
import {
  makeBoard,
  makeCondition,
  makeDecision,
  makePromotion,
  makeRequirement,
  makeRun,
  makeServing,
  makeStage,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const REGIONS = Array.from({ length: 12 }, (_, index) => `region-${index}`);

/**
 * dev followed by twelve regions. The first runs 6.6.0; the second has it
 * queued.
 */
function manyStages() {
  const { freight } = straightBoard();
  return makeBoard(
    [
      makeStage('dev', 'calm-fox'),
      ...REGIONS.map((name, index) =>
        makeStage(name, index === 0 ? 'calm-fox' : 'quiet-heron', {
          upstreams: ['dev'],
          queue:
            index === 1
              ? [makePromotion(name, 'calm-fox', { phase: 'Pending' })]
              : [],
          suggestion: makeDecision(
            name,
            'calm-fox',
            index < 4
              ? [makeRequirement('soak', { status: 'Waiting' })]
              : undefined,
          ),
        }),
      ),
    ],
    freight,
  );
}

const GROUP = '12 parallel stages';

async function open(search?: string) {
  renderOnEntity(<Stages />, new FakePromotionsApi(manyStages()), {
    search,
  });
  return within(await screen.findByRole('article', { name: GROUP }));
}

describe('GroupCard', () => {
  it('counts the verdicts for the selected version and the queued promotions', async () => {
    const group = await open('?freight=id-of-calm-fox');
    expect(await group.findByText('8 × Ready')).toBeVisible();
    expect(group.getByText('3 × Waiting')).toBeVisible();
    expect(group.getByText('1 promotion waiting')).toBeVisible();
    expect(group.getByText('36 passing')).toBeVisible();
  });

  it('is not green while one of its stages is not settled', async () => {
    const board = manyStages();
    board.stages[1].serving = makeServing(['id-of-brave-otter'], {
      agreement: 'notSynced',
    });
    renderOnEntity(<Stages />, new FakePromotionsApi(board));
    const group = within(await screen.findByRole('article', { name: GROUP }));
    expect(group.getByText('1 × 6.5.0')).toBeVisible();
    expect(group.getByText('12 Verified').parentElement).toHaveAttribute(
      'data-tone',
      'neutral',
    );
  });

  it('counts a stage in progress separately if it is unhealthy', async () => {
    const board = manyStages();
    const [, first, second] = board.stages;
    for (const stage of [first, second]) {
      stage.run = {
        ...stage.run!,
        state: 'Progressing',
        deploy: 'Progressing',
      };
    }
    first.conditions = [
      makeCondition(first.name, 'Healthy', { status: 'False' }),
    ];
    renderOnEntity(<Stages />, new FakePromotionsApi(board));
    const group = within(await screen.findByRole('article', { name: GROUP }));
    expect(group.getByText('1 Deploying')).toBeVisible();
    expect(group.getByText('1 Not healthy yet')).toBeVisible();
  });

  it('expands and collapses by keyboard without losing the focus', async () => {
    const group = await open();
    act(() => group.getByRole('button', { name: /^Show all/ }).focus());
    await userEvent.keyboard('{Enter}');
    const first = within(
      await screen.findByRole('article', { name: 'region-0' }),
    );
    await waitFor(() =>
      expect(first.getByRole('button', { name: /^Details/ })).toHaveFocus(),
    );
    act(() => screen.getByRole('button', { name: 'Collapse stages' }).focus());
    await userEvent.keyboard('{Enter}');
    expect(
      within(await screen.findByRole('article', { name: GROUP })).getByRole(
        'button',
        { name: /^Show all/ },
      ),
    ).toHaveFocus();
  });
});

describe('stage graph accessibility', () => {
  it('describes the arrow keys', async () => {
    await open();
    expect(
      screen.getByRole('group', { name: 'Stages' }),
    ).toHaveAccessibleDescription('Use the arrow keys to move between stages.');
  });
});

describe('stage graph sizing', () => {
  it('wraps a long pipeline instead of shrinking it', async () => {
    jest.spyOn(Element.prototype, 'clientWidth', 'get').mockReturnValue(1150);
    const rings = Array.from({ length: 9 }, (_, n) =>
      makeStage(`ring-${n}`, undefined, {
        upstreams: n > 0 ? [`ring-${n - 1}`] : [],
      }),
    );
    renderOnEntity(<Stages />, new FakePromotionsApi(makeBoard(rings, [])));
    const last = await screen.findByRole('article', { name: 'ring-8' });
    const track = last.closest<HTMLElement>('[data-columns]')!;
    expect(track.style.transform).toBe('');
    expect(track.style.gridTemplateColumns).toMatch('repeat(4,');
    // No edge is drawn between rows.
    expect(track.querySelectorAll('[marker-end]')).toHaveLength(6);
  });

  it('links to a failed stage on a phone, even in a collapsed group', async () => {
    jest.spyOn(Element.prototype, 'clientWidth', 'get').mockReturnValue(330);
    const board = manyStages();
    board.stages[12].run = makeRun('region-11', 'quiet-heron', {
      state: 'Failed',
      verification: 'Failed',
    });
    renderOnEntity(<Stages />, new FakePromotionsApi(board));
    const button = within(
      await screen.findByRole('list', { name: 'Needs attention' }),
    ).getByRole('button');
    expect(button).toHaveTextContent('region-11: Verification failed');
    await userEvent.click(button);
    expect(screen.getByLabelText('Details of region-11')).toHaveFocus();
  });

  it('keeps the focus in the toolbar after fitting by keyboard', async () => {
    // Too narrow for three columns.
    jest.spyOn(Element.prototype, 'clientWidth', 'get').mockReturnValue(650);
    renderOnEntity(<Stages />, new FakePromotionsApi(straightBoard()));
    const zoomIn = await screen.findByRole('button', { name: 'Zoom in' });
    await userEvent.click(zoomIn);
    act(() => screen.getByRole('button', { name: 'Fit' }).focus());
    await userEvent.keyboard('{Enter}');
    await waitFor(() => expect(zoomIn).toHaveFocus());
    expect(
      screen.queryByRole('button', { name: 'Fit' }),
    ).not.toBeInTheDocument();
  });
});
