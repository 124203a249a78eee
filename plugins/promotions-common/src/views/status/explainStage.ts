import type { Board, BoardStage } from '../../api';
import { nameInStage } from '../../findings/namesInStage';
import { released } from '../../findings/projections';
import { withCause } from '../../lib/sentences';
import {
  ACTIONS,
  Condition,
  Decision,
  describeExternal,
  fillIn,
  FreightWithStatus,
  isLiveRequest,
  isProblem,
  KnownFinding,
} from '../../model';
import { isAtRest } from '../../model/findingKinds';
import { CauseKind, ExplanationStatus } from '../../model/findingTraits';
import { memberDecisions } from '../../rules/decision';
import { failsUpstream } from '../../rules/decision/upstreamWait';
import { unpromotedInGit } from '../../rules/desired';
import { listCautions, warningsToForce } from '../../rules/objections';
import { isRollbackPromotion } from '../../versions/rollbackPromotion';
import { setNameIn } from '../../versions';
import { heldName } from '../../serving';
import { awaitedStages } from './awaitedStages';
import {
  adviceOf,
  findAbortForRollback,
  FindingsBoard,
  findingsOf,
} from './boardFindings';
import { failingCondition, rootCauses } from './rootCauses';
import {
  attemptIn,
  causeFrom,
  explainAbsence,
  newerVersionIn,
  versionFinding,
} from './versionCause';
import { isOpen } from '../../model/decision';

/** A finding or a requirement that holds a version back, with its fix. */
export interface ExplainedCause {
  kind: CauseKind;
  /** The kind of its finding. */
  finding: string;
  stage: string;
  /** The stages in between, nearest to the explained stage first. */
  via: string[];
  message?: string;
  condition?: Condition;
  /** The id of the requirement, if the cause is one of the explained stage. */
  requirement?: string;
  summary: string;
  action: string;
}

/** Why a version is or is not in a stage, and what to do next. */
export interface StageExplanation {
  stage: string;
  /** The explained version. Absent if the stage has no version to explain. */
  version?: string;
  /**
   * Unlike the verdict of a decision, which only covers entering the stage,
   * this includes what happened to the version there.
   */
  status: ExplanationStatus;
  /** The status and its first cause. */
  summary: string;
  /** The first action to take. Absent if none is needed. */
  action?: string;
  /**
   * Every reason why nothing moves, in the stage itself and upstream. The first
   * one is the main one.
   */
  causes: ExplainedCause[];
}

export interface ExplainStageOptions {
  /** The caller's board. */
  board: Pick<Board, 'stages' | 'freight'> & FindingsBoard;
  stage: BoardStage;
  /** Defaults to the version that the stage suggests, or that an external stage runs. */
  decision?: Decision;
  /** The freight of `decision`, if it is too old to be on the board. */
  freight?: FreightWithStatus[];
}

/** The version and the stage that an explanation is about. */
interface Subject {
  /** Its `freight` is all known freight. */
  board: ExplainStageOptions['board'];
  stage: BoardStage;
  /** Absent in an external stage, which enforces no requirements. */
  decision?: Decision;
  ids: string[];
  version: string;
}

type DecidedSubject = Required<Subject>;

type Located = Pick<ExplainedCause, 'stage' | 'via' | 'requirement'> & {
  finding: KnownFinding;
  kind?: CauseKind;
};

type Outcome = Pick<StageExplanation, 'status' | 'summary' | 'action'> & {
  causes: Located[];
};

/**
 * Explains why a version is or is not in a stage: from the stage's findings, and
 * from those of the stages that its open requirements lead to.
 */
