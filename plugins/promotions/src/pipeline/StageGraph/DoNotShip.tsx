import {
  BoardStage,
  Decision,
  FreightWithStatus,
  MemberDecision,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  memberDecisions,
  sentence,
  warningMessage,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { Texts, useTexts } from '../../texts/useTexts';
import {
  ReasonNotToShip,
  reasonNotToShip,
  reasonTitle,
} from '../../promotion/Decision/doNotShip';
import { StatusBadge, useActorName } from '../../ui';
import { Message } from './Message';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/**
 * Shows why a version should not ship, and what that prevents. Renders nothing
 * without a reason.
 */
export function DoNotShip(props: {
  stage: BoardStage;
  freight: FreightWithStatus | undefined;
  name: string;
  decision?: MemberDecision;
  /** Whether the stage passes the version over, which needs no action. */
  isSkipped?: boolean;
  isCompact?: boolean;
}) {
  const t = useTexts();
  const actorName = useActorName();
  const { stage, freight, name, decision } = props;
  const reason = freight && reasonNotToShip(stage, freight, decision);
  if (!reason) {
    return null;
  }
  const { kind, warning, stages, isAttempt } = reason;
  const cause = warning ? warningMessage(warning, actorName) : reason.cause;
  if (props.isSkipped) {
    return (
      <p className={styles.secondary} title={cause}>
        {t('doNotShip.skipped', { freight: name, mark: markOf(t, reason) })}
      </p>
    );
  }
  const prevents = t(`doNotShip.prevents.${kind}`);
  return (
    <>
      <StatusBadge tone="warning" plain>
        {stages
          ? t(isAttempt ? 'doNotShip.attemptedIn' : 'doNotShip.rolledBackIn', {
              freight: name,
              stages: stages.join(', '),
            })
          : t(reasonTitle(reason), { freight: name })}
      </StatusBadge>
      {!props.isCompact && (
        <Message text={cause ? `${sentence(cause)} ${prevents}` : prevents} />
      )}
    </>
  );
}

/** Marks a version that a stage already runs. The cards of later stages warn against it. */
export function RunningMark(props: {
  stage: BoardStage;
  freight: FreightWithStatus | undefined;
}) {
  const t = useTexts();
  const { stage, freight } = props;
  const reason = freight && reasonNotToShip(stage, freight);
  const isFinal = stage.final;
  const hasFinding =
    reason?.kind === 'rejected' &&
    findingsOf(stage).some(
      it => it.kind === 'runsRejected' && it.freight[0] === freight?.id,
    );
  return reason && !hasFinding && (isFinal || reason.kind !== 'rolledBack') ? (
    <span className={styles.inline} title={reason.cause}>
      <StatusBadge tone={isFinal ? 'warning' : 'neutral'} plain>
        {markOf(t, reason)}
      </StatusBadge>
    </span>
  ) : null;
}

function markOf(t: Texts, { kind, stages = [], isAttempt }: ReasonNotToShip) {
  return kind === 'rejected' || kind === 'withdrawn' || kind === 'retracted'
    ? t(`freight.${kind}`)
    : `${t(
        isAttempt ? 'freight.attemptedIn' : 'freight.rolledBackIn',
      )} ${stages.join(', ')}`;
}

/** `DoNotShip` for each version of a decision, and the notes on them. */
export function MembersNotToShip(
  props: CardPartProps & { decision: Decision },
) {
  return (
    <>
      {memberDecisions(props.decision).map(member => (
        <DoNotShip
          key={member.freight}
          {...props}
          freight={props.live.freightById.get(member.freight)}
          name={props.nameOf(member.freight)}
          decision={member}
        />
      ))}
      {memberDecisions(props.decision)
        .flatMap(({ notes = [] }) => notes)
        .map(({ kind, message }, n) => (
          <StatusBadge
            key={n}
            tone={kind === 'unproven' ? 'waiting' : 'warning'}
            plain
          >
            {message}
          </StatusBadge>
        ))}
    </>
  );
}
