import {
  listCanaries,
  StageCanary,
  toInstant,
  toMillis,
  describeCanary,
  Check,
  currentIds,
  Draft,
  draft,
  StageFacts,
  classifyCanary,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeStall } from '../causes';

const MAX_DESCRIBED = 3;

/** An analysis is slow on purpose, but Argo Rollouts never times it out. */
const DEADLINES_PER_ANALYSIS = 4;

/** Reports the unfinished Argo Rollouts, with one finding per kind. */
export const checkCanaries: Check = (facts, now) => {
  const all = listCanaries(facts);
  const kinds = new Set(all.flatMap(it => classifyCanary(it) ?? []));
  return [...kinds].map(kind => {
    const alike = all.filter(it => classifyCanary(it) === kind);
    const steps = alike.flatMap(({ step }) => step ?? []);
    const since = findStart(alike);
    const { release } = alike.find(it => it.release) ?? {};
    const finding = draft(kind, {
      freight: currentIds(facts),
      ...release?.subject,
      since,
      cause: describeAll(alike),
      // Targets that reach the same pause one after another are notified once.
      occurrence:
        kind === 'canaryPaused' && steps.length > 0
          ? `${alike[0].revision}/${Math.min(...steps)}/${alike[0].state}`
          : since,
    });
    return withDeadline(finding, alike, facts, now);
  });
};

function findStart(canaries: StageCanary[]): string {
  return canaries
    .map(it => it.since ?? it.conditions[0].lastTransitionAt)
    .sort()[0];
}

function describeAll(canaries: StageCanary[]): Draft['cause'] {
  const more = canaries.length - MAX_DESCRIBED;
  return {
    message: [
      ...canaries.slice(0, MAX_DESCRIBED).map(describeCanary),
      ...(more > 0 ? [`The same applies to ${more} more.`] : []),
    ].join(' '),
    conditions: [...new Set(canaries.flatMap(it => it.conditions))].map(
      ({ type, target }) => ({ type, target }),
    ),
  };
}

/** Notifies of a wait that may end by itself only once it has lasted too long. */
function withDeadline(
  finding: Draft,
  canaries: StageCanary[],
  { progressDeadline }: StageFacts,
  now: number,
): Draft {
  if (progressDeadline === undefined) {
    return finding;
  }
  // On an Application, a timed pause looks the same as one that waits for a person.
  const isUnknownPause =
    finding.kind === 'canaryPaused' &&
    canaries.every(({ state }) => state === 'suspended');
  if (isUnknownPause) {
    const dueAt = toMillis(finding.since!) + progressDeadline;
    return { ...finding, dueAt, needs: dueAt <= now ? 'owners' : 'nobody' };
  }
  const analyzing = canaries.filter(({ state }) => state === 'analyzing');
  if (finding.kind !== 'canaryRunning' || analyzing.length === 0) {
    return finding;
  }
  const limit = DEADLINES_PER_ANALYSIS * progressDeadline;
  const dueAt = toMillis(findStart(analyzing)) + limit;
  const { freight, promotionId, runId, cause } = finding;
  return dueAt > now
    ? { ...finding, dueAt }
    : draft('stalled', {
        freight,
        promotionId,
        runId,
        since: toInstant(dueAt),
        cause: { ...cause, ...describeStall(limit, cause.message ?? '') },
      });
}