export function explainStage(options: ExplainStageOptions): StageExplanation {
  const { stage, decision = stage.suggestion } = options;
  const { namedFreight = [], ...rest } = options.board;
  const freight = [
    ...rest.freight,
    ...namedFreight,
    ...(options.freight ?? []),
  ];
  const board = { ...rest, freight };
  const running = stage.external ? stage.current : [];
  const members = decision ? memberDecisions(decision) : running;
  const ids = members.map(it => it.freight);
  const version = nameInStage(stage, freight, ids);
  const enforced = stage.external ? undefined : decision;
  const outcome =
    ids.length > 0
      ? explainVersion({ board, stage, decision: enforced, ids, version })
      : explainEmptyStage(stage);
  const others = otherCauses(board, stage, outcome.causes);
  const next = outcome.causes.length === 0 ? others.at(0) : undefined;
  // A version that is ready can be the fix for a problem of the stage.
  const isUnhindered =
    outcome.status === 'Ready' && !(next && hinders(next.finding, stage, ids));
  const findings = findingsOf(stage);
  const [first] = findings;
  // The stage's main problem supplies the advice, as on its card, unless the caller asks about
  // one version. During a rollback it always does, because promoting would supersede the
  // rollback.
  const isLeading =
    isProblem(first) &&
    (!options.decision ||
      [stage.promotion, ...stage.queue].some(isRollbackPromotion));
  // A promotion would only queue, so the running one must end first.
  const ahead =
    decision?.verdict === 'Eligible' &&
    outcome.causes.length === 0 &&
    outcome.status !== 'Released' &&
    findings.find(({ kind }) => kind === 'behindPromotion');
  const action =
    (isLeading && adviceOf(first)) ||
    findAbortForRollback(stage)?.text ||
    (ahead && actionOf(ahead)) ||
    (next && !isUnhindered ? actionOf(next.finding) : outcome.action);
  const aborted = findings.find(
    it => it.kind === 'aborted' && it.freight.some(id => ids.includes(id)),
  );
  const inGit = stage.current.length === 0 && unpromotedInGit(stage);
  return {
    stage: stage.name,
    ...(ids.length > 0 && { version: setNameIn(board, ids) }),
    status: outcome.status,
    summary: joined(
      // A stage can be promoting a version without having a decision, for example if the
      // version was removed at source. Use the first finding's summary then.
      decision || !stage.promotion ? outcome.summary : !next && first.summary,
      inGit && !stage.promotion && `Git has ${heldName(board, inGit)}.`,
      aborted?.summary,
      next?.finding.summary,
    ),
    ...(action && { action }),
    causes: [...outcome.causes, ...others].map(it =>
      explainCause(board, stage, it),
    ),
  };
}

function explainEmptyStage(stage: BoardStage): Outcome {
  const outcome = { status: 'NoVersion' as const, causes: [] };
  if (stage.external) {
    const state = findingsOf(stage).find(isAtRest)?.summary;
    return { ...outcome, summary: joined(state, describeExternal(stage)) };
  }
  return {
    ...outcome,
    summary: `There is no version for ${stage.name} yet.`,
    action: ACTIONS.createVersion,
  };
}

function hinders(finding: KnownFinding, stage: BoardStage, ids: string[]) {
  const { promotionId, freight } = finding;
  return (
    !isProblem(finding) ||
    (promotionId !== undefined && promotionId === stage.promotion?.id) ||
    freight.some(id => ids.includes(id))
  );
}

function explainVersion(subject: Subject): Outcome {
  const { board, stage, decision, ids, version } = subject;
  const hasEntered = ids.every(id => isIn(subject, id));
  // After the start, a finding reports the requirements that still apply.
  const hasStarted = ids.every(id => stage.promotion?.freight.includes(id));
  const open =
    hasEntered || hasStarted || !decision
      ? []
      : openCauses({ ...subject, decision });
  const attempts = ids.flatMap(id => attemptIn(board, stage, id) ?? []);
  if (hasEntered && !ids.every(id => isVerified(subject, id))) {
    attempts.push(
      causeFrom(versionFinding(board, stage, 'deploying', { freight: ids })),
    );
  }
  const attempt =
    attempts.find(({ status }) => status !== 'InProgress') ?? attempts.at(0);
  if (attempt) {
    const cause = { ...attempt, stage: stage.name, via: [] };
    return {
      status: attempt.status ?? 'Failed',
      summary: attempt.finding.summary,
      action: actionOf(attempt.finding),
      causes: [cause, ...open],
    };
  }
  if (hasEntered) {
    const verb = stage.controlFlow ? 'has passed' : 'is released in';
    const note = findingsOf(stage).find(({ kind }) =>
      ['verified', 'running', 'committed'].includes(kind),
    );
    const text = `${version} ${verb} ${stage.name}`;
    const summary = withCause(text, note?.cause.message);
    return { status: 'Released', summary, causes: [] };
  }
  if (!decision) {
    return explainNotDeployed(subject);
  }
  const isBlocked = decision.verdict === 'Blocked';
  const stuck = stuckRequest(subject);
  if (stuck) {
    return {
      status: isBlocked ? 'Blocked' : 'Waiting',
      summary: stuck.summary,
      action: actionOf(stuck),
      causes: [{ finding: stuck, stage: stage.name, via: [] }, ...open],
    };
  }
  if (open.length === 0) {
    return { ...explainEligible({ ...subject, decision }), causes: [] };
  }
  const causes = open.map(it => explainCause(board, stage, it));
  const verb =
    isBlocked && awaitedStages(decision, open).length === 0
      ? 'is blocked from'
      : 'is waiting to enter';
  return {
    status: isBlocked ? 'Blocked' : 'Waiting',
    summary: `${version} ${verb} ${stage.name}. ${causes[0].summary}`,
    action: causes[0].action,
    causes: open,
  };
}

