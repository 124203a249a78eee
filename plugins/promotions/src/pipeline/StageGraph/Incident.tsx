import { useState } from 'react';
import ExpandLessIcon from '@material-ui/icons/ExpandLess';
import ExpandMoreIcon from '@material-ui/icons/ExpandMore';
import { Finding } from '@promotions/backstage-plugin-promotions-common';
import { sentence } from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../texts/useTexts';
import { StatusBadge } from '../../ui';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { cardFindings } from '../board/cardFindings';
import { furtherFindings } from '../board/incident';
import { StageCheck, stageChecks } from '../board/stageChecks';
import { ConditionBadge, ConditionList, openCheck } from './ConditionList';
import { FindingMessage, useLabelWithVersion } from './Findings';
import { RunLogLink } from './LogLink';
import { CardPartProps } from './props';
import { StageLinks } from './StageLinks';
import styles from './StageCard.module.css';

/** Shows the first finding with its links, and collapses the passing conditions. */
export function Incident(props: CardPartProps) {
  const { stage } = props;
  const { lead } = cardFindings(stage);
  const checks = stageChecks(stage);
  const headline = lead && checks.find(it => it.finding === lead);
  const others = checks.filter(it => it !== headline);
  // A stalled or unhealthy release is in progress by definition.
  const failing = others.filter(
    it => !it.hasPassed && !(it.tone === 'info' && it.finding?.detailOf),
  );
  const list = { ...props, onOpen: openCheck(props) };
  return (
    <>
      {lead && headline && (
        <>
          <div className={styles.check}>
            <ConditionBadge {...list} check={headline} />
          </div>
          <FindingMessage
            {...props}
            finding={lead}
            text={textBelow(headline, lead)}
          />
          <div className={styles.inline}>
            <StageLinks stage={stage} links={lead.links ?? []} />
            <RunLogLink {...props} />
          </div>
        </>
      )}
      {failing.length > 0 && <ConditionList {...list} checks={failing} />}
      {lead && <FurtherFindings {...props} />}
      <PassingConditions
        {...props}
        checks={others.filter(it => it.hasPassed)}
      />
    </>
  );
}

/** Returns what to say instead of a sentence that would repeat the card. */
function textBelow(headline: StageCheck, { kind, cause, tone }: Finding) {
  // The note below the version names the commit and its author.
  if (kind === 'changedOutside') {
    return '';
  }
  // The badge names the targets.
  const ofCondition = headline.share && tone === 'danger' && headline.message;
  const message = cause.conditions && (ofCondition || cause.message);
  return message && sentence(message);
}

/** One line for each further finding that is not among the conditions. */
export function FurtherFindings(props: CardPartProps) {
  const t = useTexts();
  const { stage, nameOf, onOpen } = props;
  const labelOf = useLabelWithVersion(props);
  const sentenceOf = useFindingSentence(stage, nameOf);
  const checks = stageChecks(stage);
  const findings = furtherFindings(stage).filter(
    finding => !checks.some(it => it.finding === finding),
  );
  return findings.length === 0 ? null : (
    <ul className={styles.lines} aria-label={t('stageCard.findings')}>
      {findings.map((finding, index) => (
        <li key={index}>
          <button
            type="button"
            className={styles.plainButton}
            title={sentenceOf(finding)}
            onClick={() => onOpen(stage.name, 'now')}
          >
            <StatusBadge tone={finding.tone} plain>
              {labelOf(finding)}
            </StatusBadge>
          </button>
        </li>
      ))}
    </ul>
  );
}

function PassingConditions(props: CardPartProps & { checks: StageCheck[] }) {
  const t = useTexts();
  const [isOpen, setOpen] = useState(false);
  const { checks } = props;
  const isGreen = checks.every(({ tone }) => tone === 'success');
  const isFolded = checks.length > 1 || !isGreen;
  const Chevron = isOpen ? ExpandLessIcon : ExpandMoreIcon;
  return (
    <>
      {isFolded && (
        <button
          type="button"
          className={styles.plainButton}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          <StatusBadge tone={isGreen ? 'success' : 'met'} plain>
            {t('stageCard.passing', { count: checks.length })}
          </StatusBadge>
          <Chevron aria-hidden fontSize="inherit" />
        </button>
      )}
      {checks.length > 0 && (isOpen || !isFolded) && (
        <ConditionList
          {...props}
          label={t('stageCard.passingList')}
          onOpen={openCheck(props)}
        />
      )}
    </>
  );
}
