import { personName, withCause } from '../lib/sentences';
import { Freight, FreightWithStatus, PipelineSnapshot } from '../model';
import { displayVersion } from '../versions';
import { finalStages } from './finalStages';

/** Before every build time that counts. */
const RETRACTED_MADE_AT = '1971-01-01T00:00:00.000Z';

/** Explains why the freight cannot be retracted. Undefined if it can. */
export function whyNotRetractable(
  snapshot: Pick<PipelineSnapshot, 'pipeline' | 'promotions' | 'desiredStates'>,
  freight: FreightWithStatus,
): string | undefined {
  const { id, status } = freight;
  const version = displayVersion(freight);
  const isInFinalStage = finalStages(snapshot.pipeline).some(
    stage =>
      Object.hasOwn(status.currentlyIn, stage) ||
      [
        ...snapshot.promotions.filter(
          it => it.phase === 'Running' && it.landing,
        ),
        ...(snapshot.desiredStates ?? []),
      ].some(it => it.stage === stage && it.freight.includes(id)),
  );
  return isInFinalStage
    ? `A final stage runs ${version}. Roll that stage back first.`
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
