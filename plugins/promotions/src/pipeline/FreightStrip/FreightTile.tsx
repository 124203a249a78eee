import {
  artifactVersion,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  freightMadeAt,
  hasGeneratedAlias,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { freightAuthor, freightSubject } from '../../model/freightSubject';
import { FreightMarks } from './freightMarks';
import { Actor, RelativeTime, VersionSwatch } from '../../ui';
import { FreightMarksLine } from './FreightMarksLine';
import styles from './FreightStrip.module.css';

const MAX_ARTIFACTS = 2;

export interface FreightTileProps {
  id: string;
  freight: FreightWithStatus;
  /** The version, with the alias if other freight has the same version. */
  name: string;
  marks: FreightMarks;
  selected: boolean;
  /** Whether this is the active option for keyboard navigation. */
  active: boolean;
  /** 1-based position in the list. */
  position: number;
  count: number;
  left: number;
  onToggle(): void;
}

export function FreightTile(props: FreightTileProps) {
  const t = useTexts();
  const { id, freight } = props;
  return (
    <div
      id={id}
      role="option"
      aria-selected={props.selected}
      aria-setsize={props.count}
      aria-posinset={props.position}
      className={styles.tile}
      data-active={props.active}
      style={{ left: props.left }}
      // The list has the focus and handles keyboard input.
      onClick={props.onToggle}
      onKeyDown={undefined}
      tabIndex={-1}
    >
      <span className={styles.tileHead}>
        <span className={styles.name}>
          <VersionSwatch freight={freight} />
          {props.name}
        </span>
        <span className={styles.age}>
          <RelativeTime at={freightMadeAt(freight)} narrow />
        </span>
      </span>
      <span className={styles.subject}>
        {freightSubject(freight) ?? <Contents freight={freight} />}
      </span>
      <span className={styles.made}>
        {freight.via && `${freight.via} · `}
        {freightAuthor(freight) ?? (
          <>
            {t('freight.by')} <Actor actor={freight.createdBy} plain />
          </>
        )}
        {!hasGeneratedAlias(freight) &&
          ` · ${t('freight.alias', { alias: freight.alias })}`}
      </span>
      <FreightMarksLine marks={props.marks} />
    </div>
  );
}

/** Lists the artifacts of freight that has no subject. */
function Contents({ freight }: { freight: FreightWithStatus }) {
  const t = useTexts();
  const visible = freight.artifacts.slice(0, MAX_ARTIFACTS);
  const more = freight.artifacts.length - MAX_ARTIFACTS;
  return (
    <>
      {visible
        .map(artifact => `${artifact.name} ${artifactVersion(artifact)}`)
        .join(', ') || t('freight.noArtifacts')}
      {more > 0 && `, ${t('freight.more', { number: String(more) })}`}
    </>
  );
}
