import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { releaseLabel, releaseStatus, releaseTone } from '../../model/release';
import { phaseTone, Tone } from '../../model/tones';
import { Texts } from '../../texts/useTexts';

/** How a change has ended. For a promotion, this covers its whole release. */
export function statusOf(
  t: Texts,
  { kind, outcome, release, rollback }: ChangeLogEntry,
): { tone: Tone; label: string } {
  if (release?.state === 'Failed' && release.failedPhase) {
    const label = t(`changeLog.failed.${release.failedPhase}`);
    return { tone: 'danger', label };
  }
  if (release) {
    const status = releaseStatus(release);
    const label = t(releaseLabel(status, rollback));
    return { tone: releaseTone(status), label };
  }
  if (kind === 'freeze' && outcome === 'Deleted') {
    return { tone: 'neutral', label: t('changeLog.freezeEnded') };
  }
  const isEdit =
    outcome === 'Created' || outcome === 'Changed' || outcome === 'Deleted';
  const tone = isEdit ? 'neutral' : phaseTone(outcome);
  return { tone, label: t(`changeLog.outcome.${outcome}`) };
}
