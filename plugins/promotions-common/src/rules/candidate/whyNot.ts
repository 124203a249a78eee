import { localRequirementMessage } from '../decision/redactedMessage';
import { describeObjection, objectionsTo } from '../objections';
import { displayVersion } from '../../versions';
import {
  Decision,
  FreightWithStatus,
  PipelineSnapshot,
  Requirement,
  Stage,
} from '../../model';

/** Requirements whose messages need no name prefix. */
const UNLABELED: Requirement['kind'][] = [
  'freeze',
  'origin',
  'rejected',
  'upstream',
  'soak',
];

/**
 * Explains why freight is not eligible for a stage. An unmet requirement takes
 * precedence over a waiting one.
 */
export function whyNot(version: string, decision: Decision): string {
  const why = openRequirement(decision);
  return `${version} is not ready for ${decision.stage}. ${why}`;
}

export function upToDate(
  snapshot: PipelineSnapshot,
  stage: Stage,
  current: FreightWithStatus,
): string {
  const withdrawal = objectionsTo(snapshot, stage, current).find(
    ({ kind }) => kind === 'withdrawn',
  );
  if (withdrawal) {
    return `${describeObjection(current, withdrawal)} It stays in ${
      stage.name
    }, because a policy never downgrades. Promote an earlier version manually, or publish a newer one.`;
  }
  return `${displayVersion(current)} is current in ${
    stage.name
  }. There is no newer version.`;
}

/**
 * Explains why freight is not eligible for a stage, listing every open
 * requirement.
 */
export function mayNotEnter(name: string, decision: Decision): string {
  const why = decision.requirements
    .filter(({ status }) => status === 'Unmet' || status === 'Waiting')
    // A caller of the API needs the ID to override a freeze.
    .map(it =>
      it.kind === 'freeze'
        ? `${it.id}: ${it.message}`
        : labeledRequirementMessage(it),
    );
  return [`${name} is not ready for ${decision.stage}.`, ...why].join(' ');
}

/**
 * The message of the first unmet requirement, or else of the first waiting one.
 */
export function openRequirement({ requirements }: Decision): string {
  const open =
    requirements.find(({ status }) => status === 'Unmet') ??
    requirements.find(({ status }) => status === 'Waiting');
  return open ? labeledRequirementMessage(open) : '';
}

/** Returns a requirement's message, prefixed with its ID if it is a gate. */
export function labeledRequirementMessage(requirement: Requirement): string {
  const message = localRequirementMessage(requirement);
  return UNLABELED.includes(requirement.kind)
    ? message
    : `${requirement.id}: ${message}`;
}
