import { Failure, listFailures } from '../../execution/releases';
import { formatList, parenthetical, sentence } from '../../lib/sentences';
import { FINDINGS, Investigation, QUESTIONS } from '../../model';
import { memberDecisions } from '../../rules/decision';
import { driftCause } from '../../rules/desired';
import { rolledBackBy } from '../../versions/rollbackPromotion';
import { setNameIn } from '../../versions';
import {
  describeArrival,
  listChanges,
  nameChange,
} from '../changes/listChanges';
import { Draft } from '../Draft';
import { StageFacts } from '../stageFacts';
import { readServing } from '../../serving';
import { assessRollback, isPending, Doubt } from './assess';

/** Returns the failure that a finding reports. */
export function findFailureOf(
  { kind, promotionId, runId }: Pick<Draft, 'kind' | 'promotionId' | 'runId'>,
  failures: Failure[],
): Failure | undefined {
  const cause = FINDINGS[kind].failure;
  return failures.find(
    ({ release: { subject }, ...failure }) =>
      failure.cause === cause &&
      (cause === 'health' ||
        (subject.promotionId === (promotionId ?? subject.promotionId) &&
          subject.runId === (runId ?? subject.runId))),
  );
}

/** Returns one sentence. */
export function describeDoubt(facts: StageFacts, doubt: Doubt): string {
  const { name, noWayBack, changeReading } = facts;
  switch (doubt.code) {
    case 'rollback':
      return `The latest release in ${name} is already a rollback.`;
    case 'notLanded':
      return `The latest promotion may not have changed ${name}.`;
    case 'oldRelease':
      return 'The failure began more than a day after the release.';
    case 'firstSighting':
      return `It is not known when ${setNameIn(
        facts,
        doubt.freight,
      )} was released.`;
    case 'retrying':
      return 'The deployment tool is trying again.';
    case 'blocked':
      return 'The deployment tool is held up by something other than the version.';
    case 'noWayBack':
      return noWayBack?.message ?? `${name} has no earlier good version.`;
    case 'wayBackFailing':
      return `${setNameIn(facts, [
        doubt.freight,
      ])} was failing when it was replaced${parenthetical(doubt.message)}.`;
    case 'otherVersion':
      return `The version of ${name} was changed without a promotion${parenthetical(
        driftCause(facts, id => setNameIn(facts, [id])),
      )}.`;
    case 'otherChange': {
      const [change] = describeArrival(doubt.change);
      // Do not name the other promotion. A policy stores this sentence, and its
      // readers may not be allowed to see that promotion.
      const what =
        change.kind === 'promotion'
          ? 'a promotion of another pipeline or stage'
          : nameChange(change);
      return `Another change reached ${name} before the failure: ${what}.`;
    }
    case 'changesUnread':
      return `${name} has reported another deployment since the release, and its commits ${
        changeReading?.error ? 'cannot be read' : 'have not been read yet'
      }.`;
    case 'changesUnknown':
      return `${name} has reported other deployments since the release, and it is not known whether they changed anything.`;
    case 'manifestsUnread':
      return 'It is not known yet whether the failing workload runs the version.';
    case 'otherWorkload':
      return 'The failure is that of another workload or change.';
    case 'unreadyBefore':
      return `${name} was not healthy before the release, and without its pods, it is not known which workload fails.`;
    case 'deleted':
      return 'A resource was deleted.';
    case 'readOnlyTask':
      return 'The failed task ran read-only.';
    case 'notReached':
      return `The release has not reached ${doubt.target}.`;
    default:
      return 'The rollback does not meet its requirements.';
  }
}

