import {
  BoardStage,
  Freight,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { replacedVersion } from '@promotions/backstage-plugin-promotions-common/pages';
import { useChanges } from '../Changes/useChanges';
import { useTexts } from '../../texts/useTexts';
import { artifactChanges, isOlder } from '../../model/artifactChanges';
import { shortValue } from '../../model/heldVersions';
import { Commits, StageChangesTable } from '../Changes';
import { Fold, FreightName, RelativeTime, useVersion } from '../../ui';
import shared from '../../ui/shared.module.css';
import styles from './PromoteDialog.module.css';

interface FreightChangesProps {
  title?: string;
  pipelineId: string;
  stage: BoardStage;
  freight: Freight & Partial<Pick<FreightWithStatus, 'status'>>;
  freightById: ReadonlyMap<string, Freight>;
  /** IDs of the versions that the promotion marks as rolled back. */
  marked?: string[];
}

/** Compares what a stage was given with the freight, and lists the commits. */
export function FreightChanges(props: FreightChangesProps) {
  const t = useTexts();
  const { pipelineId, stage, freight, freightById } = props;
  const knownFreight = [...freightById.values()];
  const replaced = replacedVersion(stage.serving?.given, freight, knownFreight);
  const changes = useChanges(pipelineId, {
    stage: stage.name,
    freight: freight.id,
  });
  const title =
    props.title ??
    t(isOlder(freight, replaced) ? 'ships.titleBack' : 'dialog.changes');
  const hasCommits = changes.data?.repositories.some(
    ({ commits }) => commits.length > 0,
  );
  return (
    <section aria-label={title} className={shared.tightStack}>
      <VersionExchange {...props} title={title} replaced={replaced} />
      <Commits changes={changes} />
      <Fold
        title={t('ships.exact')}
        // Start expanded if there are several artifacts and no commits, because
        // the summary above covers only one artifact.
        open={
          !changes.loading &&
          !hasCommits &&
          artifactChanges(replaced, freight).length > 1
        }
      >
        <StageChangesTable {...props} knownFreight={knownFreight} />
      </Fold>
    </section>
  );
}

/** Names the versions that leave the stage, and the one that arrives. */
function VersionExchange(props: FreightChangesProps & { replaced?: Freight }) {
  const t = useTexts();
  const version = useVersion();
  const { stage, freight, freightById, replaced, title } = props;
  const { given, targets } = stage.serving ?? {};
  const othersIn = (ids: string[] = []) =>
    ids
      .flatMap(id => freightById.get(id) ?? [])
      .filter(it => it.origin === freight.origin && it.id !== freight.id);
  const leaving = othersIn(given?.freight);
  const value = !replaced || targets ? given?.value : undefined;
  const isThere = replaced?.id === freight.id && !value;
  // The versions to be marked as rolled back may include one that never reached
  // the targets.
  const marked = othersIn(props.marked);
  const takenOut = marked.at(0);
  const nameOf = (item: Freight) =>
    version(
      item,
      item.id,
      [freight, takenOut, ...leaving].filter(it => it !== item),
    );
  const named = (item: Freight) => (
    <FreightName key={item.id} freight={item} name={nameOf(item)} />
  );
  const leaves = (
    <>
      {leaving.map(named)}
      {value && <FreightName name={shortValue(value)} />}
      {!replaced && !value && t('facts.unknown')}
    </>
  );
  const arrives = (
    <>
      {named(freight)}
      {isThere && (
        <span className={styles.hint}>
          {t('dialog.alreadyThere', { stage: stage.name })}
        </span>
      )}
    </>
  );
  const verifiedAt = freight.status?.verifiedIn[stage.name]?.verifiedAt;
  return takenOut ? (
    <>
      <dl className={styles.exchange}>
        <dt>{t('dialog.leaves')}</dt>
        <dd>{isThere ? named(takenOut) : leaves}</dd>
        <dt>{t('dialog.returns')}</dt>
        <dd>
          {arrives}
          {verifiedAt && !isThere && (
            <span className={styles.hint}>
              {t('dialog.lastVerified')} <RelativeTime at={verifiedAt} />
            </span>
          )}
        </dd>
      </dl>
      <p className={styles.hint}>
        {t('dialog.rollbackEffect', { freight: marked.map(nameOf).join(', ') })}
      </p>
    </>
  ) : (
    <>
      <h3 className={styles.title}>{title}</h3>
      <p className={styles.fromTo}>
        {leaves}
        {!isThere && <span aria-hidden>→</span>}
        {arrives}
      </p>
    </>
  );
}
