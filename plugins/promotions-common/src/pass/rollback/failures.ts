import {
  evaluateTargets,
  failedPhase,
  hasPassed,
  reportAbout,
} from '../../execution/lifecycle';
import { hasOrigin, listReleases, Release } from '../../execution/releases';
import { StageFacts, stageFacts } from '../../findings/stageFacts';
import { findSuspects, Suspect } from '../../findings/suspects';
import { parenthetical, sentence } from '../../lib/sentences';
import { compareInstants } from '../../lib/time/instant';
import {
  CompleteSnapshot,
  Condition,
  CurrentFreight,
  RollbackEvidence,
  Stage,
  StageRun,
} from '../../model';
import { setNameIn } from '../../versions/name';

/** A failure in a stage, its suspects, and what a rollback would replace. */
export interface FailureCase {
  /** The current freight of the affected origins. */
  entries: CurrentFreight[];
  /** IDs of the freight to roll back. It need not have become current. */
  from: string[];
  evidence: RollbackEvidence;
  suspects: Suspect[];
  /** When the version was released. Defaults to the start of the failure. */
  releasedAt?: string;
  facts: StageFacts;
}

interface Found extends Pick<FailureCase, 'evidence' | 'releasedAt'> {
  release: Release;
}

const CAUSE = {
  deploy: 'deployment',
  verification: 'verification',
  promotionTasks: 'tasks',
} as const;

/** Finds the failed runs of a stage, or else a failed promotion or health check. */
export function findFailures(
  snapshot: CompleteSnapshot,
  stage: Stage,
): FailureCase[] {
  const facts = stageFacts(snapshot, stage);
  const releases = listReleases(facts);
  const interrupted = releases.filter(
    it =>
      it.state === 'interrupted' && !it.run && entriesOf(facts, [it]).length,
  );
  const ofRuns = releases.flatMap(it => findRunFailure(facts, stage, it) ?? []);
  const found =
    ofRuns.length > 0
      ? ofRuns
      : findPromotionFailure(facts, interrupted) ??
        findLoss(facts, stage) ??
        [];
  return [found].flat().flatMap(({ release, evidence: seen, releasedAt }) => {
    const { furtherSince = seen.since } = release.landing ?? {};
    const evidence = { ...seen, since: latest([seen.since, furtherSince]) };
    const isOfHealth = evidence.cause === 'health';
    const suspects = findSuspects(facts, {
      ...evidence,
      release: (isOfHealth && interrupted.at(0)) || release,
    });
    // While a stage is half changed, the way back is its current freight.
    const isPartway =
      !release.run ||
      (isOfHealth &&
        interrupted.length > 0 &&
        !suspects.some(it => it.freight === release.subject.freight));
    const entries = entriesOf(facts, isPartway ? interrupted : [release]);
    const from = [
      ...(isPartway ? [] : release.subject.freight),
      ...(isPartway || !isOfHealth
        ? findIncoming(facts, entries, interrupted)
        : []),
    ];
    const endedAt =
      isPartway && isOfHealth && interrupted[0].promotion?.finishedAt;
    return from.length > 0
      ? {
          entries,
          from,
          evidence,
          suspects,
          releasedAt: endedAt || releasedAt,
          facts,
        }
      : [];
  });
}

/** A run that a user aborted is not a failure. */
export function hasFailedByItself(run: StageRun | undefined): boolean {
  return (
    run !== undefined &&
    run.abortedBy === undefined &&
    failedPhase(run) !== undefined
  );
}

function findRunFailure(
  facts: StageFacts,
  stage: Stage,
  release: Release,
): Found | undefined {
  const { run, subject } = release;
  const failure =
    run?.state === 'Failed' && hasFailedByItself(run)
      ? { since: run.finishedAt ?? run.startedAt, message: run.message }
      : findDeferredFailure(facts, stage, release);
  if (!run || !failure) {
    return undefined;
  }
  const cause = CAUSE[failedPhase(run) ?? 'deploy'];
  const verb = cause === 'deployment' ? 'failed to deploy to' : 'failed in';
  const name = setNameIn(facts, subject.freight);
  const message =
    run.state === 'Failed'
      ? `${name} ${verb} ${stage.name}. ${failure.message}`.trim()
      : `${name} is unhealthy in ${stage.name}: ${sentence(failure.message)}`;
  return {
    release,
    evidence: { cause, since: failure.since, message, runId: run.id },
  };
}

