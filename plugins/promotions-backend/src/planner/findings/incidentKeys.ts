import {
  listReleases,
  DOWNTIME,
  Incident,
  FINDINGS,
  isInGroup,
  Draft,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';

type IncidentKey = Pick<Incident, 'key' | 'release'>;

/** Findings with the same key are the same problem to the person who is notified. */
export function occurrenceOf(finding: Draft, facts: StageFacts): IncidentKey {
  const { kind, promotionId, freight } = finding;
  const release = releaseBehind(finding, facts);
  const perRelease = (name: string) =>
    release
      ? { key: `${name}/${release.key}`, release: release.key }
      : { key: name };
  if (isInGroup(finding, 'down')) {
    // Each release gets its own key, so that a fix that does not help is notified.
    // A rerun of the checks in a final stage continues the open incident instead.
    return facts.isFinal && release?.isRerun
      ? { key: DOWNTIME }
      : perRelease(DOWNTIME);
  }
  if (isInGroup(finding, 'canary')) {
    return kind === 'rollbackPaused'
      ? perRelease(kind)
      : { key: `${kind}/${finding.occurrence}` };
  }
  if (isInGroup(finding, 'request')) {
    // A renewed request can return to the same state before any pass has seen it
    // leave. Include `renewedAt` in the key, so that it is notified again.
    const { renewedAt = '' } =
      facts.queue.find(({ id }) => id === promotionId)?.request ?? {};
    return { key: `${kind}/${promotionId ?? freight[0]}/${renewedAt}` };
  }
  // One incident covers all waiting versions. It has its own key, so that it does
  // not suppress the notification of a stall or of `heldBack`.
  if (kind === 'unproven' || kind === 'manual') {
    return { key: kind };
  }
  return FINDINGS[kind].notification === 'stage-stalled'
    ? perRelease('stalled')
    : { key: keyByNotification(finding, release?.key) };
}

function keyByNotification(finding: Draft, release: string | undefined) {
  const { kind, promotionId, runId, freight, cause } = finding;
  switch (FINDINGS[kind].notification) {
    case 'stage-failed':
      return `${kind}/${(promotionId ?? runId) ? release : freight[0]}`;
    case 'promotion-ended':
      return `ended/${promotionId}`;
    case 'changed-outside':
      return `${kind}/${cause.commits}`;
    case 'stage-unhealthy':
    case 'drift':
      return kind;
    default:
      return `${kind}/${promotionId ?? cause.origin ?? freight[0]}`;
  }
}

/** An interrupted promotion has incidents of its own. */
export function releasesOf(facts: StageFacts) {
  return listReleases(facts).filter(it => it.run || it.state !== 'interrupted');
}

export function releaseBehind(
  { promotionId, runId }: Draft,
  facts: StageFacts,
) {
  return releasesOf(facts).find(
    ({ subject }) =>
      subject.promotionId === promotionId && subject.runId === runId,
  );
}
