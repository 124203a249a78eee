import type { Board, BoardStage } from '../../api';
import { memberDecisions } from '../../rules/decision';
import {
  mayStillRun,
  reportExpecting,
} from '../../execution/lifecycle/targetReports';
import {
  actualVersion,
  heldName,
  outsideChangeMessage,
  replacedVersion,
} from '../../rules/desired';
import { compareFreight, setNameIn } from '../../versions';
import { Decision, FreightWithStatus } from '../../model';
import { awaitedStages } from './awaitedStages';
import { BlockerBoard, stageBlockers } from './blockers';
import { promoteAction } from './causeTexts';
import { describeStage } from './describeStage';
import {
  ExplainedCause,
  explainCause,
  explainRollback,
  findFreight,
  joined,
  openCauses,
  Subject,
} from './explainCauses';
import { nameInStage } from './namesInStage';
import { attemptIn, RootCause } from './rootCauses';
import {
  promotionSituation,
  runningSituation,
  taskWarning,
} from './situationOf';
import { withCause } from './situations';
import { stageState } from './stageState';
import { outsideChangeIn, unpromotedInGit } from './unpromoted';

export type { ExplainedCause };

/** Why a version is or is not in a stage, and what to do next. */
export interface StageExplanation {
  stage: string;
  /** The explained version. Absent if the stage has no version to explain. */
  version?: string;
  /**
   * Unlike the verdict of a decision, which only covers entering the stage,
   * this includes what happened to the version there.
   */
  status:
    | 'Released'
    | 'InProgress'
    | 'Unhealthy'
    | 'Drifted'
    | 'Failed'
    | 'Ready'
    | 'Waiting'
    | 'Blocked'
    | 'NoVersion';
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
  board: Pick<Board, 'stages' | 'freight' | 'namedFreight'> & BlockerBoard;
  stage: BoardStage;
  /** Defaults to the decision for the version that the stage suggests. */
  decision?: Decision;
  /** The freight of `decision`, if it is too old to be on the board. */
  freight?: FreightWithStatus[];
}

const ATTEMPT_STATUSES: Partial<
  Record<RootCause['kind'], StageExplanation['status']>
> = {
  unhealthy: 'Unhealthy',
  inProgress: 'InProgress',
  blocked: 'Waiting',
};

/**
 * Explains why a version is or is not in a stage. Follows open requirements
 * upstream with {@link rootCauses}.
 */
export function explainStage(options: ExplainStageOptions): StageExplanation {
  const { board, stage } = options;
  const explanation = explainVersion(options);
  const { causes, summary } = explanation;
  const located = (place: BoardStage, via: string[] = []) =>
    stageBlockers(board, place).map(it => ({ ...it, stage: place.name, via }));
  // The release that the version waits for upstream can itself be waiting.
  const upstream = causes
    .filter(it => it.kind === 'inProgress' && it.stage !== stage.name)
    .flatMap(({ stage: name, via }) =>
      board.stages
        .filter(it => it.name === name)
        .flatMap(it => located(it, via)),
    )
    .filter(({ kind }) => kind === 'syncWindow' || kind === 'waiting');
  const problems = otherProblems(options, explanation);
  // Every promotion waits for the one that runs.
  const blockers = [
    ...upstream,
    ...(stage.promotion ? problems : []),
    // A blocking setup problem is already among the causes.
    ...located(stage).filter(
      it => !causes.some(cause => cause.summary.includes(it.summary)),
    ),
  ];
  const main = causes.length === 0 ? blockers.at(0) : undefined;
  return {
    ...explanation,
    summary: joined(summary, main?.summary),
    ...(main && explanation.status !== 'Drifted' && { action: main.action }),
    causes: [...causes, ...blockers, ...(stage.promotion ? [] : problems)],
  };
}

