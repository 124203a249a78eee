import {
  BoardStage,
  compareFreight,
  Freight,
  Promotion,
  ReleaseOutcome,
  ReleaseState,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { releaseOutcome } from '@promotions/backstage-plugin-promotions-common/engine';
import { rolledBackBy } from './rollback';
import { Tone } from './tones';

/** A promotion with all that followed from it. */
export interface Release {
  promotion: Promotion;
  outcome: ReleaseOutcome;
  /** When the whole of it ended; absent while it goes on. */
  endedAt?: string;
}

const TONES: Record<ReleaseState, Tone> = {
  Waiting: 'waiting',
  Promoting: 'info',
  Deploying: 'info',
  Verifying: 'info',
  Finishing: 'info',
  Succeeded: 'success',
  Failed: 'danger',
  Aborted: 'warning',
  Superseded: 'neutral',
  RolledBack: 'warning',
};

export function releaseTone(state: ReleaseState): Tone {
  return TONES[state];
}

const UNDER_WAY = [
  'Waiting',
  'Promoting',
  'Deploying',
  'Verifying',
  'Finishing',
] as const satisfies ReleaseState[];

/** Whether it still waits for something, or something of it runs. */
export function isUnderWay(
  state: ReleaseState,
): state is (typeof UNDER_WAY)[number] {
  return UNDER_WAY.some(other => other === state);
}

/** Backends of earlier versions do not tell the outcome. */
export function releaseOf(promotion: Promotion, run?: StageRun): Release {
  const outcome = promotion.outcome ?? releaseOutcome({ promotion, run });
  return {
    promotion,
    outcome,
    endedAt: isUnderWay(outcome.state)
      ? undefined
      : run?.finishedAt ??
        (outcome.runId === undefined ? promotion.finishedAt : undefined),
  };
}

/** What the targets of its stage report about a release, and not about others. */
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
 * Id of the freight that a release took its stage back from, whether a policy
 * did so or a person.
 *
 * @param releases - newest first
 */
export function rolledBackFrom(
  { promotion }: Release,
  releases: readonly Release[],
  freightById: ReadonlyMap<string, Freight>,
): string | undefined {
  const recorded = rolledBackBy(promotion);
  if (recorded.length > 0) {
    return recorded[0];
  }
  const freight = freightById.get(promotion.freight[0]);
  const before = releases
    .slice(releases.findIndex(other => other.promotion === promotion) + 1)
    .filter(
      other =>
        other.promotion.stage === promotion.stage &&
        other.promotion.phase === 'Succeeded',
    )
    .flatMap(other => other.promotion.freight)
    .flatMap(id => freightById.get(id) ?? [])
    .find(other => other.origin === freight?.origin);
  return freight && before && compareFreight(freight, before) > 0
    ? before.id
    : undefined;
}
