import { memberDecisions } from '../../rules/decision';
import { Decision } from '../../model';

/**
 * Returns the stages that a blocked version has yet to pass, if nothing else
 * blocks it and nothing has gone wrong there. That is ordinary waiting.
 */
export function awaitedStages(
  decision: Decision,
  causes: ReadonlyArray<{ kind?: string; finding: { kind: string } }>,
): string[] {
  const unmet = memberDecisions(decision)
    .flatMap(({ requirements }) => requirements)
    .filter(({ status }) => status === 'Unmet');
  const isOrdinary =
    unmet.every(({ kind }) => kind === 'upstream' || kind === 'freeze') &&
    !causes.some(
      ({ kind = '', finding }) =>
        ['unhealthy', 'failed', 'rolledBack'].includes(kind) ||
        finding.kind === 'versionPassedOver',
    );
  const upstream = unmet.filter(({ kind }) => kind === 'upstream');
  return isOrdinary
    ? [...new Set(upstream.flatMap(({ who = [] }) => who))]
    : [];
}
