import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import { describeDraft, MoveChoice } from './draftMove';
import { DraftDialogProps } from './props';

const OLDER = 'id-of-brave-otter';
const CURRENT = 'id-of-quiet-heron';
const NEWER = 'id-of-calm-fox';

function describeFor(
  id: string,
  stage: Partial<BoardStage>,
  choice?: MoveChoice,
) {
  const board = guardedBoard({ ...stage, findings: [] });
  const freightById = new Map(board.freight.map(it => [it.id, it]));
  const draft = {
    stage: board.stages[1],
    freight: freightById.get(id),
    freightById,
  };
  return describeDraft(draft as unknown as DraftDialogProps, choice);
}

const arriving = { promotion: { freight: [NEWER] } } as Partial<BoardStage>;

it.each<[string, string, Partial<BoardStage>, MoveChoice | undefined, object]>([
  [
    'a newer version',
    NEWER,
    {},
    undefined,
    { kind: 'promote', fields: { rollback: false }, marked: [] },
  ],
  [
    'an earlier version',
    OLDER,
    {},
    undefined,
    { kind: 'rollback', fields: { rollback: true }, marked: [CURRENT] },
  ],
  [
    'an earlier version that is only deployed',
    OLDER,
    {},
    'onlyDeploy',
    { kind: 'onlyDeploy', fields: { mark: false }, marked: [] },
  ],
  [
    'a newer version, after a choice for another',
    NEWER,
    {},
    'onlyDeploy',
    { kind: 'promote', fields: { rollback: false } },
  ],
  [
    'the current version, while a newer one arrives',
    CURRENT,
    arriving,
    undefined,
    { kind: 'rollback', fields: { rollback: undefined }, marked: [NEWER] },
  ],
])(
  'a dialog presents %s as the backend treats it',
  (_, id, stage, choice, expected) => {
    expect(describeFor(id, stage, choice)).toMatchObject(expected);
  },
);
