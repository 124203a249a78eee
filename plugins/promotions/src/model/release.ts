import {
  BoardStage,
  Freight,
  Promotion,
  ReleaseOutcome,
  ReleaseState,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  isReleaseInProgress as isInProgress,
  releaseOutcome,
  supersededBy,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { isOlder } from './artifactChanges';
import { rolledBackBy } from './rollback';
import { Tone } from './tones';

/** A promotion together with the outcome of its stage run. */
export interface PromotionWithOutcome {
  promotion: Promotion;
  outcome: ReleaseOutcome;
  /** When the whole release ended. Undefined while it is in progress. */
  endedAt?: string;
}

/** The status to display: the release's problem if it has one, and otherwise its state. */
type ReleaseStatus =
  ReleaseState | NonNullable<ReleaseOutcome['problem']> | 'Withdrawn';

const TONES: Record<ReleaseStatus, Tone> = {
  unhealthy: 'danger',
  stalled: 'warning',
  Waiting: 'waiting',
  Promoting: 'info',
  Deploying: 'info',
  Verifying: 'info',
  Finishing: 'info',
  Succeeded: 'success',
  Failed: 'danger',
  Aborted: 'warning',
  Withdrawn: 'neutral',
  Superseded: 'neutral',
  RolledBack: 'warning',
};

export function releaseStatus(
  { state, problem }: ReleaseOutcome,
  promotion?: Promotion,
): ReleaseStatus {
  return promotion && isWithdrawn(promotion) ? 'Withdrawn' : (problem ?? state);
}

/** Whether a user or a service aborted the promotion before it started. */
export function isWithdrawn(promotion: Promotion): boolean {
  const { phase, startedAt, abortRequestedBy = ENGINE_ACTOR } = promotion;
  return (
    phase === 'Aborted' &&
    !startedAt &&
    abortRequestedBy !== ENGINE_ACTOR &&
    supersededBy(promotion) === undefined
  );
}

export function releaseTone(status: ReleaseStatus): Tone {
  return TONES[status];
}

/** Returns the key of a status's label. */
export function releaseLabel(status: ReleaseStatus, isRollback?: boolean) {
  return isRollback && status === 'Promoting'
    ? 'run.rollback.running'
    : (`release.${status}` as const);
}

export { isInProgress };

/** Adds the end of the release, and the outcome that a board's promotions lack. */
export function releaseOf(
  promotion: Promotion,
  run?: StageRun,
): PromotionWithOutcome {
  const outcome = promotion.outcome ?? releaseOutcome({ promotion, run });
  const { finishedAt } = promotion;
  const end =
    run?.finishedAt ?? (outcome.runId === undefined ? finishedAt : undefined);
  // If the version was already current, its stage run may have ended before
  // this promotion did, so use the later of the two times.
  const endedAt = end && finishedAt && end < finishedAt ? finishedAt : end;
  return {
    promotion,
    outcome,
    endedAt: isInProgress(outcome.state) ? undefined : endedAt,
  };
}

/**
 * Returns when a release shipped or ended, or else when it started or was
 * requested. A request can wait for days.
 */
export function releaseTime({ promotion }: PromotionWithOutcome): string {
  return promotion.finishedAt ?? promotion.startedAt ?? promotion.createdAt;
}

/**
 * Sorts releases by {@link releaseTime}, newest first. The API pages by request
 * time, so the board supplies the promotions that shipped recently but were
 * requested before the loaded pages.
 */
export function inShippingOrder(
  loaded: { items: PromotionWithOutcome[]; more: boolean },
  stages: Pick<BoardStage, 'promotion' | 'lastPromotion' | 'run'>[],
): PromotionWithOutcome[] {
  const { items, more } = loaded;
  const timeOf = (release: PromotionWithOutcome) =>
    Date.parse(releaseTime(release));
  const oldest = more ? items.at(-1)?.promotion.createdAt : undefined;
  const late = stages
    .flatMap(({ promotion, lastPromotion, run }) =>
      [promotion, lastPromotion].flatMap(each =>
        each
          ? releaseOf(each, run?.promotionId === each.id ? run : undefined)
          : [],
      ),
    )
    .filter(
      release =>
        oldest !== undefined &&
        timeOf(release) > Date.parse(oldest) &&
        !items.some(({ promotion }) => promotion.id === release.promotion.id),
    );
  return [...items, ...late].sort((a, b) => timeOf(b) - timeOf(a));
}

/** Returns the target reports of a stage that concern the given release. */
export function reportsOf(
  promotion: Pick<Promotion, 'freight'>,
  stage: Pick<BoardStage, 'targets'> | undefined,
) {
  return (stage?.targets ?? []).flatMap(({ name, state }) =>
    state?.freight && promotion.freight.includes(state.freight)
      ? { name, phase: state.phase, url: state.url, message: state.message }
      : [],
  );
}

/**
 * Returns the ID of the freight that a release rolled back, automatically or
 * manually.
 *
 * @param releases - newest first
 */
export function rolledBackFrom(
  { promotion }: PromotionWithOutcome,
  releases: readonly PromotionWithOutcome[],
  freightById: ReadonlyMap<string, Freight>,
): string | undefined {
  const recorded = rolledBackBy(promotion);
  if (recorded.length > 0) {
    return recorded[0];
  }
  // The backend also marks a release as rolled back if the stage returned to an
  // older version without a recorded rollback. Detect that case from the
  // stage's previous release.
  const freight = freightById.get(promotion.freight[0]);
  const origin = freight?.origin;
  const ofOrigin = ({ promotion: other }: PromotionWithOutcome) =>
    other.freight.find(id => freightById.get(id)?.origin === origin);
  const before = releases
    .slice(releases.findIndex(other => other.promotion === promotion) + 1)
    .find(
      other =>
        other.promotion.stage === promotion.stage &&
        other.promotion.phase === 'Succeeded' &&
        ofOrigin(other),
    );
  const from = before && ofOrigin(before);
  // Require an older version, because the previous release may have been rolled
  // back outside Promotions. This release is then usually a newer version, and
  // not the rollback.
  return freight &&
    from &&
    isOlder(freight, freightById.get(from)) &&
    promotion.phase === 'Succeeded' &&
    before.promotion.outcome?.state === 'RolledBack'
    ? from
    : undefined;
}
