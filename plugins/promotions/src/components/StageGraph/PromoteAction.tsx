import { useId } from 'react';
import {
  BoardStage,
  Decision,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { memberDecisions } from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../hooks/useTexts';
import { freightToRestore } from '../../lib/arrival';
import { promoteState } from '../../lib/promoteState';
import { skippedVersion } from '../../lib/rollback';
import { verdictTone } from '../../lib/tones';
import { failedInStage, rollbackDecision } from '../../lib/rollbackDecision';
import { StatusBadge, useVersion } from '../common';
import { ActionButton } from './ActionButton';
import { PromoteReason } from './PromoteReason';
import { SkippedVersion } from './SkippedVersion';
import styles from './PromoteAction.module.css';

export interface PromoteActionProps {
  stage: BoardStage;
  decision: Decision | undefined;
  checking: boolean;
  /**
   * Whether the user selected the freight. Otherwise it is the board's
   * suggestion.
   */
  chosen: boolean;
  freightById: ReadonlyMap<string, FreightWithStatus>;
  onPromote(stage: BoardStage, freight: string, others?: string[]): void;
  onRollback(stage: BoardStage, freight: string): void;
  onWhy(): void;
}

/**
 * Shows the recommended action for a stage, or a short reason why there is
 * none.
 */
export function PromoteAction(props: PromoteActionProps) {
  const { stage, decision, chosen, freightById } = props;
  const t = useTexts();
  const reasonId = useId();
  const version = useVersion();
  const freight = decision && freightById.get(decision.freight);
  const namesOf = (joint: Decision) =>
    memberDecisions(joint)
      .map(({ freight: id }) => version(freightById.get(id), id))
      .join(', ');
  const name = decision && version(freight, decision.freight);
  const rollbackTarget = chosen ? undefined : rollbackDecision(stage);
  const state = promoteState({
    stage,
    decision,
    checking: props.checking,
    freight,
    current: stage.current
      .filter(current => current.origin === freight?.origin)
      .map(current => freightById.get(current.freight))[0],
  });
  const isRetry =
    decision !== undefined && failedInStage(stage, decision.freight);
  const restore =
    chosen || rollbackTarget || !stage.permissions.promote
      ? []
      : freightToRestore(stage, freightById).filter(
          id => !stage.queue.some(pending => pending.freight.includes(id)),
        );
  const skipped = chosen ? undefined : skippedVersion(stage, freightById);
  // The rest of the card shows these states already.
  const isOnCard =
    !chosen && ['current', 'nothing', 'underWay'].includes(state.kind);
  if (isOnCard && !rollbackTarget && !skipped && restore.length === 0) {
    return null;
  }
  const hasWarnings = decision?.warnings !== undefined;
  // A green verdict would contradict the card's status for this version.
  const hideVerdict =
    state.kind === 'current' ||
    state.kind === 'underWay' ||
    ((isRetry || hasWarnings) && state.kind === 'eligible');
  return (
    <div className={styles.action}>
      {hasWarnings && (
        <StatusBadge tone="warning">
          {t('rolledBack.warning', { freight: name ?? '' })}
        </StatusBadge>
      )}
      {chosen && decision && !hideVerdict && (
        <StatusBadge tone={verdictTone(decision.verdict)}>
          {t(`verdict.${decision.verdict}`)}
        </StatusBadge>
      )}
      {rollbackTarget && (
        <>
          <ActionButton
            kind="rollback"
            freight={namesOf(rollbackTarget)}
            stage={stage.name}
            onPress={() => props.onRollback(stage, rollbackTarget.freight)}
          />
          <p className={styles.reason}>{t('action.lastGood')}</p>
        </>
      )}
      {restore.length > 0 && (
        <ActionButton
          kind="restore"
          freight={restore
            .map(id => version(freightById.get(id), id))
            .join(', ')}
          stage={stage.name}
          onPress={() =>
            props.onPromote(
              stage,
              restore[0],
              restore.length > 1 ? restore.slice(1) : undefined,
            )
          }
        />
      )}
      {(state.kind === 'eligible' || state.kind === 'requestable') &&
        decision &&
        !restore.includes(decision.freight) && (
          <ActionButton
            kind={kindOf(state, isRetry)}
            freight={namesOf(decision)}
            stage={stage.name}
            isSecondary={
              rollbackTarget !== undefined ||
              restore.length > 0 ||
              isRetry ||
              hasWarnings
            }
            describedBy={state.kind === 'eligible' ? undefined : reasonId}
            onPress={() => props.onPromote(stage, decision.freight)}
          />
        )}
      {(!isOnCard || rollbackTarget) && (
        <PromoteReason
          id={reasonId}
          state={state}
          decision={decision}
          freight={name}
          stage={stage}
          onWhy={props.onWhy}
        />
      )}
      {skipped && <SkippedVersion freight={skipped} />}
    </div>
  );
}

function kindOf(
  state: Extract<
    ReturnType<typeof promoteState>,
    { kind: 'eligible' | 'requestable' }
  >,
  isRetry: boolean,
) {
  if (state.kind === 'requestable') {
    return 'request';
  }
  if (isRetry) {
    return 'again';
  }
  return state.rollback ? 'rollback' : 'promote';
}
