import type { BoardStage } from '../../api';
import { ROOT_CAUSE_KINDS } from '../../model/findingTraits';
import { requiredUpstreams } from '../../rules/availability/strategy';
import { memberDecisions } from '../../rules/decision';
import {
  Condition,
  Decision,
  FreightWithStatus,
  KnownFinding,
  Requirement,
} from '../../model';
import { FindingsBoard, findingsOf } from './boardFindings';
import {
  attemptIn,
  causeFrom,
  earlierFailure,
  explainAbsence,
  newerVersionIn,
  VersionCause,
  versionFinding,
} from './versionCause';
import { isOpen } from '../../model/decision';
import { REQUIREMENT_TRAITS } from '../../model/gates';

/** The finding in another stage that explains why a requirement is not met. */
export interface RootCause extends VersionCause {
  stage: string;
  /** The stages in between, nearest to the waiting stage first. */
  via: string[];
}

export interface RootCauseOptions {
  /** The stages of the caller's board. Other stages are never named. */
  stages: readonly BoardStage[];
  /** For the names and the order of versions. Optional. */
  board?: FindingsBoard;
  /** The name of the waiting stage. */
  stage: string;
  freight: Pick<FreightWithStatus, 'id' | 'origin' | 'via' | 'status'>;
  /** The requirements of the freight in the waiting stage. */
  requirements: readonly Requirement[];
}

class CauseSearch {
  /** Results by stage, because several paths through the pipeline can lead to the same stage. */
  readonly #cache = new Map<string, RootCause[]>();
  readonly #others: readonly BoardStage[];
  readonly #freight: RootCauseOptions['freight'];
  readonly #board: FindingsBoard;

  constructor({ stages, stage, freight, board = {} }: RootCauseOptions) {
    this.#board = board;
    this.#others = stages.filter(({ name }) => name !== stage);
    this.#freight = freight;
  }

  behind(requirements: readonly Requirement[]): RootCause[] {
    return requirements.filter(isOpen).flatMap(({ kind, who, details }) => {
      if (kind === 'condition') {
        const { type } = (details?.condition ?? {}) as Partial<Condition>;
        return this.#named(who).flatMap(stage => {
          const finding = findingsOf(stage).find(
            it => failingCondition(stage, it)?.type === type,
          );
          return finding && type
            ? located({ finding, kind: 'unhealthy' }, stage)
            : [];
        });
      }
      return REQUIREMENT_TRAITS[kind]?.waitsForStages
        ? this.#inStages(who)
        : [];
    });
  }

  #named(names: readonly string[] = []): BoardStage[] {
    return this.#others.filter(({ name }) => names.includes(name));
  }

  #inStages(names: readonly string[] | undefined): RootCause[] {
    return this.#named(names).flatMap(stage => {
      if (!this.#cache.has(stage.name)) {
        // Two stages can each wait for the version to recover in the other.
        this.#cache.set(stage.name, []);
        this.#cache.set(stage.name, uniqueByStage(this.#inStage(stage)));
      }
      return this.#cache.get(stage.name) ?? [];
    });
  }

  #inStage(stage: BoardStage): RootCause[] {
    const { id, status } = this.#freight;
    const attempt = attemptIn(this.#board, stage, id);
    if (attempt) {
      // Downstream, it matters more that the version was rolled back than how.
      const failure =
        attempt.status === 'Drifted' && earlierFailure(this.#board, stage, id);
      return located(failure || attempt, stage);
    }
    if (Object.hasOwn(status.verifiedIn, stage.name)) {
      return [];
    }
    if (stage.external) {
      return located(explainAbsence(this.#board, stage, id), stage);
    }
    // The board has a decision only for the freight that it suggests.
    const requirements = suggestedDecision(stage, id)?.requirements;
    const upstream = requirements
      ? this.behind(requirements)
      : this.#inStages(missingUpstreams(stage, this.#freight));
    return upstream.length > 0
      ? upstream.map(cause => ({ ...cause, via: [stage.name, ...cause.via] }))
      : located(causeFrom(this.#whyNotEntered(stage, requirements)), stage);
  }

  #whyNotEntered(stage: BoardStage, requirements: Requirement[] = []) {
    const { queue, controlFlow, autoPromotion } = stage;
    const { id, origin } = this.#freight;
    const requirement =
      requirements.find(({ status }) => status === 'Unmet') ??
      requirements.find(isOpen);
    const blocker =
      requirement ??
      queue.find(({ freight }) => freight.includes(id)) ??
      (controlFlow && autoPromotion.candidate === id
        ? autoPromotion
        : undefined);
    if (!blocker && newerVersionIn(this.#board, stage, id)) {
      const fields = { freight: [id] };
      return versionFinding(this.#board, stage, 'versionPassedOver', fields);
    }
    const pause = findingsOf(stage).find(
      ({ kind, cause }) => kind === 'paused' && cause.origin === origin,
    );
    if (!blocker && pause && autoPromotion.enabled) {
      return pause;
    }
    const kind = blocker ? 'versionWaiting' : 'versionNotPromoted';
    const cause = { message: blocker?.message };
    const fields = { freight: [id], cause, requirement };
    return versionFinding(this.#board, stage, kind, fields);
  }
}

/**
 * Follows unmet requirements upstream to the stages where the freight is stuck.
 * Returns one cause per stage, most severe first, and none for a requirement
 * that is its own cause.
 */
export function rootCauses(options: RootCauseOptions): RootCause[] {
  const causes = new CauseSearch(options).behind(options.requirements);
  return uniqueByStage(causes).sort(
    (a, b) =>
      ROOT_CAUSE_KINDS.indexOf(a.kind) - ROOT_CAUSE_KINDS.indexOf(b.kind),
  );
}

/** Returns the health condition that a finding is about, if it is `False`. */
export function failingCondition(
  { conditions }: BoardStage,
  { cause }: KnownFinding,
): Condition | undefined {
  const about = cause.conditions?.at(0);
  return conditions.find(
    ({ type, target, status }) =>
      type === about?.type && target === about.target && status === 'False',
  );
}

function suggestedDecision(
  { suggestion }: BoardStage,
  freight: string,
): Decision | undefined {
  return (
    suggestion &&
    memberDecisions(suggestion).find(member => member.freight === freight)
  );
}

/** Returns the upstreams without a verification, unless enough have one. */
function missingUpstreams(
  { requests }: BoardStage,
  { origin, via, status }: RootCauseOptions['freight'],
): string[] {
  return requests
    .filter(
      request =>
        request.origin === origin &&
        request.via === via &&
        !request.sources.direct,
    )
    .flatMap(({ sources: { stages, availabilityStrategy } }) => {
      const missing = stages.filter(
        name => !Object.hasOwn(status.verifiedIn, name),
      );
      const required = requiredUpstreams(availabilityStrategy, stages.length);
      return stages.length - missing.length < required ? missing : [];
    });
}

function located(cause: VersionCause, { name }: BoardStage): RootCause[] {
  return [{ ...cause, stage: name, via: [] }];
}

function uniqueByStage(causes: RootCause[]): RootCause[] {
  return causes.filter(
    ({ stage }, index) => causes.findIndex(c => c.stage === stage) === index,
  );
}
