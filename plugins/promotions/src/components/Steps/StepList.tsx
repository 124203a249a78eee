import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { stepsByTarget } from '../../lib/stepProgress';
import { Hint } from '../common';
import { Step } from './Step';
import { LoadLog } from './StepLog';
import styles from './Steps.module.css';

/** Lists steps in order, grouped by target. */
export function StepList(props: {
  steps: StepRecord[];
  loadLog: LoadLog;
  /** Whether to render anchors that the page can link to. */
  anchored?: boolean;
}) {
  const t = useTexts();
  const { steps, loadLog, anchored } = props;
  if (steps.length === 0) {
    return <Hint>{t('run.noSteps')}</Hint>;
  }
  return (
    <div className={styles.targets}>
      {stepsByTarget(steps).map(group => (
        <div key={group.target ?? ''} className={styles.target}>
          {group.target !== undefined && (
            <h3 className={styles.targetHead}>
              {t('run.forTarget', { target: group.target })}
            </h3>
          )}
          <ol className={styles.steps}>
            {group.steps.map(step => (
              <Step
                key={step.id}
                step={step}
                loadLog={loadLog}
                anchored={anchored}
              />
            ))}
          </ol>
        </div>
      ))}
    </div>
  );
}
