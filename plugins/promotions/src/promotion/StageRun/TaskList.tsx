import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { StageTask } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useTask } from './useTask';
import { useTexts } from '../../texts/useTexts';
import { taskAnchor } from '../Steps/releaseFailure';
import { stateInRun } from './stageRun';
import { Duration, LoadState, Sentence } from '../../ui';
import { StepList } from '../Steps';
import { MeasurementList } from './MeasurementList';
import { TaskBadge } from './TaskBadge';
import styles from './StageRun.module.css';

/** Lists parallel tasks with their details. */
export function TaskList(props: { tasks: StageTask[] }) {
  return (
    <ul className={styles.tasks}>
      {props.tasks.map(task => (
        <TaskRow key={task.id} task={task} />
      ))}
    </ul>
  );
}

function TaskRow(props: { task: StageTask }) {
  const t = useTexts();
  const { task } = props;
  const state = stateInRun(task);
  const [open, setOpen] = useState(state === 'Failed');
  const name = task.title ?? task.name;
  const { message } = task;
  return (
    <li id={taskAnchor(task.id)} data-testid={`task-${task.name}`}>
      <div className={styles.taskHead}>
        <span className={styles.taskName}>
          {name}
          <span className={styles.uses}>{task.uses.join(', ')}</span>
        </span>
        <span className={styles.taskState}>
          {task.readOnly && (
            <span className={styles.hint} title={task.readOnly}>
              {t('stageRun.readOnly')}
            </span>
          )}
          {!task.blocking && (
            <span className={styles.hint} title={t('stageRun.notBlockingHelp')}>
              {t('stageRun.notBlocking')}
            </span>
          )}
          {task.startedAt && (
            <span className={styles.hint}>
              <Duration from={task.startedAt} to={task.finishedAt} />
            </span>
          )}
          <TaskBadge state={state} />
        </span>
      </div>
      {message && (
        <p className={styles.message}>
          <Sentence text={message} />
        </p>
      )}
      {task.measurements && (
        <MeasurementList task={name} measurements={task.measurements} />
      )}
      {task.startedAt && (
        <details
          className={styles.details}
          open={open}
          onToggle={event => setOpen(event.currentTarget.open)}
        >
          <summary aria-label={t('stageRun.detailsOf', { task: name })}>
            {t('stageRun.details')}
          </summary>
          {open && <TaskSteps taskId={task.id} />}
        </details>
      )}
    </li>
  );
}

function TaskSteps(props: { taskId: string }) {
  const api = useApi(promotionsApiRef);
  const task = useTask(props.taskId);
  const { data } = task;
  if (!data) {
    return <LoadState of={task} heights={[44]} />;
  }
  return (
    <StepList
      steps={data.steps}
      fileName={`task-${data.id}`}
      loadLog={query => api.getTaskLog(data.id, query)}
    />
  );
}
