import {
  PromotionChanges,
  StepChanges,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  stepCommits,
  writesOf,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { stepName } from '../Steps/stepProgress';
import { FileList } from '../Changes';
import { CardSection, Hint } from '../../ui';
import shared from '../../ui/shared.module.css';
import styles from './PromotionPage.module.css';

/** The stored diffs of the steps that committed. */
export function CommittedFiles(props: {
  steps: StepRecord[];
  changes: PromotionChanges;
}) {
  const t = useTexts();
  const { steps } = props;
  const { committed } = props.changes;
  if ((committed ?? stepCommits(steps)).length === 0) {
    return null;
  }
  return (
    <CardSection title={t('files.title')} className={styles.stack}>
      {committed ? (
        committed.map(changes => (
          <StepFiles
            key={changes.step}
            changes={changes}
            steps={steps}
            named={committed.length > 1}
          />
        ))
      ) : (
        <Hint>{t('files.forbidden')}</Hint>
      )}
    </CardSection>
  );
}

function StepFiles(props: {
  changes: StepChanges;
  steps: StepRecord[];
  /** Whether to show the step's name, because there are several. */
  named: boolean;
}) {
  const t = useTexts();
  const { changes, steps } = props;
  const { files, more = 0 } = changes;
  const step = steps.find(({ index }) => index === changes.step);
  if (!step) {
    return null;
  }
  const isPushed = writesOf(steps).some(
    ({ step: { index, target }, result, repository }) =>
      result !== 'unknown' &&
      index >= step.index &&
      target === step.target &&
      repository === files?.[0]?.repository,
  );
  return (
    <div className={shared.tightStack}>
      {props.named && (
        <h3 className={styles.groupTitle}>
          {[step.target, stepName(step)].filter(Boolean).join(' · ')}
        </h3>
      )}
      {!files?.length ? (
        <Hint>{t(files ? 'files.none' : 'files.notRecorded')}</Hint>
      ) : (
        <>
          {!isPushed && <Hint>{t('files.notPushed')}</Hint>}
          <FileList files={files} />
          {more > 0 && <Hint>{t('files.more', { count: more })}</Hint>}
        </>
      )}
    </div>
  );
}