/** The failure or stall of the stage, if it is about another version. */
function otherProblems(
  { board, stage, decision = stage.suggestion }: ExplainStageOptions,
  { status }: StageExplanation,
): ExplainedCause[] {
  const freight = [...board.freight, ...(board.namedFreight ?? [])];
  const shown = describeStage(stage, freight);
  const isStall = shown.name === 'stalled' || shown.name === 'rollbackStalled';
  const isOther = !shown.freight.some(id => id === decision?.freight);
  if (
    !isOther ||
    status === 'NoVersion' ||
    !(isStall || shown.tone === 'danger')
  ) {
    return [];
  }
  const abort = shown.actions.find(({ kind }) => kind === 'abort');
  return [
    {
      kind: isStall ? 'inProgress' : 'failed',
      stage: stage.name,
      via: [],
      summary: shown.sentence,
      action: abort?.advice ?? shown.advice ?? 'Release a fixed version.',
    },
  ];
}

function explainVersion(options: ExplainStageOptions): StageExplanation {
  const { board, stage, decision = stage.suggestion } = options;
  const { name } = stage;
  const freight = [
    ...board.freight,
    ...(board.namedFreight ?? []),
    ...(options.freight ?? []),
  ];
  const inGit = describeGit(stage, freight);
  if (!decision) {
    return {
      stage: name,
      status: 'NoVersion',
      summary: joined(`There is no version for ${name} yet.`, inGit),
      action: 'Create a version, or wait until one is discovered.',
      causes: [],
    };
  }
  const ids = memberDecisions(decision).map(member => member.freight);
  const version = nameInStage(stage, freight, ids);
  const subject = { ...board, stage, decision, freight, ids, version };
  const result = {
    stage: name,
    version: setNameIn({ freight }, ids),
    ...explain(subject),
  };
  const hasNotEntered = ['Ready', 'Waiting', 'Blocked'].includes(result.status);
  const summary = joined(
    result.summary,
    !stage.promotion && result.status !== 'Drifted' && inGit,
    hasNotEntered && describeAbort(subject),
  );
  // Like the card, settle what an aborted promotion has left first.
  const shown = describeStage(stage, freight);
  const isInterrupted =
    result.status === 'Ready' &&
    shown.name === 'abortedPartway' &&
    shown.freight.some(id => ids.includes(id));
  const action = (isInterrupted && shown.advice) || result.action;
  return { ...result, summary, ...(action && { action }) };
}

/** Says what git has, unless that is the promoted version. */
function describeGit(
  stage: BoardStage,
  freight: FreightWithStatus[],
): string | undefined {
  const held = unpromotedInGit(stage);
  const name = held && heldName({ freight }, held);
  const outside = outsideChangeIn(stage);
  return (
    name &&
    (outside
      ? outsideChangeMessage(outside, outside.change, name)
      : `Git has ${name}.`)
  );
}

function explain(subject: Subject): Omit<StageExplanation, 'stage'> {
  const { stage, decision, ids, version } = subject;
  const { name } = stage;
  const hasEntered = ids.every(id => isIn(subject, id));
  if (hasEntered && stageState(stage)[0] === 'drifted' && isReplaced(subject)) {
    return { ...explainDrift(subject), causes: [] };
  }
  const open = hasEntered ? [] : openCauses(subject);
  const attempts = ids.flatMap(id => attemptIn(stage, id) ?? []);
  // The board has only the newest run, which can be of another origin.
  if (hasEntered && !ids.every(id => isVerified(subject, id))) {
    attempts.push({ kind: 'inProgress' });
  }
  const attempt =
    attempts.find(({ kind }) => kind !== 'inProgress') ?? attempts[0];
  if (attempt) {
    const cause = explainCause(subject, { ...attempt, stage: name, via: [] });
    return {
      status: ATTEMPT_STATUSES[attempt.kind] ?? 'Failed',
      summary: cause.summary,
      action: cause.action,
      causes: [cause, ...open],
    };
  }
  if (hasEntered) {
    return { ...explainVerified(subject), causes: [] };
  }
  if (open.length > 0) {
    const isBlocked = decision.verdict === 'Blocked';
    const verb =
      isBlocked && awaitedStages(decision, open).length === 0
        ? 'is blocked from'
        : 'is waiting to enter';
    return {
      status: isBlocked ? 'Blocked' : 'Waiting',
      summary: `${version} ${verb} ${name}. ${open[0].summary}`,
      action: open[0].action,
      causes: open,
    };
  }
  return { ...explainEligible(subject), causes: [] };
}