/** Explains a version that an external stage does not run. */
function explainNotDeployed(subject: Subject): Outcome {
  const { board, stage, ids } = subject;
  const id = ids.find(it => !isIn(subject, it))!;
  const cause = explainAbsence(board, stage, id, isVerified(subject, id));
  const isBehind = newerVersionIn(board, stage, id) !== undefined;
  return {
    status: isBehind ? 'Blocked' : 'Waiting',
    summary: cause.finding.summary,
    action: actionOf(cause.finding),
    causes: [{ ...cause, stage: stage.name, via: [] }],
  };
}

/** Meeting its requirements would not start a request that is not live. */
function stuckRequest({ stage, ids }: Subject) {
  const request = stage.queue.find(it => it.freight.includes(ids[0]));
  return request && !isLiveRequest(request)
    ? findingsOf(stage).find(it => it.promotionId === request.id)
    : undefined;
}

/** Replaces each open requirement with its causes upstream, if it has any. */
function openCauses(subject: DecidedSubject): Located[] {
  const { board, stage, decision } = subject;
  return memberDecisions(decision).flatMap(member => {
    const freight = board.freight.find(({ id }) => id === member.freight);
    const upstream = (requirements: Decision['requirements']) =>
      freight
        ? rootCauses({
            stages: board.stages,
            board,
            stage: stage.name,
            freight,
            requirements,
          })
        : [];
    const own = member.requirements
      .filter(it => isOpen(it) && upstream([it]).length === 0)
      .sort(
        (a, b) => Number(b.status === 'Unmet') - Number(a.status === 'Unmet'),
      );
    return [
      ...upstream(member.requirements),
      ...own.map(requirement => ({
        stage: stage.name,
        via: [],
        requirement: requirement.id,
        finding: versionFinding(board, stage, 'versionWaiting', {
          freight: [member.freight],
          cause: { message: requirement.message },
          requirement,
        }),
      })),
    ];
  });
}

