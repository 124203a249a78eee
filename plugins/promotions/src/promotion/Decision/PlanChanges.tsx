import {
  PlanChange,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import styles from './Decision.module.css';

/** Lists the values that differ between two plans. */
export function PlanChanges(props: {
  title: string;
  changes: PlanChange[];
  /** Names of the earlier and the later value. */
  labels?: [string, string];
}) {
  const t = useTexts();
  const { title, changes } = props;
  const labels = props.labels ?? [t('approvals.before'), t('approvals.after')];
  return changes.length === 0 ? null : (
    <div className={styles.box}>
      <p className={styles.message}>
        <strong>{title}</strong>
      </p>
      <ul className={styles.people} aria-label={title}>
        {changes.map(({ path, label, before, after }, index) => (
          <li key={index} className={styles.change}>
            {label ? <span title={path}>{label}</span> : <code>{path}</code>}
            {(before ?? after) !== undefined &&
              [before, after].map((value, side) => (
                <div key={side}>
                  {labels[side]}:{' '}
                  {value === undefined ? (
                    t('approvals.absent')
                  ) : (
                    <code>{value}</code>
                  )}
                </div>
              ))}
          </li>
        ))}
      </ul>
    </div>
  );
}

/**
 * Shows a step's approver how the running promotion's plan differs from the
 * current document.
 */
export function RunningPlan(props: { requirement: Requirement }) {
  const t = useTexts();
  return (
    <PlanChanges
      title={t('approvals.runningChanges')}
      changes={props.requirement.runningPlanChanges ?? []}
      labels={[t('approvals.current'), t('approvals.running')]}
    />
  );
}
