import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { useChanges } from './useChanges';
import { useTexts } from '../../texts/useTexts';
import { Commits } from './Commits';
import { StageChangesTable } from './StageChangesTable';
import styles from './Changes.module.css';

/** The artifacts and commits that a version would bring to a stage. */
export function VersionChanges(props: {
  pipelineId: string;
  stage: BoardStage;
  freight: Freight;
  knownFreight: readonly Freight[];
}) {
  const t = useTexts();
  const { pipelineId, stage, freight } = props;
  const changes = useChanges(pipelineId, {
    stage: stage.name,
    freight: freight.id,
  });
  return (
    <div className={styles.versionChanges}>
      <div
        role="group"
        aria-label={t('inbox.changes')}
        className={styles.scroll}
      >
        <StageChangesTable {...props} />
      </div>
      <Commits changes={changes} />
    </div>
  );
}
