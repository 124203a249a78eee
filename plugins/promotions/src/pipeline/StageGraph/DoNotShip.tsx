import {
  BoardStage,
  Decision,
  FreightWithStatus,
  MemberDecision,
} from '@promotions/backstage-plugin-promotions-common';
import {
  memberDecisions,
  sentence,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../texts/useTexts';
import {
  reasonNotToShip,
  reasonTitle,
} from '../../promotion/Decision/doNotShip';
import { StatusBadge } from '../../ui';
import { Message } from './Message';
import { CardPartProps } from './props';

/** Says why a version should not ship, and what that prevents, if it is so. */
export function DoNotShip(props: {
  stage: BoardStage;
  freight: FreightWithStatus | undefined;
  name: string;
  decision?: MemberDecision;
  /** Whether the stage passes the version over, which needs no action. */
  isSkipped?: boolean;
  /** Whether the stage runs it and feeds others, whose cards have the warning. */
  isUpstream?: boolean;
  isCompact?: boolean;
}) {
  const t = useTexts();
  const { stage, freight, name, decision } = props;
  const reason = freight && reasonNotToShip(stage, freight, decision);
  if (!reason) {
    return null;
  }
  const { kind, cause, stages, isAttempt } = reason;
  if (props.isUpstream) {
    return kind === 'rejected' || kind === 'withdrawn' ? (
      <StatusBadge tone="warning" plain>
        {t(`freight.${kind}`)}
      </StatusBadge>
    ) : null;
  }
  const prevents = t(`doNotShip.prevents.${kind}`);
  return (
    <>
      <StatusBadge tone={props.isSkipped ? 'neutral' : 'warning'} plain>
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

/** The same for each version of a decision. */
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
    </>
  );
}
