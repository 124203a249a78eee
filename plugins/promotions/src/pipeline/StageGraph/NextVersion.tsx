import { ReactNode } from 'react';
import {
  adviceOf,
  findingsOf,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { memberIds, membersWithWarnings } from '../../model/freightSets';
import { classifyOnBoard } from '../../model/rollback';
import { NextOffer } from '../board/nextOffer';
import { awaitedBy } from './rootCauses';
import { ActionButton } from '../../promotion/FindingActions';
import { Contacts } from './Contacts';
import { MembersNotToShip } from './DoNotShip';
import { NextVerdict } from './NextVerdict';
import { CardPartProps } from './props';
import { RequirementChecklist } from './RequirementChecklist';
import { VersionHeading } from './VersionHeading';
import { WhyNot } from './WhyNot';
import { promotionDraft } from '../../promotion/PromoteDialog';
import styles from './StageCard.module.css';

/** Shows the suggested or selected version, its requirements and its action. */
export function NextVersion(
  props: CardPartProps &
    NextOffer & {
      /** Shares the row of the action, unless that is secondary. */
      flags: ReactNode;
    },
) {
  const t = useTexts();
  const { stage, decision, action, selected, isSecondary } = props;
  const ids = memberIds(decision);
  const freight = ids.map(props.nameOf).join(', ');
  const hasFailed = stage.failures?.some(it => it.freight === decision.freight);
  const hasWarnings = membersWithWarnings(decision).length > 0;
  const isReady = decision.verdict === 'Eligible';
  const { stages } = props.board;
  const { freightById } = props.live;
  const isOlder = classifyOnBoard(stage, ids, freightById).newer.length > 0;
  const label = selected ? 'stageCard.selected' : 'stageCard.next';
  const hasOtherAction =
    !selected && adviceOf(findingsOf(stage)[0]) !== undefined;
  const isPrimary = !(
    isSecondary ||
    hasOtherAction ||
    hasFailed ||
    hasWarnings ||
    isOlder
  );
  const button = action && (
    <ActionButton
      kind={action}
      freight={freight}
      stage={stage.name}
      isSecondary={!isPrimary}
      onPress={() => props.onDraft(promotionDraft(stage, decision.freight))}
    />
  );
  if (isSecondary) {
    return <div className={styles.inline}>{button}</div>;
  }
  const isForbidden =
    !stage.controlFlow &&
    !stage.permissions.promote &&
    decision.verdict !== 'Blocked';
  return (
    <div className={styles.part}>
      <VersionHeading
        {...props}
        label={t(isOlder ? 'stageCard.older' : label)}
        ids={ids}
      >
        <NextVerdict
          stages={stages}
          freightById={freightById}
          decision={decision}
        />
      </VersionHeading>
      <MembersNotToShip {...props} />
      <RequirementChecklist
        {...props}
        isReviewSecondary={isPrimary && action !== undefined}
        awaitsUpstream={awaitedBy(stages, freightById, decision).length > 0}
      />
      {isForbidden && (
        <p className={styles.secondary}>
          {isReady
            ? t('action.forbidden', { freight })
            : t('action.forbiddenRequest')}
          <Contacts who={stage.contacts?.promote} plain={props.isCompact} />
        </p>
      )}
      {stage.controlFlow && isReady && (
        <p className={styles.secondary}>{t('action.mayPass', { freight })}</p>
      )}
      <div className={styles.inline}>
        {button}
        {!isReady && <WhyNot {...props} freight={freight} />}
        {props.flags}
      </div>
    </div>
  );
}
