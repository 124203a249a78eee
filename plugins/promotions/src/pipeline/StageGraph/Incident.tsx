import { findingsOf } from '@promotions/backstage-plugin-promotions-common/pages';
import { listShownCanaries } from '../../model/canaries';
import { isGenerated } from '../../model/generated';
import { useTexts } from '../../texts/useTexts';
import { StatusBadge } from '../../ui';
import { useShortList } from '../../ui/useShortList';
import { furtherFindings } from '../board/incident';
import { CardOffer } from '../board/nextOffer';
import { stageChecks } from '../board/stageChecks';
import { Age } from './ConditionList';
import { useCardLabel, useLabelWithVersion } from './Findings';
import { IncidentButton } from './IncidentButton';
import { IncidentSentence, needsTitle } from './IncidentSentence';
import { Message } from './Message';
import { NextVersion } from './NextVersion';
import { CardPartProps } from './props';
import { StageLinks } from './StageLinks';
import styles from './StageCard.module.css';

/**
 * The lower half of a card during an incident: the status, one sentence, the last
 * change and one button. The panel has the evidence and the other actions.
 */
export function Incident(props: CardPartProps & { offer: CardOffer }) {
  const t = useTexts();
  const short = useShortList(2);
  const labelOf = useCardLabel(props);
  const labelWithVersion = useLabelWithVersion(props);
  const { stage, selected } = props;
  const findings = findingsOf(stage);
  const [lead] = findings;
  const lastChange = findings.find(it => it.lastChange)?.lastChange;
  const further = furtherFindings(stage);
  const targets = stageChecks(stage).flatMap(it =>
    it.finding === lead && it.kind === 'condition' && it.share
      ? it.targets
      : [],
  );
  const { next, note } = props.offer;
  return (
    <div className={styles.upcoming} data-testid="incident">
      <div className={styles.check}>
        <StatusBadge tone={lead.tone}>
          {needsTitle(lead) ? labelOf(lead) : labelWithVersion(lead)}
        </StatusBadge>
        <span className={styles.secondary}>
          {targets.length > 0 &&
            `${t('stageCard.onTargets', {
              names: short([...new Set(targets)]),
            })} `}
          <Age finding={lead} />
        </span>
      </div>
      <IncidentSentence {...props} finding={lead} targets={targets} />
      {lastChange && <Message text={lastChange} hasShortTimes />}
      {further.length > 0 && (
        <ul className={styles.checks} aria-label={t('stageCard.findings')}>
          {further.map((finding, index) => (
            <li key={index} className={styles.check}>
              <StatusBadge tone={finding.tone} plain>
                {labelWithVersion(finding)}
              </StatusBadge>
            </li>
          ))}
        </ul>
      )}
      {/* Link to Argo CD if only it can show the failure's message or the whole Rollout. */}
      {(isGenerated(props.board.pipeline) ||
        (stage.canaries && listShownCanaries(stage).length === 0)) && (
        <StageLinks stage={stage} />
      )}
      {note === 'external' && (
        <p className={styles.secondary}>{t('stageCard.external')}</p>
      )}
      {selected && next ? (
        <NextVersion {...props} {...next} flags={null} />
      ) : (
        <IncidentButton {...props} next={selected ? undefined : next} />
      )}
    </div>
  );
}
