import { useState } from 'react';
import {
  act,
  fireEvent,
  screen,
  waitFor,
  within,
} from '@testing-library/react';
import {
  BoardStage,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { needsOverride } from '@promotions/backstage-plugin-promotions-common/internal';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  makeApprovalRequirement,
  makeCondition,
  makeDecision,
  makePromotion,
  makeRequirement,
  permissions,
  withFindings,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { DraftDialog, PromotionDraft } from '../../promotion/PromoteDialog';
import { promoteState } from '../board/promoteState';
import { LiveBoard } from '../board/useBoard';
import { CardActions } from './CardActions';

const changedTo = (held: { freight: string[]; value?: string }) => ({
  desired: [
    {
      stage: 'prod',
      repository: 'https://github.com/acme/deploy.git',
      branch: 'main',
      fields: [],
      change: {
        commit: 'a',
        author: 'Sam',
        committedAt: ago(5),
        replaced: ['id-of-quiet-heron'],
      },
      ...held,
    },
  ],
});

const SITUATIONS: Record<string, Partial<BoardStage>> = {
  'Roll back': {
    conditions: [makeCondition('prod', 'Healthy', { status: 'False' })],
  },
  Keep: changedTo({ freight: ['id-of-brave-otter'] }),
  Restore: changedTo({ freight: [], value: 'hotfix' }),
  Retry: {
    lastPromotion: makePromotion('prod', 'calm-fox', {
      phase: 'Failed',
      finishedAt: ago(1),
    }),
  },
};

const freeze = (status: Requirement['status']) =>
  makeRequirement('freeze/end', { kind: 'freeze', status });

const REQUIREMENTS: Record<string, Requirement> = {
  'a freeze with an end': freeze('Waiting'),
  'a freeze without an end': freeze('Unmet'),
  'an approval': makeApprovalRequirement(),
  'an unattainable approval': makeApprovalRequirement({ unattainable: true }),
  'a rejection': makeRequirement('rejected', { status: 'Unmet' }),
};

const ROLES = {
  visitor: permissions(),
  'release manager': permissions('promote'),
  administrator: permissions('override'),
  operator: permissions('promote', 'override'),
};

const CASES = Object.entries(ROLES).flatMap(([role, granted]) =>
  Object.entries(REQUIREMENTS).map(([name, requirement]) => ({
    title: `${role}, ${name}`,
    granted,
    requirement,
  })),
);

/** The actions of a compact card, whose Retry is not previewed, and their dialogs. */
function Actions({ board }: { board: ReturnType<typeof guardedBoard> }) {
  const [draft, setDraft] = useState<PromotionDraft>();
  const [, stage] = withFindings(board).stages;
  const freightById = new Map(board.freight.map(it => [it.id, it]));
  return (
    <>
      <CardActions
        isCompact
        board={board}
        stage={stage}
        live={{ freight: board.freight } as LiveBoard}
        nameOf={id => id}
        onDraft={setDraft}
        onChanged={() => {}}
      />
      {draft && (
        <DraftDialog
          pipelineId={board.pipeline.id}
          stage={stage}
          freight={freightById.get(draft.freight)!}
          freightById={freightById}
          draft={draft}
          onChange={setDraft}
          onClose={() => {}}
          onDone={() => {}}
        />
      )}
    </>
  );
}

const primaryButton = () =>
  screen
    .getByTestId('situation-actions')
    .querySelector('button[data-variant="primary"]');

const settle = () => act(async () => jest.advanceTimersByTimeAsync(0));

/** Presses the primary button, if there is one, and classifies the result. */
async function pressPrimary(label: string) {
  if (!screen.queryByTestId('situation-actions')) {
    return 'not advised';
  }
  const button = primaryButton();
  if (button?.textContent?.startsWith(label)) {
    fireEvent.click(button);
    await settle();
  }
  const dialog = document.querySelector<HTMLElement>('[role="dialog"]');
  if (dialog) {
    const actions = within(dialog).queryAllByText(
      /^(Request|Override and|Override$)/,
      { selector: 'button:enabled *' },
    );
    return actions.length > 0 ? 'action' : 'dead end';
  }
  const hasReason = /Ask a user who can promote|Rejected|Retry blocked/.test(
    screen.getByTestId('situation-actions').textContent!,
  );
  return hasReason && !primaryButton() ? 'reason' : 'no reason';
}

describe('a primary button', () => {
  it.each(Object.keys(SITUATIONS))(
    '%s leads to an action, or gives way to the reason',
    async label => {
      const api = new FakePromotionsApi(guardedBoard());
      // One app for all cases, because starting it is most of the cost.
      let show: ((element: JSX.Element) => void) | undefined;
      function Host() {
        const [element, setElement] = useState<JSX.Element>();
        show = setElement;
        return <>{element}</>;
      }
      renderOnEntity(<Host />, api);
      await waitFor(() => expect(show).toBeDefined());
      const render = (element: JSX.Element) => act(() => show!(element));
      const outcomes: Record<string, string> = {};

      for (const { title, granted, requirement } of CASES) {
        api.decisions = ['brave-otter', 'quiet-heron', 'calm-fox'].map(alias =>
          makeDecision('prod', alias, [requirement]),
        );
        const [rollback, , decision] = api.decisions;
        const overriders = needsOverride(decision) ? [] : undefined;
        Object.assign(api, {
          retryPromotion: jest.fn(),
          previewRetry: async () => ({ permitted: true, decision, overriders }),
        });
        const board = guardedBoard({
          ...SITUATIONS[label],
          rollback,
          permissions: granted,
        });
        api.boards.set(board.pipeline.id, board);
        render(<Actions key={title} board={board} />);
        await settle();
        outcomes[title] = await pressPrimary(label);
      }

      const hasWayOut = ({ granted, requirement }: (typeof CASES)[number]) =>
        requirement.kind !== 'rejected' &&
        (granted.promote || (granted.override && label === 'Roll back'));
      const otherwise = ({ requirement }: (typeof CASES)[number]) =>
        requirement.kind === 'rejected' && label === 'Roll back'
          ? 'not advised'
          : 'reason';
      expect(outcomes).toEqual(
        Object.fromEntries(
          CASES.map(it => [it.title, hasWayOut(it) ? 'action' : otherwise(it)]),
        ),
      );
    },
  );

  it.each(CASES)(
    'Promote is offered only if it can be requested: $title',
    ({ granted, requirement }) => {
      const decision = makeDecision('prod', 'calm-fox', [requirement]);
      const [, stage] = guardedBoard({ permissions: granted }).stages;
      const isAccepted = granted.promote && decision.verdict === 'Waiting';
      expect(promoteState({ stage, decision }).kind).toBe(
        isAccepted ? 'requestable' : 'refused',
      );
    },
  );
});
