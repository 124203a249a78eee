import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  authorAfterBy,
  mergeHeld,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { heldText, nameVersion } from '../../model/heldVersions';
import { findSource, Serving, TargetVersions } from '../../model/serving';
import { CommitHash, Section, useVersionIn } from '../../ui';
import { usePodCount } from '../../ui/usePodCount';
import { useShortList } from '../../ui/useShortList';
import { ReleaseCommits } from '../StageGraph/ReleaseCommits';
import styles from './Now.module.css';

const MAX_TARGET_NAMES = 3;

/** Lists the four facts from which the card's headline follows: promoted, in git, given and serving. */
export function VersionFacts(props: {
  stage: BoardStage;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const countPods = usePodCount();
  const { stage } = props;
  const nameOf = useVersionIn(stage, props.freightById);
  if (stage.controlFlow) {
    return null;
  }
  const promoted = stage.current.map(({ freight }) => nameOf(freight));
  const { serving } = stage;
  const { facts = [], pods = [] } = serving ?? {};
  const describe = (fact: 'inGit' | 'given') => (own: TargetVersions[]) => {
    const held = mergeHeld(own.flatMap(it => it[fact] ?? []));
    return held ? heldText(held, nameOf) : t('facts.unknown');
  };
  const describeServing = (own: TargetVersions[]) => {
    if (!own.some(it => it.serving)) {
      return t('serving.unknownPods');
    }
    const names = own
      .flatMap(it => it.serving ?? [])
      .map(it => nameVersion(it, nameOf));
    const isIdle = own.some(it => it.isIdle);
    return (
      names.join(', ') || t(isIdle ? 'serving.noPods' : 'serving.noReadyPods')
    );
  };
  const { unread } = facts.find(it => it.unread) ?? {};
  const fallback = serving && findFallback(serving);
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
        {states.length === 0 && facts.some(it => it.inGit) && (
          <Fact
            title={t('facts.desired')}
            facts={facts}
            describe={describe('inGit')}
          />
        )}
        <Fact
          title={t('facts.given')}
          facts={facts}
          describe={describe('given')}
        />
        <Fact
          title={t('facts.serving')}
          facts={facts}
          describe={describeServing}
        />
        {fallback && (
          <dd className={styles.secondary}>{t(`serving.why.${fallback}`)}</dd>
        )}
        {unread && <dd className={styles.secondary}>{unread}</dd>}
        {pods.some(it => it.total !== undefined) && (
          <>
            <dt>{t('facts.pods')}</dt>
            {pods.map(it => (
              <dd key={it.freight ?? it.value}>
                {nameVersion(it, nameOf)}: {countPods(it)}
              </dd>
            ))}
          </>
        )}
      </dl>
    </Section>
  );
}

/** Shows one line, or one for each group of targets if they differ. */
function Fact(props: {
  title: string;
  facts: TargetVersions[];
  describe(ofTarget: TargetVersions[]): string;
}) {
  const short = useShortList(MAX_TARGET_NAMES);
  const { title, facts, describe } = props;
  const byText = new Map<string, string[]>();
  for (const name of new Set(facts.map(({ target }) => target))) {
    const text = describe(facts.filter(({ target }) => target === name));
    byText.set(text, [...(byText.get(text) ?? []), name ?? '']);
  }
  return (
    <>
      <dt>{title}</dt>
      {byText.size > 1 ? (
        [...byText].map(([text, names]) => (
          <dd key={text}>
            {short(names)}: {text}
          </dd>
        ))
      ) : (
        <dd>{[...byText.keys()].at(0) ?? describe([])}</dd>
      )}
    </>
  );
}

/**
 * If a version in the headline has no known ready pods, returns the less
 * certain source from which it is known, such as git.
 */
function findFallback(serving: Serving) {
  const ids = [...serving.freight, ...(serving.value ? [undefined] : [])];
  return ids.map(id => findSource(serving, id)).find(it => it !== 'serving');
}