/** A policy's grace period does not wait for that of the run. */
function findDeferredFailure(
  facts: StageFacts,
  stage: Stage,
  { run, subject }: Release,
) {
  if (run?.state !== 'Progressing' || hasPassed(run.deploy)) {
    return undefined;
  }
  const startedAt = run.redeployment?.at ?? run.startedAt;
  const targets = facts.targets.flatMap(({ state }) => state ?? []);
  const freight = subject.freight.find(
    id =>
      evaluateTargets({ stage, freight: id, since: startedAt, targets })
        .state === 'Failed',
  );
  const reports = targets
    .flatMap(state => reportAbout(state, freight ?? '') ?? [])
    .filter(it => it.receivedAt >= (run.redeployment?.startedAt ?? ''));
  const times = reports.flatMap(({ unhealthySince }) => unhealthySince ?? []);
  return times.length > 0
    ? {
        since: latest([startedAt, ...times]),
        message:
          reports.find(it => it.unhealthySince)!.message ??
          'The deployment is unhealthy',
      }
    : undefined;
}

function findPromotionFailure(
  facts: StageFacts,
  interrupted: Release[],
): Found | undefined {
  const release = interrupted.find(
    ({ promotion, landing }) =>
      promotion?.phase !== 'Aborted' && !landing?.uncertain,
  );
  if (!release?.promotion) {
    return undefined;
  }
  const {
    id,
    freight,
    message = '',
    finishedAt,
    createdAt,
  } = release.promotion;
  const name = setNameIn(facts, freight);
  return {
    release,
    evidence: {
      cause: 'promotion',
      since: finishedAt ?? createdAt,
      message:
        `The promotion of ${name} failed after it had changed ${facts.name}. ${message}`.trim(),
      promotionId: id,
    },
  };
}

/** Finds the health condition that has been `False` for longest, since its freight arrived. */
function findLoss(facts: StageFacts, stage: Stage): Found | undefined {
  const releases = listReleases(facts);
  const found = facts.health
    .filter(({ status }) => status === 'False')
    .flatMap((condition): Found[] => {
      const about = releases.find(
        ({ subject, run, state }) =>
          (run || (condition.freight && state === 'interrupted')) &&
          subject.freight.includes(condition.freight ?? subject.freight[0]),
      );
      // An interrupted promotion has left its freight in place of the current one.
      const release = releases.find(
        it =>
          it.run &&
          about &&
          (it === about ||
            (!about.run &&
              entriesOf(facts, [about]).some(entry =>
                it.subject.freight.includes(entry.freight),
              ))),
      );
      const run = release?.run;
      const arrival = run && findArrival(facts, stage, run, condition);
      if (!about || !run || run.state === 'Superseded' || !arrival) {
        return [];
      }
      const { type, target, reason } = condition;
      const place = target ? `${stage.name}/${target}` : stage.name;
      const detail =
        condition.message || `${type} is False${parenthetical(reason)}`;
      const name = setNameIn(facts, about.subject.freight);
      const message = `${name} is unhealthy in ${place}: ${sentence(detail)}`;
      // Time during which something else ran does not count against the freight.
      const since = latest([
        condition.lastTransitionAt,
        run.startedAt,
        arrival,
        facts.lastSuccess?.finishedAt ?? arrival,
        // `Drifted` is written whenever a target reports another version.
        ...facts.conditions
          .filter(
            it => it.type === 'Drifted' && (target ?? it.target) === it.target,
          )
          .map(({ observedAt }) => observedAt),
      ]);
      const evidence = {
        cause: 'health' as const,
        since,
        message,
        runId: run.id,
        condition,
      };
      return [{ release, evidence, releasedAt: run.finishedAt ?? arrival }];
    });
  return found.sort((a, b) =>
    compareInstants(a.evidence.since, b.evidence.since),
  )[0];
}

/** Undefined until the freight has arrived, and the condition is observed after that. */
function findArrival(
  facts: StageFacts,
  { requiredTargets }: Stage,
  run: StageRun,
  { target, freight = run.freight, observedAt }: Condition,
): string | undefined {
  if (hasPassed(run.deploy)) {
    return run.startedAt;
  }
  const arrivals = facts.targets
    .filter(({ name }) => (target ?? name) === name)
    .flatMap(({ state }) => (state && reportAbout(state, freight)) ?? [])
    .filter(({ phase }) => phase === 'Succeeded')
    .map(({ receivedAt }) => receivedAt)
    .sort(compareInstants);
  const at: string | undefined = arrivals[target ? 0 : requiredTargets - 1];
  return at && compareInstants(observedAt, at) >= 0 ? at : undefined;
}

function entriesOf(facts: StageFacts, releases: Release[]): CurrentFreight[] {
  return facts.current.filter(({ origin }) =>
    releases.some(({ subject }) => hasOrigin(facts, subject.freight, origin)),
  );
}

/** Returns the other freight of the entries' origins that the releases tried to bring. */
function findIncoming(
  facts: StageFacts,
  entries: CurrentFreight[],
  releases: Release[],
): string[] {
  return [...new Set(releases.flatMap(it => it.subject.freight))].filter(id =>
    entries.some(it => it.freight !== id && hasOrigin(facts, [id], it.origin)),
  );
}

function latest(instants: string[]): string {
  return [...instants].sort(compareInstants).at(-1)!;
}
