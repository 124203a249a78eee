import { ReactNode } from 'react';
import { Select } from '@backstage/ui';
import { TrainMember } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../texts/useTexts';
import styles from './trains.module.css';

type Versions = TrainMember['freight'];

/** The versions of a set need their origins, because they often share a name. */
export function nameVersions(versions: Versions): string {
  return versions
    .map(({ origin, version }) =>
      versions.length > 1 ? `${origin} ${version}` : version,
    )
    .join(', ');
}

/** Shows what a member replaces, and then its own version, or the children in place of it. */
export function VersionChange(
  props: Pick<TrainMember, 'freight' | 'replaces'> & { children?: ReactNode },
) {
  const [from, to] = [props.replaces, props.freight].map(nameVersions);
  return (
    <span className={styles.versions}>
      {from && from !== to && (
        <>
          <span className={styles.replaced}>{from}</span>
          {' → '}
        </>
      )}
      {props.children ?? <strong>{to}</strong>}
    </span>
  );
}

/** Selects one version for each origin. */
export function VersionSelects(props: {
  name: string;
  choices: Versions;
  selected: string[];
  onChange(ids: string[]): void;
}) {
  const t = useTexts();
  const { name, choices, selected } = props;
  const byOrigin = [...new Set(choices.map(it => it.origin))].map(origin =>
    choices.filter(it => it.origin === origin),
  );
  return (
    <>
      {byOrigin.map(own => {
        const { origin } = own[0];
        const others = selected.filter(id => !own.some(it => it.id === id));
        const prefix = byOrigin.length > 1 ? `${origin} ` : '';
        return (
          <Select
            key={origin}
            className={styles.select}
            size="small"
            aria-label={t('train.compose.versionOf', {
              name: `${prefix}${name}`,
            })}
            placeholder={`${prefix}${t('train.compose.choose')}`}
            value={own.find(it => selected.includes(it.id))?.id ?? null}
            onChange={id => props.onChange([...others, String(id)])}
            options={own.map(it => ({
              value: it.id,
              label: `${prefix}${it.version}`,
            }))}
          />
        );
      })}
    </>
  );
}
