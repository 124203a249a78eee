import { personName, withCause } from '../lib/sentences';
import { Freight, FreightWithStatus, PipelineSnapshot } from '../model';
import { displayVersion } from '../versions';
import { finalStages } from './finalStages';

/** Earlier than every accepted build time, so that retracted freight sorts as the oldest. */
const RETRACTED_MADE_AT = '1971-01-01T00:00:00.000Z';

/** Whether one of the stages has verified the freight, and has not rolled it back. */
export function isReleasedIn(
  stages: readonly string[],
  { status: { verifiedIn, rolledBackFrom = {} } }: FreightWithStatus,
): boolean {
  return stages.some(
    stage =>
      Object.hasOwn(verifiedIn, stage) && !Object.hasOwn(rolledBackFrom, stage),
  );
}

/** Explains why the freight cannot be retracted. Undefined if it can. */
export function whyNotRetractable(
  snapshot: Pick<PipelineSnapshot, 'pipeline' | 'promotions' | 'desiredStates'>,
  freight: FreightWithStatus,
): string | undefined {
  const { id, status } = freight;
  const version = displayVersion(freight);
  const final = finalStages(snapshot.pipeline);
  const isInFinalStage = final.some(
    stage =>
      Object.hasOwn(status.currentlyIn, stage) ||
      [
        ...snapshot.promotions.filter(
          it => it.phase === 'Running' && it.landing,
        ),
        ...snapshot.desiredStates,
      ].some(it => it.stage === stage && it.freight.includes(id)),
  );
  if (isInFinalStage) {
    return `A final stage runs ${version}. Roll that stage back first.`;
  }
  return isReleasedIn(final, freight)
    ? `A final stage has verified ${version}, and may need it for a rollback. If it is faulty, reject it.`
    : undefined;
}

/** Withdraws the freight and sorts it last, so that every other version can replace it. */
export function markRetracted<F extends Freight>(
  freight: F,
  { by, at, reason }: { by: string; at: string; reason?: string },
): F {
  return {
    ...freight,
    madeAt: RETRACTED_MADE_AT,
    withdrawn: {
      at,
      reason: withCause(`Retracted by ${personName(by)}`, reason),
      retractedBy: by,
    },
  };
}