/** Collects the facts about the most urgent failure that the findings report. */
export function investigate(
  facts: StageFacts,
  findings: Array<Parameters<typeof findFailureOf>[0]>,
): Investigation | undefined {
  const failures = listFailures(facts);
  const failure = findings.map(it => findFailureOf(it, failures)).find(Boolean);
  if (!failure) {
    return undefined;
  }
  const { rollback, name } = facts;
  const assessment = assessRollback(facts, failure, rollback);
  const version = setNameIn(facts, failure.release.subject.freight);
  const wayBack = setNameIn(
    facts,
    rollback ? memberDecisions(rollback).map(it => it.freight) : [],
  );
  const whenMet = {
    recentRelease: failure.isOlder
      ? `The failure began soon after a release before ${version}.`
      : `${version} was released less than a day before the failure.`,
    presentFailure:
      failure.state === 'notReady'
        ? 'A check does not pass. A policy acts only once it has failed.'
        : 'The failure continues.',
    betterWayBack: `${wayBack} did not have this failure.`,
    nothingElse: 'No other change or workload is known to explain it.',
    possible: `${name} can be rolled back to ${wayBack}.`,
  };
  // Without a way back, the last question has no subject.
  const asked = QUESTIONS.filter(
    it =>
      (rollback || it !== 'possible') &&
      // Promotions chooses no way back for an external stage.
      !(facts.external && it === 'betterWayBack'),
  );
  const answers = asked.map(question => {
    const doubt = assessment[question];
    const status = isPending(doubt) ? ('Waiting' as const) : ('Unmet' as const);
    return doubt
      ? { question, status, message: describeDoubt(facts, doubt) }
      : { question, status: 'Met' as const, message: whenMet[question] };
  });
  return { ...listChanges(facts, failures), answers };
}

/** Appends Helm's restores, ineffective rollbacks and earlier failures to the cause. */
export function withContext(finding: Draft, facts: StageFacts): Draft {
  const { kind, cause, detailOf } = finding;
  const failure =
    FINDINGS[kind].failure &&
    !detailOf &&
    findFailureOf(finding, listFailures(facts));
  if (!failure) {
    return finding;
  }
  const restored = failure.cause !== 'health' && describeRestored(kind, facts);
  const brief =
    describeRollback(facts, failure) ?? describeOlder(facts, failure);
  const message = [cause.message && sentence(cause.message), restored, brief];
  return restored || brief
    ? {
        ...finding,
        cause: {
          ...cause,
          // This summary is about the stage, and not about one target.
          ...(brief && { brief, target: undefined }),
          message: message.filter(Boolean).join(' '),
        },
      }
    : finding;
}

/** Says that a rollback has arrived, and has not ended the failure. */
function describeRollback(facts: StageFacts, { release, isOlder }: Failure) {
  const { isRollback, promotion, run, arrived, problem } = release;
  const hasArrived =
    run?.deploy !== 'Progressing' || arrived.length > 0 || problem;
  const hasRecovered = run?.state === 'Succeeded' && !isOlder;
  if (!isRollback || !promotion || !run || !hasArrived || hasRecovered) {
    return undefined;
  }
  const from = setNameIn(facts, rolledBackBy(promotion));
  return release.landing?.failing.length === 0 && run.deploy === 'Failed'
    ? `It was healthy with ${from}, before the rollback.`
    : `It is still failing after the rollback from ${from}.`;
}

function describeOlder(facts: StageFacts, failure: Failure) {
  const { release, isOlder, checks } = failure;
  const resources = [...new Set(checks.flatMap(it => it.resource ?? []))];
  const verb = resources.length > 1 ? 'were' : 'was';
  const version = setNameIn(facts, release.subject.freight);
  const event = release.isFirstSighting ? 'first seen' : 'released';
  // Omit this for a rollback, where it is obvious that the failure came first.
  return isOlder && !release.isRollback
    ? `${
        formatList(resources) || 'It'
      } ${verb} already failing before ${version} was ${event}.`
    : undefined;
}

/** Names the version that the deployment tool has restored by itself. */
function describeRestored(kind: Draft['kind'], facts: StageFacts) {
  const { state } =
    facts.targets.find(it => it.state?.diagnosis?.restored) ?? {};
  const { given } =
    readServing(facts).facts.find(it => state && it.target === state.target) ??
    {};
  const id = given?.freight.at(0) ?? facts.rollback?.freight;
  const name = id ? setNameIn(facts, [id]) : 'the previous version';
  const place = facts.targets.length > 1 ? ` in ${state?.target}` : '';
  return (
    (state || kind === 'deploymentUndone') && `Helm restored ${name}${place}.`
  );
}
