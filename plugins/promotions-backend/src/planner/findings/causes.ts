import {
  withCause,
  Draft,
  findDecidingTarget,
  firstSentence,
  namesCheck,
  readServing,
  seesWorkloads,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { formatDuration } from '@promotions/backstage-plugin-promotions-common';

/** Returns a cause that names its target, if the stage has several. */
export function causeInTarget(
  facts: StageFacts,
  target: string | undefined,
  text: string,
) {
  return target && facts.targets.length > 1
    ? { message: `${target}: ${text}`, brief: firstSentence(text), target }
    : { message: text };
}

/**
 * Adds the workload's name to a cause that describes the pods of the incoming version. The
 * stored message can have an outdated number of pods, so clients show the number from `serving`.
 */
export function withWorkload(finding: Draft, facts: StageFacts): Draft {
  const serving = readServing(facts);
  const { incoming, target } = findDecidingTarget(serving) ?? {};
  const { kind, freight, cause } = finding;
  if (!incoming?.workload) {
    return finding;
  }
  const areFailing = Boolean(incoming.reason) || serving.agreement === 'failed';
  const isAboutVersion = freight.includes(incoming.freight ?? '');
  const isSeenByCheck = facts.health.some(
    it =>
      (it.target ?? target) === target &&
      seesWorkloads(it) &&
      namesCheck(finding, it),
  );
  const isAboutPods =
    (isAboutVersion && (kind === 'deploying' || kind === 'podsFailing')) ||
    (areFailing &&
      (isSeenByCheck || (isAboutVersion && kind === 'deployFailed')));
  return isAboutPods
    ? { ...finding, cause: { ...cause, workload: incoming.workload } }
    : finding;
}

/** Describes a release that has not advanced for `limitMs`, and what it waits for. */
export function describeStall(limitMs: number, wait: string) {
  const duration = `No progress for over ${formatDuration(limitMs)}`;
  return {
    message: `${duration}. ${wait}`,
    brief: withCause(duration, firstSentence(wait)),
  };
}
