import { Link } from '@backstage/ui';
import {
  Artifact,
  artifactVersion,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { artifactChanges } from '../../model/artifactChanges';
import { shortValue } from '../../model/heldVersions';
import { TableHead } from '../../ui';
import styles from './Changes.module.css';

/** Compares the current and target freight of a stage by artifact. */
export function ChangesTable(props: {
  from: Freight | undefined;
  /** The value that the stage has instead of `from`, if it matches no version. */
  fromValue?: string;
  to: Freight;
  /** Column headings. Defaults to the current and the new version. */
  names?: [from: string, to: string];
}) {
  const t = useTexts();
  const [from, to] = props.names ?? [t('dialog.now'), t('dialog.then')];
  const changes = artifactChanges(props.from, props.to);
  const nameOf = ({ kind, name }: Pick<Artifact, 'kind' | 'name'>) =>
    changes.some(it => it.name === name && it.kind !== kind)
      ? t(`newFreight.artifact.${kind}`, { name })
      : name;
  return (
    <table className={styles.table}>
      <TableHead headings={[t('dialog.artifact'), from, to]} />
      <tbody>
        {changes.map(change => (
          <tr
            key={`${change.kind} ${change.name}`}
            data-changed={change.changed}
          >
            <th scope="row">
              {nameOf(change)}
              {!change.changed && (
                <span className={styles.note}>{t('dialog.same')}</span>
              )}
            </th>
            <td>
              {props.from ? (
                <Version artifact={change.from} />
              ) : (
                <span
                  className={props.fromValue ? styles.version : styles.nothing}
                >
                  {shortValue(props.fromValue ?? t('facts.unknown'))}
                </span>
              )}
            </td>
            <td className={styles.then}>
              <Version artifact={change.to} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Version(props: { artifact: Artifact | undefined }) {
  const t = useTexts();
  const { artifact } = props;
  if (!artifact) {
    return <span className={styles.nothing}>{t('dialog.nothing')}</span>;
  }
  const version = artifactVersion(artifact);
  return (
    <>
      <span className={styles.version}>
        {artifact.kind === 'generic' && artifact.url ? (
          <Link href={artifact.url} target="_blank">
            {version}
          </Link>
        ) : (
          version
        )}
      </span>
      {artifact.kind === 'image' &&
        artifact.version &&
        artifact.version !== version && (
          <span className={styles.note}>{artifact.version}</span>
        )}
      {artifact.kind === 'commit' && artifact.subject && (
        <span className={styles.note}>{artifact.subject}</span>
      )}
    </>
  );
}
