import { compareInstants } from '../lib/time/instant';
import { FindingKind } from '../model';
import { DOWN, Draft } from './Draft';

interface Explanation {
  by: FindingKind[];
  explains: FindingKind[];
  when?(explainer: Draft, detail: Draft): boolean;
}

const RUNNING: FindingKind[] = ['promoting', 'rollingBack', 'aborting'];
const PROGRESS: FindingKind[] = [
  ...RUNNING,
  'deploying',
  'verifying',
  'finishing',
];
const STALLED: FindingKind[] = ['stalled', 'rollbackStalled'];
const PULL_REQUEST: FindingKind[] = [
  'mergeUnwanted',
  'mergeConflict',
  'mergeBlocked',
  'waitingForMerge',
];
const PARTWAY: FindingKind[] = [
  'failedPartway',
  'abortedPartway',
  'rollbackFailed',
];

const isSameRelease = (a: Draft, b: Draft) =>
  a.promotionId === b.promotionId && a.runId === b.runId;

const isSameVersion = (a: Draft, b: Draft) =>
  b.freight.some(id => a.freight.includes(id));

const isAboutPromotion = ({ runId }: Draft) => runId === undefined;

/** A later outage is a new problem. */
const precedesFailure = (failure: Draft, { since = '', cause }: Draft) =>
  !cause.system && compareInstants(since, failure.since ?? '') <= 0;

/** The first row that applies to a finding makes it a detail of another. */
const EXPLANATIONS: Explanation[] = [
  {
    by: ['unhealthy', 'unhealthyRollout', 'mergeConflict', 'mergeUnwanted'],
    explains: STALLED,
    when: isSameRelease,
  },
  {
    by: STALLED,
    explains: ['queued', 'rollbackRequested', 'notReady'],
    when: isSameRelease,
  },
  {
    by: [...PULL_REQUEST, ...STALLED, 'unhealthy', 'unhealthyRollout'],
    explains: PROGRESS,
    when: isSameRelease,
  },
  {
    by: ['deployFailed', 'verificationFailed'],
    explains: [...DOWN, 'healthUnknown'],
    when: precedesFailure,
  },
  {
    by: ['notDeployed', 'failedPartway', 'rollbackFailed'],
    explains: ['healthUnknown'],
    when: precedesFailure,
  },
  {
    by: ['changedOutside'],
    explains: [
      'deployFailed',
      'verificationFailed',
      'tasksFailed',
      'deploying',
      'verifying',
      'finishing',
    ],
    when: isSameVersion,
  },
  {
    by: ['changedOutside', 'changeIneffective', 'deployFailed', ...PARTWAY],
    explains: ['drifted'],
  },
  { by: ['notStopped'], explains: ['abortedPartway'], when: isSameRelease },
  { by: ['notStopped'], explains: ['runsRejected'], when: isSameVersion },
  { by: ['drifted'], explains: ['deploying'] },
  {
    by: ['changedOutside', 'drifted', 'failedPartway', 'abortedPartway'],
    explains: STALLED,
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
    explains: STALLED,
    // A release does not need the origin that its version came from.
    when: ({ cause }) => cause.origin === undefined,
  },
  {
    by: [...RUNNING, ...PULL_REQUEST],
    explains: ['promotionFailed', 'aborted'],
    when: isAboutPromotion,
  },
  {
    by: RUNNING,
    explains: [...PARTWAY, 'notDeployed', 'deployedLate'],
    when: running => isAboutPromotion(running) && !running.detailOf,
  },
  {
    by: ['rolledBack', 'changedOutside', 'changeIneffective'],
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
    for (const detail of all.filter(it => explains.includes(it.kind))) {
      const parent = all.find(
        it => by.includes(it.kind) && (when?.(it, detail) ?? true),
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
