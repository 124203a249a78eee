import { PIPELINE_REF_ANNOTATION } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Snippet } from '../../ui';
import styles from './AddPipeline.module.css';

const ANNOTATION = `metadata:
  annotations:
    ${PIPELINE_REF_ANNOTATION}: dir:.
`;

/** The steps that add a pipeline document to a component's repository. */
export function DocumentSteps(props: { document: string; lastStep: string }) {
  const t = useTexts();
  return (
    <ol className={styles.steps}>
      <li>
        <Snippet
          instruction={t('addPipeline.document')}
          code={props.document}
          copyLabel={t('addPipeline.documentCopy')}
        />
      </li>
      <li>
        <Snippet
          instruction={t('addPipeline.annotation')}
          code={ANNOTATION}
          copyLabel={t('addPipeline.annotationCopy')}
        />
      </li>
      <li>{props.lastStep}</li>
    </ol>
  );
}
