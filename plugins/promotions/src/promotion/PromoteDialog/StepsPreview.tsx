import { CreatePromotionResponse } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { stepName } from '../Steps/stepProgress';
import { FilesFold } from '../Changes';
import { Fold } from '../../ui';
import shared from '../../ui/shared.module.css';
import styles from './PromoteDialog.module.css';

/** Lists the steps that will run and the files they will change. */
export function StepsPreview(props: {
  pipelineId: string;
  stage: string;
  freight: string;
  with?: string[];
  sourceHead?: boolean;
  steps: CreatePromotionResponse['steps'];
}) {
  const t = useTexts();
  const { steps, ...target } = props;
  return (
    <section aria-label={t('dialog.happens')} className={shared.tightStack}>
      <h3 className={styles.title}>{t('dialog.happens')}</h3>
      {steps.length === 0 ? (
        <p className={styles.hint}>{t('dialog.noSteps')}</p>
      ) : (
        <>
          <FilesFold {...target} steps={steps} />
          <Fold
            title={t('dialog.steps')}
            note={<span className={styles.hint}>{steps.length}</span>}
          >
            <ol className={styles.steps}>
              {steps.map(step => (
                <li key={step.id}>
                  {stepName(step)}
                  {stepName(step) !== step.uses && (
                    <span className={styles.uses}>{step.uses}</span>
                  )}
                </li>
              ))}
            </ol>
          </Fold>
        </>
      )}
    </section>
  );
}
