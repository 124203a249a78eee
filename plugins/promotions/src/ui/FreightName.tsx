import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  freightVersions,
  mentionedFreight,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../texts/useTexts';
import { freightSubject } from '../model/freightSubject';
import styles from './common.module.css';
import { VersionSwatch } from './VersionSwatch';

/** Shows the color, display name and subject of freight. */
export function FreightName(props: { freight?: Freight; name: string }) {
  const subject = props.freight && freightSubject(props.freight);
  return (
    <span className={styles.freight}>
      <span className={styles.version}>
        <VersionSwatch freight={props.freight} />
        {props.name}
      </span>
      {subject && <span className={styles.subject}>{subject}</span>}
    </span>
  );
}

/**
 * Returns a function that gives the display name of freight, or a short ID if
 * it is not loaded. The name is disambiguated from freight in `beside` that has
 * the same version.
 */
export function useVersion() {
  const t = useTexts();
  return (
    freight: Freight | undefined,
    id: string,
    beside: ReadonlyArray<Freight | undefined> = [],
  ) =>
    freight
      ? freightVersions([freight, ...beside.filter(other => !!other)])[0]
      : t('freight.unknown', { id: id.slice(0, 7) });
}

/**
 * Like `useVersion`, but by ID and disambiguated from all freight that the
 * stage refers to.
 */
export function useVersionIn(
  stage: BoardStage | undefined,
  freightById: ReadonlyMap<string, Freight>,
) {
  const version = useVersion();
  const beside = (stage ? mentionedFreight(stage) : []).map(id =>
    freightById.get(id),
  );
  return (id: string) => version(freightById.get(id), id, beside);
}
