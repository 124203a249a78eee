import { ReactNode } from 'react';
import {
  Freeze,
  FreezeScope,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { SelectionFacts } from './SelectionFacts';
import styles from './ScopeFacts.module.css';

/** Shows the scope and source of a rule. */
export function ScopeFacts(props: {
  scope: FreezeScope;
  source: Freeze['source'];
  /** Additional facts. */
  children?: ReactNode;
}) {
  const t = useTexts();
  const { stages, labels, entities, environments, selection } = props.scope;
  const everywhere = stages.length === 1 && stages[0] === '*';
  const namesEntities = selection?.entityRefs ?? selection?.owners;
  const labelEntries = Object.entries(labels);
  return (
    <Facts>
      {props.children}
      {selection && <SelectionFacts selection={selection} />}
      {environments && (
        <div>
          <dt>{t('scope.environments')}</dt>
          <dd>{environments.join(', ')}</dd>
        </div>
      )}
      <div>
        <dt>{t('scope.stages')}</dt>
        <dd>{everywhere ? t('scope.allStages') : stages.join(', ')}</dd>
      </div>
      {labelEntries.length > 0 && (
        <div>
          <dt>{t('scope.labels')}</dt>
          <dd>
            {labelEntries.map(([key, value]) => `${key}=${value}`).join(', ')}
          </dd>
        </div>
      )}
      {(entities !== undefined || !namesEntities) && (
        <div>
          <dt>{t('scope.entities')}</dt>
          <dd>
            {entities === undefined ? (
              t('scope.allEntities')
            ) : (
              <code className={styles.code}>{JSON.stringify(entities)}</code>
            )}
          </dd>
        </div>
      )}
      <SourceFact source={props.source} />
    </Facts>
  );
}

/** Horizontal description list. */
export function Facts(props: { children: ReactNode }) {
  return <dl className={styles.facts}>{props.children}</dl>;
}

export function SourceFact(props: { source: Freeze['source'] }) {
  const t = useTexts();
  return (
    <div>
      <dt>{t('scope.source')}</dt>
      <dd>{t(`scope.${props.source}`)}</dd>
    </div>
  );
}
