import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { taskTone } from '../../lib/tones';
import { Sentence, StatusBadge } from '../common';
import styles from './Now.module.css';

/** Shows the phases of the current stage run. */
export function RunLines(props: { stage: BoardStage }) {
  const t = useTexts();
  const { run, controlFlow, tasks } = props.stage;
  if (!run || controlFlow) {
    return null;
  }
  const { deploy, verification, promotionTasks } = run;
  // The stage's status badge already shows success.
  if (
    run.state === 'Succeeded' &&
    [deploy, verification, promotionTasks].every(it => it === 'Succeeded')
  ) {
    return null;
  }
  return (
    <div className={styles.lines}>
      <div className={styles.phases}>
        <StatusBadge tone={taskTone(deploy)} plain>
          {t('graph.deploy')} {t(`task.${deploy}`)}
        </StatusBadge>
        <StatusBadge tone={taskTone(verification)} plain>
          {t('graph.verification')} {t(`task.${verification}`)}
        </StatusBadge>
        {tasks.some(({ phase }) => phase === 'promotionTasks') && (
          <StatusBadge tone={taskTone(promotionTasks)} plain>
            {t('graph.promotionTasks')} {t(`task.${promotionTasks}`)}
          </StatusBadge>
        )}
      </div>
      {run.message && run.state !== 'Succeeded' && (
        <p className={styles.secondary}>
          <Sentence text={run.message} />
        </p>
      )}
    </div>
  );
}
