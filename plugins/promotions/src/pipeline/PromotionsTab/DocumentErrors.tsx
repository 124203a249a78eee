import { Alert } from '@backstage/ui';
import {
  DocumentError,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Sentence } from '../../ui';
import styles from './PromotionsTab.module.css';

/**
 * Lists the errors of a pipeline document and whether its last valid version is
 * in effect.
 */
export function DocumentErrors(props: { pipeline: PipelineSummary }) {
  const t = useTexts();
  const { document } = props.pipeline;
  if (document.errors.some(({ transient }) => transient)) {
    return (
      <Alert
        role="status"
        status="warning"
        icon
        title={t('tab.unreadableTitle')}
        description={
          <div className={styles.errors}>
            <ProblemList problems={document.errors} file={document.ref} />
          </div>
        }
      />
    );
  }
  if (document.state !== 'Broken') {
    return null;
  }
  return (
    <Alert
      role="alert"
      status="danger"
      icon
      title={t('tab.brokenTitle')}
      description={
        <div className={styles.errors}>
          <p>
            {t(
              document.inForceSince ? 'tab.brokenInForce' : 'tab.brokenNothing',
            )}
          </p>
          <ProblemList problems={document.errors} file={document.ref} />
        </div>
      }
    />
  );
}

/** Lists errors or warnings of a document, with their positions. */
export function ProblemList(props: {
  problems: DocumentError[];
  file: string;
}) {
  const t = useTexts();
  return (
    <ul>
      {props.problems.map(error => (
        <li key={`${error.path} ${error.line} ${error.message}`}>
          <span className={styles.place}>
            {error.line > 0
              ? t('tab.errorAt', {
                  path: error.path || props.file,
                  line: String(error.line),
                  column: String(error.column),
                })
              : error.path || props.file}
          </span>
          <span>
            <Sentence text={error.message} />
          </span>
          {error.excerpt?.trim() && (
            <code className={styles.excerpt}>{error.excerpt.trim()}</code>
          )}
        </li>
      ))}
    </ul>
  );
}
