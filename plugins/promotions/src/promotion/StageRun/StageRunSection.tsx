import { StageRunDetails } from '@promotions/backstage-plugin-promotions-common';
import { Polled } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { earlierRounds, runPhases } from './stageRun';
import { CardSection, Loading, Problem, Sentence } from '../../ui';
import { PhaseList } from './PhaseList';
import { RunActions } from './RunActions';
import { TaskList } from './TaskList';
import styles from './StageRun.module.css';

/** Live view of the phases and tasks of a stage run. */
export function StageRunSection(props: {
  live: Polled<StageRunDetails>;
  title: string;
  level?: 'h2' | 'h3';
  /**
   * Hides the failure message and actions, because the page shows them
   * elsewhere.
   */
  hideFailure?: boolean;
  onChanged?(): void;
}) {
  const t = useTexts();
  const { title, level, onChanged } = props;
  const { data: run, error, loading, refresh } = props.live;
  const changed = () => {
    refresh();
    onChanged?.();
  };
  return (
    <CardSection
      title={title}
      level={level}
      note={
        run && run.round > 1
          ? t('stageRun.round', { number: String(run.round) })
          : undefined
      }
      className={styles.run}
    >
      {loading && <Loading heights={[44, 44]} />}
      {!run && error && <Problem error={error} onRetry={refresh} />}
      {run && (
        <>
          {run.message && !props.hideFailure && (
            <p className={styles.message}>
              <Sentence text={run.message} />
            </p>
          )}
          <PhaseList phases={runPhases(run, run.tasks)} />
          {!props.hideFailure && <RunActions run={run} onChanged={changed} />}
          {earlierRounds(run, run.tasks).map(({ round, tasks }) => (
            <details key={round} className={styles.earlier}>
              <summary>
                {t('stageRun.round', { number: String(round) })}
              </summary>
              <TaskList tasks={tasks} />
            </details>
          ))}
        </>
      )}
    </CardSection>
  );
}
