import { useTexts } from '../../texts/useTexts';
import { shortValue } from '../../model/heldVersions';
import { FreightName, RelativeTime, VersionSwatch } from '../../ui';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/** The headline of a card: one line for each version that the stage runs. */
export function ActualVersions(props: CardPartProps) {
  const t = useTexts();
  const { actual, controlFlow } = props.stage;
  if (!actual) {
    return controlFlow ? null : (
      <p className={styles.secondary}>{t('graph.empty')}</p>
    );
  }
  return (
    <>
      {actual.freight.map(id => (
        <VersionLine key={id} {...props} id={id} />
      ))}
      {actual.value && <VersionLine {...props} />}
    </>
  );
}

/** Without `id`, it shows the value that matches no version. */
function VersionLine(props: CardPartProps & { id?: string }) {
  const t = useTexts();
  const { stage, live, nameOf, id } = props;
  const { value = '', source, targets = [] } = stage.actual ?? {};
  const freight = id ? live.freightById.get(id) : undefined;
  const name = id ? nameOf(id) : shortValue(value);
  const origin = freight?.via ?? (stage.current.length > 1 && freight?.origin);
  const since = stage.current.find(entry => entry.freight === id)?.since;
  const own = targets.filter(it => (id ? it.freight.includes(id) : it.value));
  const where = t('facts.onTargets', { count: own.length, name: own[0]?.name });
  const state = since ? (
    <RelativeTime at={since} narrow />
  ) : (
    t(source === 'desired' ? 'facts.inGit' : 'graph.here')
  );
  return (
    <div className={styles.version}>
      {props.isCompact ? (
        <span className={styles.headingVersion}>
          <VersionSwatch freight={freight} />
          {name}
        </span>
      ) : (
        <FreightName freight={freight} name={name} />
      )}
      <span className={styles.aside}>
        {origin && `${origin}, `}
        {own.length < targets.length ? where : state}
      </span>
    </div>
  );
}
