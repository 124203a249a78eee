import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import {
  authorAfterBy,
  findingsOf,
  outsideChangeIn,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { hasKind } from '../../model/findings';
import { takesPromotions } from '../../model/stageRole';
import { useTexts } from '../../texts/useTexts';
import { heldText, includesHeld } from '../../model/heldVersions';
import { CommitHash, Sentence } from '../../ui';
import { findShownIncoming } from '../board/agreement';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/** Names the promoted version and the one in git, if the stage runs another. */
export function VersionNote({ stage, live, nameOf }: CardPartProps) {
  const t = useTexts();
  const { serving, current, promotion, overwritten = [] } = stage;
  const outside = outsideChangeIn(stage);
  // The headline, the line below it or a badge already names these.
  const named = [
    ...(serving?.freight ?? []),
    findShownIncoming(stage)?.freight,
    ...findingsOf(stage)
      .filter(it => hasKind(it, 'notSynced', 'deploying'))
      .flatMap(it => it.freight),
  ];
  const freight = current
    .map(entry => entry.freight)
    .filter(id => !named.includes(id) && !overwritten.includes(id))
    .map(nameOf)
    .join(', ');
  // Name the promoted version if the stage runs another. Skip that during a
  // promotion without an outside change, because a target can report the new
  // version before the promotion ends.
  const isMissing = freight && (outside || !promotion);
  const isExpected =
    outside ||
    stage.external ||
    findingsOf(stage).some(it => it.kind === 'drifted');
  // If an external stage runs none of the pipeline's versions, only these
  // findings explain why.
  const unmatched = findingsOf(stage).find(
    ({ kind, cause }) =>
      (kind === 'unknownVersion' || kind === 'notReported') && cause.message,
  );
  // Prefer the target's advice to the finding's summary, which repeats the
  // images in the headline.
  const [advice] = stage.targets.flatMap(
    ({ state }) => state?.diagnosis?.noVersion ?? [],
  );
  const runsLatest = serving?.freight.some(id =>
    live.freightById.get(id)?.artifacts.some(isUnpinnedLatest),
  );
  const sentences = [
    unmatched &&
      (advice ? t('stageCard.unknownVersion', { advice }) : unmatched.summary),
    stage.external && runsLatest && t('stageCard.latest'),
    current.length === 0 &&
      takesPromotions(stage) &&
      t('facts.nothingPromoted'),
    serving?.unconfirmed && t('facts.unconfirmed'),
    isMissing &&
      t(isExpected ? 'facts.expected' : 'facts.promotedVersion', { freight }),
    outside &&
      !includesHeld(serving, outside) &&
      t('facts.gitHas', { freight: heldText(outside, nameOf) }),
    outside &&
      t(outside.change.ineffective ? 'facts.tagEditedBy' : 'facts.setBy', {
        author: authorAfterBy(outside.change.author),
      }),
  ].filter(Boolean);
  return sentences.length === 0 ? null : (
    <p className={styles.secondary}>
      <Sentence text={sentences.join(' ')} />{' '}
      {outside && (
        <CommitHash
          repository={outside.repository}
          commit={outside.change.commit}
        />
      )}
    </p>
  );
}

/** An image without a tag is pulled as `latest`. */
function isUnpinnedLatest(artifact: Artifact): boolean {
  return (
    artifact.kind === 'image' &&
    !artifact.digest &&
    (artifact.tag ?? 'latest') === 'latest'
  );
}
