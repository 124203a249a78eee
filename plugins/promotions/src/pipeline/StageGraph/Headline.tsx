import { Texts, useTexts } from '../../texts/useTexts';
import { shortValue } from '../../model/heldVersions';
import { findSource, Serving } from '../../model/serving';
import { FreightName, RelativeTime, VersionSwatch } from '../../ui';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/** The headline of a card: one line for each version that serves. */
export function Headline(props: CardPartProps) {
  const t = useTexts();
  const { serving, controlFlow } = props.stage;
  if (!serving) {
    return controlFlow ? null : (
      <p className={styles.secondary}>{t('graph.empty')}</p>
    );
  }
  return (
    <>
      {serving.freight.map(id => (
        <VersionLine key={id} {...props} serving={serving} id={id} />
      ))}
      {serving.value && <VersionLine {...props} serving={serving} />}
    </>
  );
}

/** Without `id`, it shows the value that matches no version. */
function VersionLine(props: CardPartProps & { serving: Serving; id?: string }) {
  const t = useTexts();
  const { stage, live, nameOf, serving, id } = props;
  const { value = '', targets = [] } = serving;
  const freight = id ? live.freightById.get(id) : undefined;
  const name = id ? nameOf(id) : shortValue(value);
  const origin = freight?.via ?? (stage.current.length > 1 && freight?.origin);
  const since = stage.current.find(entry => entry.freight === id)?.since;
  const own = targets.filter(it => (id ? it.freight.includes(id) : it.value));
  const where = t('facts.onTargets', { count: own.length, name: own[0]?.name });
  const isIdle = isScaledToZero(serving, id);
  const source = isIdle ? t('serving.idle') : describeSource(t, serving, id);
  const place = own.length < targets.length && where;
  const age = !place && !isIdle && since;
  const notes = [
    origin,
    source,
    place,
    !(source || place || age) && t('graph.here'),
  ]
    .filter(Boolean)
    .join(', ');
  return (
    <div className={styles.version} data-idle={isIdle || undefined}>
      {props.isCompact ? (
        <span className={styles.headingVersion}>
          <VersionSwatch freight={freight} />
          {name}
        </span>
      ) : (
        <FreightName freight={freight} name={name} />
      )}
      <span className={styles.aside}>
        {notes}
        {notes && age && ', '}
        {age && <RelativeTime at={age} narrow />}
      </span>
    </div>
  );
}

/**
 * Describes how a version is known, for example from serving pods or from git.
 * A settled stage omits this, unless no target reports the version.
 */
function describeSource(t: Texts, serving: Serving, id?: string) {
  const source = findSource(serving, id);
  if (source === 'git') {
    return t('facts.inGit');
  }
  if (source !== 'promoted' && serving.agreement === 'settled') {
    return undefined;
  }
  const count = serving.pods?.find(it => it.freight === id)?.ready;
  return source === 'serving' && count
    ? t('serving.podsServing', { count })
    : t(`serving.source.${source}`);
}

function isScaledToZero({ facts }: Serving, id?: string): boolean {
  const own = facts.filter(({ given }) =>
    id ? given?.freight.includes(id) : given?.value,
  );
  return own.length > 0 && own.every(({ isIdle }) => isIdle);
}