/** Lists the findings that hold versions back, apart from the known causes. */
function otherCauses(
  board: Subject['board'],
  stage: BoardStage,
  known: Located[],
): Located[] {
  const here = { stage: stage.name, via: [] };
  const findingsIn = (name: string) =>
    board.stages.flatMap(it => (it.name === name ? findingsOf(it) : []));
  // Whether a second finding of an upstream stage adds to the cause: what a running release is
  // waiting for, or that a stage with a failed release is also unhealthy.
  const addsTo = ({ kind, finding: main }: Located, other: KnownFinding) =>
    kind === 'inProgress'
      ? other.kind === 'syncWindow' || other.kind === 'waiting'
      : kind === 'failed' &&
        released(other).cause === 'unhealthy' &&
        !isSameFinding(main, other);
  const upstream = known
    .filter(it => it.stage !== stage.name)
    .flatMap(cause =>
      findingsIn(cause.stage)
        .filter(other => addsTo(cause, other))
        .map(finding => ({ stage: cause.stage, via: cause.via, finding })),
    );
  const hasRequirement = known.some(({ requirement }) => requirement);
  const own = findingsOf(stage).filter(finding => {
    const { cause } = released(finding);
    const isRequirement =
      cause === 'blocked' ||
      (cause === 'setup' && hasRequirement && !stage.suggestion?.setupWarning);
    return (
      cause &&
      !isRequirement &&
      finding.tone !== 'info' &&
      !known.some(
        it => it.stage === stage.name && isSameFinding(it.finding, finding),
      )
    );
  });
  const origins = stage.requests
    .filter(({ sources }) => !sources.direct)
    .flatMap(
      ({ origin }) =>
        board.stages
          .map(it =>
            findingsOf(it).filter(
              ({ kind, cause }) => kind !== 'paused' && cause.origin === origin,
            ),
          )
          .find(found => found.length > 0) ?? [],
    );
  return [
    ...upstream,
    ...[...own, ...origins].map(finding => ({ ...here, finding })),
  ];
}

function isSameFinding(a: KnownFinding, b: KnownFinding): boolean {
  return a.kind === b.kind && a.promotionId === b.promotionId;
}

function explainCause(
  board: Subject['board'],
  explained: BoardStage,
  {
    finding,
    kind = released(finding).cause!,
    stage,
    via,
    requirement,
  }: Located,
): ExplainedCause {
  const { message } = finding.cause;
  const place = board.stages.find(({ name }) => name === stage) ?? explained;
  const condition = failingCondition(place, finding);
  return {
    kind,
    finding: finding.kind,
    stage,
    via,
    ...(message && { message }),
    ...(condition && { condition }),
    ...(requirement && { requirement }),
    summary: (requirement && message) || finding.summary,
    action: actionOf(finding),
  };
}

function actionOf({ actions }: KnownFinding): string {
  return actions.at(0)?.text ?? '';
}

function explainEligible(subject: DecidedSubject): Omit<Outcome, 'causes'> {
  const { board, stage, decision, ids, version } = subject;
  const queued = stage.queue.find(({ freight }) =>
    freight.includes(decision.freight),
  );
  if (queued) {
    const { summary, actions } = versionFinding(board, stage, 'queued', {
      freight: ids,
      cause: { message: queued.message },
    });
    return { status: 'Waiting', summary, action: actions[0].text };
  }
  // If the stage has an `unproven` finding for this version, the summary already includes it,
  // so omit the warning with the same cause.
  const isReported = findingsOf(stage).some(
    it => it.kind === 'unproven' && it.freight.includes(decision.freight),
  );
  const warnings = listCautions(decision)
    .filter(({ kind }) => kind !== 'unproven' || !isReported)
    .map(({ message }) => message);
  const needsForce = warningsToForce(decision, 'promote').length > 0;
  if (needsForce || failsUpstream(decision)) {
    return {
      status: 'Ready',
      summary: joined(
        `${version} should not enter ${stage.name}.`,
        ...warnings,
      ),
      action: fillIn(ACTIONS[needsForce ? 'promoteAnyway' : 'fixFirstRun'], {
        freight: version,
      }),
    };
  }
  const newer = newerVersionIn(board, stage, decision.freight);
  return {
    status: 'Ready',
    summary: joined(`${version} is ready for ${stage.name}.`, ...warnings),
    action: newer
      ? fillIn(ACTIONS.downgrade, {
          freight: nameInStage(stage, board.freight, [newer.id], ids),
        })
      : versionFinding(board, stage, 'versionNotPromoted', { freight: ids })
          .actions[0].text,
  };
}

function isIn(subject: Subject, id: string): boolean {
  const { controlFlow, current } = subject.stage;
  return controlFlow
    ? isVerified(subject, id)
    : current.some(({ freight }) => freight === id);
}

function isVerified({ board, stage }: Subject, id: string): boolean {
  const freight = board.freight.find(it => it.id === id);
  return Object.hasOwn(freight?.status.verifiedIn ?? {}, stage.name);
}

function joined(...sentences: Array<string | false | undefined>): string {
  return sentences.filter(Boolean).join(' ');
}
