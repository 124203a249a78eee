import { Finding, StageStatus } from '../model';
import { getTraits, isInGroup } from '../model/findingKinds';
import { FindingTraits } from '../model/findingTraits';

/*
 * The API also has a `state` for each stage, and a `status` and `cause` for each
 * reason. They are derived from findings here.
 */

type Released = {
  [Column in 'state' | 'status' | 'cause']?: NonNullable<FindingTraits[Column]>;
};

type Projectable = Pick<Finding, 'kind' | 'runId' | 'needs' | 'detailOf'>;

/**
 * Returns the API's `state`, `status` and `cause` for a finding. An unknown
 * kind, as from a newer backend, has none.
 */
export function released({ kind, runId, needs }: Projectable): Released {
  const { state, status, cause } = getTraits({ kind });
  const row = {
    state: state ?? undefined,
    status: status ?? undefined,
    cause: cause ?? undefined,
  };
  if (kind === 'rollingBack' && runId) {
    return { ...row, state: 'deploying' };
  }
  if (kind === 'rolledBack' && needs !== 'nobody') {
    return { ...row, state: 'rolledBack' };
  }
  // Report only `waiting` until the finding needs a person, so that a brief
  // disruption such as a node drain does not fail a script that checks the stage.
  return (kind === 'notReady' || kind === 'noResponse') && needs === 'nobody'
    ? { cause: 'waiting' }
    : row;
}

/** A stage has only one `state`: the first of these that a finding has. */
const STATE_PRECEDENCE: StageStatus[] = [
  'promoting',
  'passesOn',
  'promotionFailed',
  'deployFailed',
  'verificationFailed',
  'tasksFailed',
  'unhealthy',
  'drifted',
  'deploying',
  'verifying',
  'finishing',
  'rolledBack',
  'verified',
  'running',
  'empty',
];

/** Returns the `state` of a stage, and its `message`. */
export function stageState(
  findings: ReadonlyArray<Projectable & Pick<Finding, 'cause'>>,
): [StageStatus, string?] {
  // Ignore findings that an outside change explains. Their run is about a version
  // that git no longer has.
  const relevant = findings.filter(
    ({ detailOf = '' }) => !isInGroup({ kind: detailOf }, 'commit'),
  );
  for (const state of STATE_PRECEDENCE) {
    const finding = relevant.find(it => released(it).state === state);
    if (finding) {
      return [state, finding.cause.message];
    }
  }
  // No finding has a state, so the stage runs its version and only its health is in doubt.
  return ['running', findings[0]?.cause.message];
}

/** Returns the fields of the matrix that describe the state of a stage. */
export function matrixFields(
  findings: ReadonlyArray<Projectable & Pick<Finding, 'cause'>>,
) {
  const [state] = stageState(findings);
  const isDown = findings.some(
    it => released(it).cause === 'unhealthy' || it.kind === 'unhealthyRollout',
  );
  return {
    state,
    unhealthy: (isDown && state !== 'unhealthy') || undefined,
    rolledBack: findings.some(it => it.kind === 'rolledBack') || undefined,
  };
}
