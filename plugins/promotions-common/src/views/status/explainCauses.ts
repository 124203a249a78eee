import type { BoardStage } from '../../api';
import { Decision, FreightWithStatus } from '../../model';
import { isOpen } from '../../pass/gates';
import { memberDecisions } from '../../rules/decision';
import { rolledBackBy } from '../../rules/rollbackMarks';
import { Blocker, stageBlockers } from './blockers';
import {
  describeCause,
  overrideAction,
  requestAction,
  requirementAction,
} from './causeTexts';
import { describeStage } from './describeStage';
import { nameInStage } from './namesInStage';
import { RootCause, rootCauses } from './rootCauses';
import { promotionSituation, runningSituation } from './situationOf';
import { SituationName } from './situations';
import { unfinishedRollback } from './stageActions';
import { latestPromotion } from './stageState';

/** A root cause, with a description and its fix. */
export interface ExplainedCause extends Omit<RootCause, 'kind'> {
  kind: RootCause['kind'] | Blocker['kind'];
  /** The id of the requirement, if the cause is one of the explained stage. */
  requirement?: string;
  summary: string;
  action: string;
}

/** The version and the stage that an explanation is about. */
export interface Subject {
  stages: BoardStage[];
  stage: BoardStage;
  decision: Decision;
  /** All known freight. */
  freight: FreightWithStatus[];
  /** The ids of the explained freight. */
  ids: string[];
  version: string;
}

const SHOWN_AS: Partial<Record<RootCause['kind'], SituationName[]>> = {
  unhealthy: ['unhealthy', 'unhealthyRollout', 'deployFailed'],
  failed: [
    'promotionFailed',
    'failedPartway',
    'rollbackFailed',
    'deployFailed',
    'verificationFailed',
    'tasksFailed',
  ],
  inProgress: [
    'unhealthy',
    'unhealthyRollout',
    'stalled',
    'rollbackStalled',
    'promoting',
    'rollingBack',
    'aborting',
    'waitingForMerge',
    'deploying',
    'verifying',
    'finishing',
  ],
};

/** Replaces each open requirement with its causes upstream, if it has any. */
export function openCauses(subject: Subject): ExplainedCause[] {
  const { stages, stage, decision } = subject;
  return memberDecisions(decision).flatMap(member => {
    const freight = findFreight(subject, member.freight);
    const upstream = (requirements: Decision['requirements']) =>
      freight
        ? rootCauses({ stages, stage: stage.name, freight, requirements })
        : [];
    const own = member.requirements
      .filter(it => isOpen(it) && upstream([it]).length === 0)
      .sort(
        (a, b) => Number(b.status === 'Unmet') - Number(a.status === 'Unmet'),
      );
    return [
      ...upstream(member.requirements).map(cause =>
        explainCause(subject, cause),
      ),
      ...own.map(requirement => ({
        kind: 'blocked' as const,
        stage: stage.name,
        via: [],
        message: requirement.message,
        requirement: requirement.id,
        summary: requirement.message,
        action: stage.queue.some(it => it.freight.includes(member.freight))
          ? requestAction(requirement, stage.name)
          : requirementAction(requirement, stage.name),
      })),
    ];
  });
}

/** Prefers the words of the stage's card, if it shows the same thing. */
export function explainCause(
  subject: Subject,
  cause: RootCause,
): ExplainedCause {
  const { stages, freight, ids, version } = subject;
  const stage =
    stages.find(({ name }) => name === cause.stage) ?? subject.stage;
  const rollback =
    (cause.kind === 'rolledBack' || unfinishedRollback(stage)) &&
    explainRollback({ ...subject, stage });
  const pause =
    cause.kind === 'paused' &&
    stageBlockers({}, stage).find(({ kind }) => kind === 'paused');
  const fallback = rollback || pause || describeCause(cause, stage, version);
  const shown = [promotionSituation(stage), runningSituation(stage)].find(
    situation =>
      situation?.freight.some(id => ids.includes(id)) &&
      SHOWN_AS[cause.kind]?.includes(situation.name),
  );
  if (!shown) {
    return { ...cause, ...fallback };
  }
  const { sentence, actions } = describeStage(stage, freight, () => shown);
  // Rolling back an upstream stage does not bring the version any closer.
  const action = actions.find(
    ({ kind }) => kind !== 'rollBack' || stage === subject.stage,
  );
  return {
    ...cause,
    summary: joined(sentence, rollback && rollback.summary),
    action: rollback
      ? rollback.action
      : shown.advice ?? action?.advice ?? fallback.action,
  };
}

/** A version is marked from the request on, while it still runs. */
export function explainRollback({ stage, freight, ids, version }: Subject) {
  const rollback = unfinishedRollback(stage) ?? latestPromotion(stage);
  if (
    !rollback ||
    rollback.phase === 'Succeeded' ||
    !rolledBackBy(rollback).some(id => ids.includes(id))
  ) {
    return undefined;
  }
  const isRunning = rollback === stage.promotion;
  const merge = describeStage(stage, freight).actions.find(
    ({ kind }) => isRunning && kind === 'merge',
  );
  const to = nameInStage(stage, freight, rollback.freight);
  const subject = `The rollback of ${stage.name} from ${version} to ${to}`;
  if (rollback === stage.lastPromotion) {
    return {
      summary: joined(`${subject} did not finish.`, rollback.message),
      action: `Roll back again, or promote ${version} to ${stage.name} to keep it.`,
    };
  }
  return {
    summary: joined(
      `${subject} is ${isRunning ? 'in progress' : 'waiting'}.`,
      rollback.message,
    ),
    action:
      (isRunning ? promotionSituation(stage)?.advice : overrideAction(stage)) ??
      merge?.advice ??
      'Wait for the rollback, or abort it.',
  };
}

export function findFreight({ freight }: Subject, id: string) {
  return freight.find(known => known.id === id);
}

export function joined(
  ...sentences: Array<string | false | undefined>
): string {
  return sentences.filter(Boolean).join(' ');
}
