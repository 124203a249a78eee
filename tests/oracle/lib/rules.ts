import { Claims, View } from './surfaces';
import { isAtRest, listReadyVersions, Past, Truth } from './truth';

/** One stage at one moment. */
export interface Observation {
  truth: Truth;
  past: Past;
  claims: Claims;
  isExternal: boolean;
  canSeePods: boolean;
  canKnowGit: boolean;
}

/** Returns each way in which a surface contradicts git or the pods. */
export function findViolations(observation: Observation): string[] {
  return Object.entries({
    serves: checkServes,
    green: checkGreen,
    calm: checkCalm,
    warned: checkWarned,
    counted: checkCounted,
  }).flatMap(([rule, check]) =>
    [...check(observation)].map(problem => `${rule}: ${problem}`),
  );
}

/**
 * The rule `proven`: returns the versions that git had for a stage before any of
 * their pods was ready in the stage before it. Only a policy writes to the later stage.
 */
export function findUnproven(earlier: Past, later: Past): string[] {
  const [, ...promoted] = later.committedAt;
  return promoted
    .filter(([version, at]) => at < (earlier.readyAt.get(version) ?? Infinity))
    .map(([version]) => version);
}

/** The headline has ready pods, if any version has, and every version with ready pods is named. */
function* checkServes({ truth, claims, canSeePods }: Observation) {
  const ready = listReadyVersions(truth);
  if (ready.length === 0 || !(canSeePods || isAtRest(truth))) {
    return;
  }
  for (const { surface, headline, named } of claims.views) {
    if (headline.length === 0) {
      yield `${surface} has no version`;
    } else if (headline.some(it => !ready.includes(it))) {
      yield `${surface} has a headline without ready pods`;
    } else if (named && ready.some(it => !named.includes(it))) {
      yield `${surface} omits a version with ready pods`;
    }
  }
}

/** A green stage has pods, and only ready ones, of the version in git if it can know that. */
function* checkGreen({ truth, claims, canKnowGit }: Observation) {
  const { pods, inGit, isNeighborReady } = truth;
  for (const { surface } of claims.views.filter(isGreen)) {
    if (pods.length === 0) {
      yield `${surface} is green without pods`;
    } else if (!isNeighborReady || pods.some(it => !it.isReady)) {
      yield `${surface} is green while a pod is not ready`;
    } else if (canKnowGit && pods.some(it => it.version !== inGit)) {
      yield `${surface} is green while git has another version`;
    }
  }
}

/**
 * When git and the pods agree and all are ready, an external stage has no warning,
 * and the history of a stage has no rollback that nobody made.
 */
function* checkCalm({ truth, past, claims, isExternal }: Observation) {
  const { pods, inGit, inTemplate } = truth;
  if (pods.length === 0 || !isAtRest(truth) || inGit !== inTemplate) {
    return;
  }
  for (const view of claims.views) {
    if (isExternal && hasWarning(view)) {
      yield `${view.surface} has a warning`;
    }
  }
  const made = [...past.rolledBack, ...past.aborted];
  if (claims.rolledBack.some(it => !made.includes(it))) {
    yield 'history has a rollback that nobody made';
  }
}

/**
 * The board warns about a release that has missed its deadline. Without access to the pods,
 * Promotions learns this only from Argo CD. The next event waits for this rule, so that it
 * cannot replace the release before the failure is recorded.
 */
function* checkWarned({ truth, past, claims }: Observation) {
  const { pods, inTemplate } = truth;
  const isStuck =
    truth.isPastDeadline &&
    past.missedDeadline.has(inTemplate) &&
    pods.some(it => it.version === inTemplate && !it.isReady);
  const board = claims.views.filter(it => it.surface === 'board');
  if (isStuck && !board.some(hasWarning)) {
    yield 'board has no warning after a missed deadline';
  }
}

/**
 * The metrics count each release that has reached the workload, and nothing else.
 * A release that missed its deadline has failed, at the latest once it is replaced.
 */
function* checkCounted({ truth, past, claims, canSeePods }: Observation) {
  const { deployments, failures, listed } = claims.metrics;
  const [, ...arrivals] = past.templates;
  const changes = listed.filter(it => !it.isRollback);
  const failed = changes.filter(it => it.hasFailed).map(it => it.version);
  const count = (all: string[], version: string) =>
    all.filter(it => it === version).length;
  const versions = changes.map(it => it.version);
  if (deployments !== changes.length || failures !== failed.length) {
    yield 'the totals differ from the deployments';
  }
  if (versions.some(it => count(versions, it) > count(arrivals, it))) {
    yield 'a deployment has changed nothing';
  }
  // Without the pods, a version is only known to have arrived once the tool has a result.
  const isKnown = (it: string) => canSeePods || past.readyAt.has(it);
  if (
    [...past.released].some(
      it => isKnown(it) && !listed.some(({ version }) => version === it),
    )
  ) {
    yield 'a release is missing';
  }
  if (
    [...past.missedDeadline].some(
      it => it !== truth.inTemplate && !failed.includes(it),
    )
  ) {
    yield 'a failure is missing';
  }
  const troubled = [...past.unready, ...past.rolledBack, ...past.aborted];
  if (failed.some(it => !troubled.includes(it))) {
    yield 'a healthy release has failed';
  }
}

function isGreen({ findings }: View): boolean {
  return findings[0]?.tone === 'success';
}

function hasWarning({ findings }: View): boolean {
  return findings.some(({ tone }) => tone === 'warning' || tone === 'danger');
}
