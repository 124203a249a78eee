import {
  listRollbackTriggers,
  hasPassed,
  Failure,
  hasOrigin,
  listFailures,
  listReleases,
  Release,
  StageFacts,
  parenthetical,
  sentence,
  toInstant,
  toMillis,
  AutoRollback,
  PipelineSnapshot,
  setNameIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CurrentFreight,
  RollbackEvidence,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { findLongestGrace } from '../problems/gracePeriod';
import { stageFacts } from '../../findings/collectFacts';

/** A failure that a policy responds to, and what its rollback would replace. */
export interface RollbackCase {
  facts: StageFacts;
  failure: Failure;
  /** The current freight of the affected origins. */
  entries: CurrentFreight[];
  /** IDs of the freight to roll back. It need not have become current. */
  from: string[];
  /** Its `since` is the start of the grace period. */
  evidence: RollbackEvidence;
  /** How long the failure must last, in milliseconds. */
  gracePeriod: number;
}

/** Returns the failed runs of a stage that a policy covers, or else its first other failure. */
export function listCases(
  snapshot: PipelineSnapshot,
  stage: Stage,
  setting: AutoRollback,
): RollbackCase[] {
  const { gracePeriod = 0 } = setting;
  const triggers = listRollbackTriggers(setting, stage);
  const facts = stageFacts(snapshot, stage);
  const failures = listFailures(facts);
  // Do not roll back while a retry is in progress, because it may still succeed.
  if (failures.some(({ state }) => state === 'retrying')) {
    return [];
  }
  const all = failures
    .filter(({ state }) => state === 'failed')
    .filter(it => it.triggers.some(each => triggers.includes(each)))
    .flatMap(failure => {
      const timed =
        failure.cause === 'health'
          ? timeHealthFailure(facts, stage, failure, gracePeriod)
          : { evidence: describeFailure(facts, failure), gracePeriod };
      const replaced = findReplaced(facts, failure);
      return timed && replaced.from.length > 0
        ? { facts, failure, ...timed, ...replaced }
        : [];
    });
  const ofRuns = all.filter(
    ({ failure }) => failure.cause !== 'health' && failure.release.run,
  );
  return ofRuns.length > 0 ? ofRuns : all.slice(0, 1);
}

/** A rollback also undoes the promotions that have failed partway since. */
export function findReplaced(facts: StageFacts, { release }: Failure) {
  const isAbout = ({ subject }: Release, { origin }: CurrentFreight) =>
    hasOrigin(facts, subject.freight, origin);
  const entries = facts.current.filter(entry => isAbout(release, entry));
  const partway = listReleases(facts)
    .filter(it => it.state === 'interrupted' && !it.run)
    // One that was aborted and then replaced has not failed.
    .filter((it, n) => n === 0 || it.promotion?.phase !== 'Aborted')
    .flatMap(({ subject }) => subject.freight)
    .filter(id =>
      entries.some(
        it => it.freight !== id && hasOrigin(facts, [id], it.origin),
      ),
    );
  const released = release.run ? release.subject.freight : [];
  return { entries, from: [...new Set([...released, ...partway])] };
}

function describeFailure(
  facts: StageFacts,
  { cause, release, message = '', since: began }: Failure,
): RollbackEvidence {
  const { run, promotion, subject, landing } = release;
  const name = setNameIn(facts, subject.freight);
  const since = latest([began, landing?.furtherSince]);
  const common = { cause, since, ...(message && { detail: message }) };
  if (!run) {
    const text = `The promotion of ${name} failed after it had changed ${facts.name}. ${message}`;
    return { ...common, message: text.trim(), promotionId: promotion?.id };
  }
  const verb = cause === 'deployment' ? 'failed to deploy to' : 'failed in';
  const text =
    run.state === 'Failed'
      ? `${name} ${verb} ${facts.name}. ${message}`.trim()
      : `${name} is unhealthy in ${facts.name}: ${sentence(message)}`;
  return { ...common, message: text, runId: run.id };
}

/**
 * Returns the evidence and grace period of a health failure. A policy acts only on a failing
 * condition, and not on a target's report, because a target may never report its recovery. A
 * version that has not been healthy yet may be starting, and so has until the progress deadline.
 */
function timeHealthFailure(
  facts: StageFacts,
  stage: Stage,
  { release, since: began }: Failure,
  gracePeriod: number,
) {
  const { run, subject } = release;
  const grace = findLongestGrace(facts, stage, release);
  const isStarting = run && !hasPassed(run.deploy);
  const delay = isStarting ? facts.progressDeadline : gracePeriod;
  if (!grace || delay === undefined || run?.state === 'Superseded') {
    return undefined;
  }
  const { condition, sinceMs } = grace;
  const { type, target, reason } = condition;
  const place = target ? `${stage.name}/${target}` : stage.name;
  const detail =
    condition.message || `${type} is False${parenthetical(reason)}`;
  const name = setNameIn(facts, subject.freight);
  // Time during which something else ran does not count against the freight.
  const since = latest([
    began,
    toInstant(sinceMs),
    facts.lastSuccess?.finishedAt,
    // `Drifted` is written whenever a target reports another version.
    ...facts.conditions
      .filter(
        it => it.type === 'Drifted' && (target ?? it.target) === it.target,
      )
      .map(({ observedAt }) => observedAt),
  ]);
  const message = `${name} is unhealthy in ${place}: ${sentence(detail)}`;
  const runId = (run ?? facts.runs.at(0))?.id;
  return {
    evidence: { cause: 'health' as const, since, message, runId, condition },
    gracePeriod: Math.max(delay, gracePeriod),
  };
}

function latest(instants: Array<string | undefined>): string {
  return toInstant(Math.max(...instants.map(it => (it ? toMillis(it) : 0))));
}
