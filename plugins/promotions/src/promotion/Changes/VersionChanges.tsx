import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { useChanges } from './useChanges';
import { useTexts } from '../../texts/useTexts';
import { ChangesTable } from './ChangesTable';
import { Commits } from './Commits';
import styles from './Changes.module.css';

/** The artifacts and commits that a version would bring to a stage. */
export function VersionChanges(props: {
  pipelineId: string;
  stage: string;
  freight: Freight;
  replaces: Freight | undefined;
  replacesValue?: string;
}) {
  const t = useTexts();
  const { pipelineId, stage, freight } = props;
  const changes = useChanges(pipelineId, { stage, freight: freight.id });
  return (
    <div className={styles.versionChanges}>
      <div
        role="group"
        aria-label={t('inbox.changes')}
        className={styles.scroll}
      >
        <ChangesTable
          from={props.replaces}
          fromValue={props.replacesValue}
          to={freight}
        />
      </div>
      <Commits changes={changes} />
    </div>
  );
}
