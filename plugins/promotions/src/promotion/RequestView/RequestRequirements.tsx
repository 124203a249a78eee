import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Hint, Section } from '../../ui';
import {
  DecisionTimes,
  EachMember,
  Member,
  MemberRequirements,
  OpenRequirements,
  RequirementActions,
} from '../Decision';
import { ApprovalDecision } from './ApprovalDecision';
import { RequestPartProps } from './props';

/** The requirements of a request, each with the user's decisions on it. */
export function RequestRequirements(props: RequestPartProps) {
  const t = useTexts();
  const { members, stepApprovals } = props;
  const isSet = members.length > 1;
  const list = (member: Member) => (
    <OpenRequirements
      decision={member.decision}
      actions={requirement => (
        <>
          {requirement.kind === 'approval' && (
            <ApprovalDecision
              {...props}
              member={member}
              requirement={requirement}
            />
          )}
          <RequirementActions
            {...props}
            {...member}
            requirement={requirement}
            permissions={props.board.permissions}
          />
        </>
      )}
    />
  );
  const ofStep = (decision: Decision) => (
    <div key={decision.requirements[0].id}>
      {list({
        decision,
        freight: props.freightById.get(decision.freight),
        name: props.names.freight,
      })}
    </div>
  );
  if (stepApprovals.length > 0) {
    return (
      <Section title={t('run.asks')} level="h3">
        {stepApprovals.map(ofStep)}
        {isSet && <Hint>{t('approvals.ofSet')}</Hint>}
      </Section>
    );
  }
  if (props.hasStarted) {
    return (
      <Section title={t('run.decision')} level="h3">
        <MemberRequirements
          decision={props.decision}
          knownFreight={props.freight}
          historical
        />
      </Section>
    );
  }
  return (
    <Section title={t('dialog.decision')} level="h3">
      <DecisionTimes decision={props.decision} />
      <EachMember members={members}>{list}</EachMember>
      {isSet && <Hint>{t('approvals.ofMember')}</Hint>}
    </Section>
  );
}
