import { useId, useState } from 'react';
import { Link } from '@backstage/ui';
import ChevronRightIcon from '@material-ui/icons/ChevronRight';
import {
  StepChangeRequest,
  StepRecord,
  StepState,
} from '@promotions/backstage-plugin-promotions-common';
import { stepJobUrl } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { stepAnchor } from './releaseFailure';
import { stepName } from './stepProgress';
import { stepTone } from '../../model/tones';
import { Duration, ToneIcon } from '../../ui';
import { ReusedStep } from '../Retry';
import { StepLog } from './LogLines';
import { StepDetails } from './StepDetails';
import styles from './Steps.module.css';

/** Steps in these states start expanded. */
const EXPANDED_STATES: StepState[] = [
  'Running',
  'Failed',
  'Errored',
  'Aborted',
];

/** A step summary with collapsible message, output and log. */
export function Step(props: {
  step: StepRecord;
  /** Undefined until the log has loaded. */
  log: StepLog | undefined;
  pullRequest: StepChangeRequest | undefined;
  /** Whether to render an anchor that the page can link to. */
  anchored?: boolean;
}) {
  const id = useId();
  const t = useTexts();
  const { step, log, pullRequest, anchored } = props;
  const hasMatches = Boolean(log?.matches.length);
  // A search overrides the user's choice, to show the selected match.
  const searchState = `${hasMatches} ${log?.selected?.line.id}`;
  const [choice, setChoice] = useState<{
    open: boolean;
    searchState: string;
  }>();
  const chosen = choice?.searchState === searchState ? choice.open : undefined;
  const tone = stepTone(step.state);
  const link = pullRequest
    ? {
        url: pullRequest.url,
        label: t('run.changeRequest', { number: pullRequest.number }),
      }
    : { url: stepJobUrl(step), label: t('run.job') };
  const hasMore =
    step.attempts > 0 ||
    Boolean(step.message) ||
    Object.keys(step.output ?? {}).length > 0;
  const open =
    hasMore && (chosen ?? (hasMatches || EXPANDED_STATES.includes(step.state)));
  return (
    <li
      id={anchored ? stepAnchor(step.id) : undefined}
      className={styles.step}
      data-tone={tone}
      data-testid={`step-${step.id}`}
      aria-current={step.state === 'Running' ? 'step' : undefined}
    >
      <span className={styles.rail}>
        <ToneIcon tone={tone} />
      </span>
      <div className={styles.stepBody}>
        {hasMore ? (
          <button
            type="button"
            className={styles.stepHead}
            aria-expanded={open}
            aria-controls={open ? id : undefined}
            onClick={() => setChoice({ open: !open, searchState })}
          >
            <StepLine step={step} />
            <ChevronRightIcon
              aria-hidden
              fontSize="inherit"
              className={styles.chevron}
            />
          </button>
        ) : (
          <div className={styles.stepHead}>
            <StepLine step={step} />
          </div>
        )}
        {link.url && (
          <Link
            className={styles.pullRequest}
            href={link.url}
            target="_blank"
            rel="noopener"
            variant="body-small"
          >
            {link.label}
          </Link>
        )}
        {open && (
          <div id={id}>
            {step.reusedFrom && <ReusedStep reusedFrom={step.reusedFrom} />}
            <StepDetails step={step} log={log} />
          </div>
        )}
      </div>
    </li>
  );
}

function StepLine(props: { step: StepRecord }) {
  const t = useTexts();
  const { step } = props;
  const name = stepName(step);
  return (
    <>
      <span className={styles.stepName}>
        {name}
        {name !== step.uses && <span className={styles.uses}>{step.uses}</span>}
      </span>
      <span className={styles.stepState}>
        {step.startedAt && (
          <span className={styles.hint}>
            <Duration
              from={step.startedAt}
              to={step.finishedAt ?? settledAt(step)}
            />
          </span>
        )}
        <span className={styles.stateWord}>
          {step.reusedFrom && step.state === 'Succeeded'
            ? t('retry.reused')
            : t(`run.stepState.${step.state}`)}
        </span>
      </span>
    </>
  );
}

/** Stops the timer of a finished step that has no end time. */
function settledAt(step: StepRecord): string | undefined {
  return step.state === 'Running' ? undefined : step.startedAt;
}
