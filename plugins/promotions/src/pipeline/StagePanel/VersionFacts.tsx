import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  authorAfterBy,
  mergeHeld,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../texts/useTexts';
import { heldText } from '../../model/heldVersions';
import { CommitHash, Section, useVersionIn } from '../../ui';
import { ReleaseCommits } from '../StageGraph/ReleaseCommits';
import styles from './Now.module.css';

/** Compares the promoted version with what git has and what the targets run. */
export function VersionFacts(props: {
  stage: BoardStage;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const { stage } = props;
  const nameOf = useVersionIn(stage, props.freightById);
  if (stage.controlFlow) {
    return null;
  }
  const promoted = stage.current.map(({ freight }) => nameOf(freight));
  const running = mergeHeld(
    stage.targets.flatMap(({ facts }) => facts?.running ?? []),
  );
  const states = (stage.desired ?? []).map(state => ({
    ...state,
    text: state.error
      ? t('facts.unknownBecause', { cause: state.error })
      : heldText(state, nameOf) || t('facts.unknown'),
  }));
  const agree = states.every(it => !it.change && it.text === states[0].text);
  return (
    <Section title={t('facts.title')} level="h3">
      <dl className={styles.facts}>
        <dt>{t(stage.external ? 'facts.released' : 'facts.promoted')}</dt>
        <dd>
          {promoted.join(', ') || t('facts.none')}
          {stage.external && (
            <span className={styles.block}>{t('stageCard.external')}</span>
          )}
          <ReleaseCommits stage={stage} className={styles.block} />
        </dd>
        {states.length > 0 && <dt>{t('facts.desired')}</dt>}
        {(agree ? states.slice(0, 1) : states).map(
          ({ target, repository, branch, change, text }) => (
            <dd key={`${target} ${repository} ${branch}`}>
              {!agree && states.length > 1 && `${target ?? branch}: `}
              {text}
              {change && (
                <span className={styles.block}>
                  {t(change.ineffective ? 'facts.tagEditedBy' : 'facts.setBy', {
                    author: authorAfterBy(change.author),
                  })}{' '}
                  <CommitHash repository={repository} commit={change.commit} />
                </span>
              )}
            </dd>
          ),
        )}
        <dt>{t('facts.running')}</dt>
        <dd>{running ? heldText(running, nameOf) : t('facts.unknown')}</dd>
      </dl>
    </Section>
  );
}
