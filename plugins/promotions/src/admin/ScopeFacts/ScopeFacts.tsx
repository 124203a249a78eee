import { ReactNode } from 'react';
import { FreezeScope } from '@promotions/backstage-plugin-promotions-common';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { useTexts } from '../../texts/useTexts';
import { clausesOf, Predicate } from './entityFilter';
import { patternsText, predicateText } from './scopeText';
import { SelectionFacts } from './SelectionFacts';
import { Fact } from '../../ui';
import styles from './ScopeFacts.module.css';

/** Shows the scope of a rule in words. */
export function ScopeFacts(props: {
  scope: FreezeScope;
  /** For a table cell. Omits the criteria that exclude nothing. */
  isCompact?: boolean;
  /** Additional facts. */
  children?: ReactNode;
}) {
  const t = useTexts();
  const titleOf = useEnvironmentTitle();
  const { isCompact } = props;
  const { stages, labels, environments, selection } = props.scope;
  const entities = props.scope.entities as Predicate;
  const isFiltered = clausesOf(entities).length > 0;
  const everywhere = stages.includes('*');
  const namesEntities = selection?.entityRefs ?? selection?.owners;
  const labelEntries = Object.entries(labels);
  const isNarrowed =
    isFiltered || environments || selection || labelEntries.length > 0;
  return (
    <Facts isCompact={isCompact}>
      {props.children}
      {selection && <SelectionFacts selection={selection} />}
      {environments && (
        <Fact title={t('scope.environments')}>
          {environments.map(titleOf).join(', ')}
        </Fact>
      )}
      {!(isCompact && everywhere && isNarrowed) && (
        <Fact title={t('scope.stages')}>
          {everywhere ? t('scope.allStages') : patternsText(stages, t)}
        </Fact>
      )}
      {labelEntries.length > 0 && (
        <Fact title={t('scope.labels')}>
          {labelEntries
            .map(([key, value]) => t('predicate.is', { field: key, value }))
            .join(', ')}
        </Fact>
      )}
      {(isFiltered || !(namesEntities || isCompact)) && (
        <Fact title={t('scope.entities')}>
          {isFiltered
            ? t('scope.where', { condition: predicateText(entities, t) })
            : t('scope.allEntities')}
        </Fact>
      )}
    </Facts>
  );
}

/** Horizontal description list. */
export function Facts(props: { children: ReactNode; isCompact?: boolean }) {
  return (
    <dl className={props.isCompact ? styles.compact : styles.facts}>
      {props.children}
    </dl>
  );
}
