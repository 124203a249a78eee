import {
  Board,
  InboxItem,
} from '@promotions/backstage-plugin-promotions-common';
import {
  brokenBoard,
  diamondBoard,
  straightBoard,
} from '../../__testUtils__/boards';
import {
  ago,
  makeBoard,
  makeCondition,
  makeInboxItem,
  makePipeline,
  makePromotion,
  makeRun,
  makeStage,
  withFindings,
} from '../../__testUtils__/build';
import { findAttention } from './attention';

const attentionOn = (board: Board, inbox?: InboxItem[]) =>
  findAttention(withFindings(board), inbox);

describe('findAttention', () => {
  it('reports a broken document first', () => {
    expect(attentionOn(brokenBoard())).toEqual({ kind: 'broken', errors: 2 });
  });

  it('reports a failed promotion', () => {
    const promotion = makePromotion('dev', 'calm-fox', {
      phase: 'Errored',
      finishedAt: ago(1),
    });
    expect(
      attentionOn(
        makeBoard(
          [makeStage('dev', 'brave-otter', { lastPromotion: promotion })],
          [],
        ),
      ),
    ).toMatchObject({ kind: 'problem', stage: 'dev' });
  });

  it('reports a failed deployment', () => {
    const run = makeRun('dev', 'calm-fox', {
      state: 'Failed',
      message: 'Out of memory.',
    });
    expect(
      attentionOn(makeBoard([makeStage('dev', 'calm-fox', { run })], [])),
    ).toMatchObject({ kind: 'problem', stage: 'dev' });
  });

  it('reports an unhealthy stage', () => {
    const conditions = [makeCondition('dev', 'Healthy', { status: 'False' })];
    expect(
      attentionOn(
        makeBoard([makeStage('dev', 'calm-fox', { conditions })], []),
      ),
    ).toMatchObject({ kind: 'problem', stage: 'dev' });
  });

  it('reports bad health during a deployment', () => {
    expect(attentionOn(diamondBoard())).toMatchObject({
      kind: 'problem',
      stage: 'staging-b',
    });
  });

  it('reports a failure, and advises to wait, while a newer promotion runs', () => {
    const run = makeRun('dev', 'brave-otter', { state: 'Failed' });
    const promotion = makePromotion('dev', 'calm-fox');
    expect(
      attentionOn(
        makeBoard([makeStage('dev', 'brave-otter', { run, promotion })], []),
      ),
    ).toMatchObject({ finding: { actions: [{ kind: 'wait' }] } });
  });

  it('reports an automatic rollback, not a failing condition', () => {
    const back = makePromotion('prod', 'quiet-heron', {
      phase: 'Succeeded',
      rollbackOf: 'id-of-calm-fox',
    });
    const attentionFor = (
      changes: Parameters<typeof makeCondition>[2],
      lastPromotion = back,
    ) =>
      attentionOn(
        makeBoard(
          [
            makeStage('prod', 'quiet-heron', {
              conditions: [makeCondition('prod', 'RolledBack', changes)],
              suggestion: undefined,
              lastPromotion,
            }),
          ],
          [],
        ),
      );
    expect(
      attentionFor({ reason: 'Promoted', message: 'prod goes back.' }),
    ).toMatchObject({ kind: 'problem', stage: 'prod' });
    expect(
      attentionFor({
        status: 'False',
        reason: 'NotPossible',
        message: 'It cannot.',
      }),
    ).toMatchObject({ kind: 'problem' });
    expect(
      attentionFor({ status: 'False', reason: 'Over', message: '' }),
    ).toEqual({
      kind: 'none',
    });
    // A newer promotion has succeeded since.
    expect(
      attentionFor(
        { reason: 'Promoted' },
        makePromotion('prod', 'quiet-heron', { phase: 'Succeeded' }),
      ),
    ).toEqual({ kind: 'none' });
  });

  it('reports eligible freight that no policy promotes', () => {
    expect(attentionOn(straightBoard())).toEqual({
      kind: 'promote',
      stage: 'staging',
      freight: 'id-of-calm-fox',
    });
  });

  it('prefers a pending approval over eligible freight', () => {
    const item = makeInboxItem();
    const board = straightBoard({ pipeline: makePipeline('guarded') });
    expect(attentionOn(board, [item])).toEqual({
      kind: 'approve',
      stage: 'prod',
      freight: 'id-of-calm-fox',
    });
    expect(attentionOn(straightBoard(), [item]).kind).toBe('promote');
  });

  it('reports freight that is too large a change for the policy', () => {
    const board = straightBoard();
    const stages = board.stages.map(stage => ({
      ...stage,
      autoPromotion: {
        enabled: true,
        reason: 'none' as const,
        message: 'Major.',
      },
    }));
    expect(attentionOn({ ...board, stages }).kind).toBe('promote');
  });

  it('reports nothing when a policy promotes the freight', () => {
    const board = straightBoard();
    const stages = board.stages.map(stage => ({
      ...stage,
      autoPromotion: { enabled: true, message: 'On its way.' },
    }));
    expect(attentionOn({ ...board, stages })).toEqual({ kind: 'none' });
  });
});
