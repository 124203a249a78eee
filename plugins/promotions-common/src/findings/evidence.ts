import { runningOn } from '../execution/lifecycle';
import { findLatestRelease, listReleases } from '../execution/releases';
import { formatList, sentence, splitSentences } from '../lib/sentences';
import { FINDINGS } from '../model/findingKinds';
import { setNameIn } from '../versions';
import { Draft } from './Draft';
import { StageFacts } from './stageFacts';
import { describeFutileRollback, findSuspects, Suspect } from './suspects';

/** Returns the suspects of the failure that a finding reports. */
export function findSuspectsOf(finding: Draft, facts: StageFacts): Suspect[] {
  const { kind, runId, promotionId } = finding;
  const cause = FINDINGS[kind].failure ?? 'health';
  const release = listReleases(facts).find(
    ({ subject }) =>
      cause !== 'health' &&
      subject.runId === runId &&
      subject.promotionId === promotionId,
  );
  return findSuspects(facts, { cause, since: finding.since ?? '', release });
}

/** Adds what is known about the cause, unless it is simply the version. */
export function withEvidence(finding: Draft, facts: StageFacts): Draft {
  const { kind, cause, detailOf } = finding;
  const { failure } = FINDINGS[kind];
  if (detailOf || !failure) {
    return finding;
  }
  const suspects = findSuspectsOf(finding, facts);
  const futile =
    failure === 'promotion' ? undefined : describeFutileRollback(facts);
  // A rollback always comes after its failure.
  const older = findLatestRelease(facts)?.isRollback
    ? undefined
    : suspects.find(it => it.kind === 'older');
  const commit = suspects.find(it => it.kind === 'commit');
  // The message of a condition names a commit that was deployed after the version.
  const isNamed = facts.health.some(it => it.diagnosis?.commits);
  const evidence = [
    failure !== 'health' && describeRestored(finding, facts),
    futile ?? older?.evidence,
    !isNamed && commit?.evidence,
  ];
  const hashes = suspects.at(0)?.commits?.map(it => it.slice(0, 8));
  // The label says what is wrong, so the cause is worth more than the symptom.
  const brief =
    futile ??
    older?.evidence ??
    (hashes?.length
      ? `The cause may be commit ${formatList(
          hashes,
          'or',
        )}, which no promotion made.`
      : undefined);
  const message = [cause.message && sentence(cause.message), ...evidence];
  return {
    ...finding,
    cause: {
      ...cause,
      ...(brief && { brief: splitSentences(brief)[0] }),
      ...(commit && { commits: commit.commits }),
      ...(evidence.some(Boolean) && {
        message: message.filter(Boolean).join(' '),
      }),
    },
  };
}

/** Names the version that the deployment tool has restored by itself. */
function describeRestored({ kind }: Draft, facts: StageFacts) {
  const { state } =
    facts.targets.find(it => it.state?.diagnosis?.restored) ?? {};
  const id = (state && runningOn(state)) ?? facts.rollback?.freight;
  const name = id ? setNameIn(facts, [id]) : 'the previous version';
  const place = facts.targets.length > 1 ? ` in ${state?.target}` : '';
  return (
    (state || kind === 'deploymentUndone') && `Helm restored ${name}${place}.`
  );
}