type Explanation = Pick<StageExplanation, 'status' | 'summary' | 'action'>;

function explainDrift(subject: Subject): Explanation {
  const { stage, freight, version } = subject;
  const { sentence, actions } = describeStage(stage, freight, runningSituation);
  const hasNeverRun =
    stage.run?.deploy === 'Progressing' && !outsideChangeIn(stage);
  return {
    status: 'Drifted',
    summary: sentence,
    action: joined(
      explainRollback(subject)?.action ||
        actions.map(({ advice }) => advice).join(' Or: ') ||
        promoteAction(stage, version),
      hasNeverRun &&
        'If nobody changed the cluster, remove what overrides the version, such as another value or an .argocd-source file.',
    ),
  };
}

function describeAbort({ stage, freight, ids }: Subject): string | false {
  const last = promotionSituation(stage);
  return (
    stage.lastPromotion?.phase === 'Aborted' &&
    last?.freight.some(id => ids.includes(id)) === true &&
    describeStage(stage, freight, () => last).sentence
  );
}

function explainVerified(subject: Subject): Explanation {
  const { stage, ids, version } = subject;
  const isGone = stage.targets.some(
    ({ state }) => state?.drift && ids.some(id => !mayStillRun(state, id)),
  );
  if (isGone) {
    return explainDrift(subject);
  }
  const verb = stage.controlFlow ? 'has passed' : 'is released in';
  const hasRun = ids.some(id => id === stage.run?.freight);
  const summary = withCause(
    `${version} ${verb} ${stage.name}`,
    hasRun ? taskWarning(stage) : undefined,
  );
  return { status: 'Released', summary };
}

function explainEligible(subject: Subject): Explanation {
  const { stage, decision, version } = subject;
  const queued = stage.queue.find(({ freight }) =>
    freight.includes(decision.freight),
  );
  if (queued) {
    return {
      status: 'Waiting',
      summary: joined(
        `${version} is queued for ${stage.name}.`,
        queued.message,
      ),
      action: 'Wait for the promotion, or abort it.',
    };
  }
  const warnings = decision.warnings?.map(({ message }) => message) ?? [];
  const newer = newerVersionIn(subject);
  return {
    status: 'Ready',
    summary: [`${version} is ready for ${stage.name}.`, ...warnings].join(' '),
    action: newer
      ? `Promote it only to replace the newer version ${nameInStage(
          stage,
          subject.freight,
          [newer.id],
          [decision.freight],
        )}.`
      : promoteAction(stage, version),
  };
}

function isIn(subject: Subject, id: string): boolean {
  const { controlFlow, current } = subject.stage;
  return controlFlow
    ? isVerified(subject, id)
    : current.some(({ freight }) => freight === id);
}

function isReplaced({ stage, ids }: Subject): boolean {
  const outside = outsideChangeIn(stage);
  return ids.some(id =>
    outside
      ? !outside.freight.includes(id) ||
        outside.change.ineffective?.freight === id
      : stage.targets.some(({ state }) => reportExpecting(state, id)),
  );
}

function isVerified(subject: Subject, id: string): boolean {
  const verifiedIn = findFreight(subject, id)?.status.verifiedIn ?? {};
  return Object.hasOwn(verifiedIn, subject.stage.name);
}

function newerVersionIn(subject: Subject): FreightWithStatus | undefined {
  const freight = findFreight(subject, subject.decision.freight);
  const held = actualVersion(subject.stage, subject.freight);
  const actual = freight && replacedVersion(held, freight, subject.freight);
  return actual && compareFreight(actual, freight) < 0 ? actual : undefined;
}
