import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  outsideChangeIn,
  PromotionClass,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { buttonActions } from '../../model/findings';
import { classifyOnBoard } from '../../model/rollback';
import { DraftDialogProps, draftFreightIds } from './props';

/** The kind of promotion that a dialog presents, and the matching request fields. */
export interface DraftMove {
  /**
   * - `restore`: undoes an outside change. `keep`: accepts one.
   * - `downgrade`: replaces a newer version, present or arriving, without a rollback.
   * - `chosenRollback`: a downgrade that the user has made a rollback.
   * - `onlyDeploy`: a rollback that marks nothing, at the user's choice.
   */
  kind:
    | 'promote'
    | 'restore'
    | 'keep'
    | 'downgrade'
    | 'chosenRollback'
    | 'rollback'
    | 'onlyDeploy';
  fields: { rollback?: boolean; mark?: false };
  /** The newer versions that it replaces. */
  newer: Freight[];
  /** IDs of the versions that it marks as rolled back. */
  marked: string[];
}

/** The checkbox that the user has selected. */
export type MoveChoice = 'chosenRollback' | 'onlyDeploy';

/**
 * The request's `rollback` field for each kind of promotion. It makes the
 * backend do what the dialog shows: with `false`, the request fails if a newer
 * version has arrived in the meantime. It is undefined if neither value fits
 * every member, so that the backend decides for each.
 */
const ROLLBACK_FIELD: Record<PromotionClass['kind'], boolean | undefined> = {
  forward: false,
  keepRevert: false,
  rollback: true,
  partialRollback: undefined,
  downgrade: undefined,
};

/** Describes a draft. A choice that does not fit the present versions is ignored. */
export function describeDraft(
  draft: DraftDialogProps,
  choice?: MoveChoice,
): DraftMove {
  const { stage, freightById } = draft;
  const ids = draftFreightIds(draft);
  const { kind: found, newer } = classifyOnBoard(stage, ids, freightById);
  const kind = nameMove(draft, found);
  const rollback = draft.isRollback || ROLLBACK_FIELD[found];
  if (kind === 'rollback' && choice === 'onlyDeploy') {
    return {
      kind: choice,
      fields: { rollback, mark: false },
      newer,
      marked: [],
    };
  }
  const move =
    kind === 'downgrade' && choice === 'chosenRollback'
      ? { kind: choice, fields: { rollback: true } }
      : { kind, fields: { rollback } };
  const sent = classifyOnBoard(stage, ids, freightById, move.fields.rollback);
  return { ...move, newer, marked: sent.from };
}

/** Whether the dialog calls the promotion a rollback. */
export function rollsBack({ kind }: DraftMove): boolean {
  return kind === 'rollback' || kind === 'chosenRollback';
}

function nameMove(
  { stage, freight, isRollback }: DraftDialogProps,
  found: PromotionClass['kind'],
): DraftMove['kind'] {
  if (found === 'partialRollback') {
    return 'rollback';
  }
  if (outsideChangeIn(stage)?.freight.includes(freight.id)) {
    return 'keep';
  }
  if (isRollback || found === 'rollback') {
    return 'rollback';
  }
  if (found === 'downgrade') {
    return 'downgrade';
  }
  const isRestore = buttonActions(stage).some(
    it => it.kind === 'restore' && it.freight.includes(freight.id),
  );
  return isRestore ? 'restore' : 'promote';
}
