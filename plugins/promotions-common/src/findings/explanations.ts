import { compareInstants } from '../lib/time/instant';
import { FindingKind } from '../model';
import { FINDINGS } from '../model/findingKinds';
import { FindingTraits } from '../model/findingTraits';
import { Draft, namesCheck } from './Draft';

/** A kind, or a group of kinds. */
type Selector = FindingKind | NonNullable<FindingTraits['group']>;

interface Explanation {
  by: Selector[];
  explains: Selector[];
  when?(explainer: Draft, detail: Draft): boolean;
}

const matches = (selectors: Selector[], { kind }: Draft) =>
  selectors.some(it => it === kind || it === FINDINGS[kind].group);

const isSameRelease = (a: Draft, b: Draft) =>
  a.promotionId === b.promotionId && a.runId === b.runId;

const isSameVersion = (a: Draft, b: Draft) =>
  b.freight.some(id => a.freight.includes(id));

const isAboutPromotion = ({ runId }: Draft) => runId === undefined;

/**
 * Whether a health problem began no later than a failure. One that began later, or that an
 * external system causes, is a separate problem and not a detail of that failure.
 */
const precedesFailure = (failure: Draft, { since = '', cause }: Draft) =>
  !cause.system && compareInstants(since, failure.since ?? '') <= 0;

/** Whether `a` names all health checks of `b`. Any other check can fail for its own reasons. */
const hasSameChecks = (a: Draft, b: Draft) =>
  (b.cause.conditions ?? []).every(it => namesCheck(a, it));

/** The first row that applies to a finding makes it a detail of another. */
const EXPLANATIONS: Explanation[] = [
  {
    by: ['canaryAborted'],
    explains: ['down', 'notHealthyYet', 'deployFailed'],
    when: hasSameChecks,
  },
  {
    by: ['canaryAborted', 'rollbackPaused'],
    explains: ['stall', 'partway'],
    when: isSameRelease,
  },
  {
    by: ['canaryRunning'],
    explains: ['notReady'],
    when: (canary, it) => it.needs === 'nobody' && hasSameChecks(canary, it),
  },
  { by: ['stall'], explains: ['canaryRunning'], when: isSameRelease },
  {
    by: ['podsFailing'],
    explains: ['notReady'],
    when: (_, it) => it.needs === 'nobody',
  },
  {
    by: ['notReady'],
    explains: ['podsFailing'],
    when: it => it.needs !== 'nobody',
  },
  {
    by: [
      'unhealthy',
      'unhealthyRollout',
      'notHealthyYet',
      'canaryAborted',
      'stall',
    ],
    explains: ['podsFailing'],
    when: isSameRelease,
  },
  {
    by: ['unhealthy', 'unhealthyRollout', 'mergeConflict', 'mergeUnwanted'],
    explains: ['stall'],
    when: isSameRelease,
  },
  {
    by: ['stall'],
    explains: ['queued', 'rollbackRequested', 'notReady'],
    when: isSameRelease,
  },
  {
    by: [
      'pullRequest',
      'stall',
      'canary',
      'unhealthy',
      'unhealthyRollout',
      'podsFailing',
    ],
    explains: ['promotion', 'run'],
    when: isSameRelease,
  },
  {
    by: ['deployFailed', 'verificationFailed'],
    explains: ['down', 'healthUnknown'],
    when: precedesFailure,
  },
  {
    by: ['notDeployed', 'failedPartway', 'deploymentUndone', 'rollbackFailed'],
    explains: ['healthUnknown'],
    when: precedesFailure,
  },
  { by: ['notApplied'], explains: ['healthUnknown'] },
  {
    by: ['commit'],
    explains: ['failedRun', 'run'],
    when: isSameVersion,
  },
  {
    by: ['commit', 'changeIneffective', 'deployFailed', 'partway'],
    explains: ['drifted'],
  },
  { by: ['heldBack'], explains: ['promotionFailed'], when: isSameVersion },
  { by: ['notStopped'], explains: ['abortedPartway'], when: isSameRelease },
  { by: ['notStopped'], explains: ['runsRejected'], when: isSameVersion },
  { by: ['drifted'], explains: ['deploying'] },
  {
    by: ['commit', 'drifted', 'failedPartway', 'abortedPartway'],
    explains: ['stall'],
    // The run waits for a version that something else has replaced.
    when: (_, stall) => !isAboutPromotion(stall),
  },
  {
    by: ['outage'],
    explains: ['healthUnknown', 'originFailing'],
    when: (outage, { cause }) => cause.system === outage.cause.system,
  },
  {
    by: ['outage'],
    explains: ['stall'],
    // An outage that only affects an origin does not explain a stall, because a
    // release no longer needs the origin of its version.
    when: ({ cause }) => cause.origin === undefined,
  },
  {
    by: ['promotion', 'pullRequest'],
    explains: ['promotionFailed', 'aborted'],
    when: isAboutPromotion,
  },
  {
    by: ['promotion'],
    explains: ['partway'],
    when: running => isAboutPromotion(running) && !running.detailOf,
  },
  {
    by: ['rolledBack', 'commit', 'changeIneffective'],
    explains: ['paused'],
    when: (cause, pause) =>
      cause.needs !== 'nobody' && pause.needs !== 'nobody',
  },
];

/** Marks each explained finding as a detail, and moves it behind its explanation. */
export function withDetails(findings: Draft[]): Draft[] {
  const all = findings.map(finding => ({ ...finding }));
  const parents = new Map<Draft, Draft>();
  for (const { by, explains, when } of EXPLANATIONS) {
    for (const detail of all.filter(it => matches(explains, it))) {
      const parent = all.find(
        it => matches(by, it) && (when?.(it, detail) ?? true),
      );
      if (parent && !parents.has(detail)) {
        detail.detailOf = parent.kind;
        parents.set(detail, parent);
      }
    }
  }
  const withItsDetails = (finding: Draft): Draft[] => [
    finding,
    ...all.filter(it => parents.get(it) === finding).flatMap(withItsDetails),
  ];
  return all.filter(it => !parents.has(it)).flatMap(withItsDetails);
}

/** Returns the details that directly follow a finding in its list. */
export function detailsOf(finding: Draft, all: Draft[]): Draft[] {
  const rest = all.slice(all.indexOf(finding) + 1);
  const end = rest.findIndex(({ detailOf }) => !detailOf);
  return rest
    .slice(0, end < 0 ? undefined : end)
    .filter(({ detailOf }) => detailOf === finding.kind);
}
