import { didYouMean } from '../../lib/suggest';
import { FreightStatus, VerifiedInGate } from '../../model';
import { own } from '../../lib/own';
import { formatRoundedDuration } from '../../lib/sentences';
import { toInstant, toMillis } from '../../lib/time/instant';
import { GateRule } from './GateRule';

/**
 * Met once a stage has deployed the freight to the environment, verified it,
 * and run it for the soak time. Reads only what was recorded at the
 * verification, so a later edit of the document changes nothing.
 */
export const verifiedInRule: GateRule<VerifiedInGate> = {
  class: 'static',
  evaluate({ environment, soak }, { freight: { status }, index, now }) {
    const claimed = Object.entries(status.verifiedIn).filter(
      ([, verification]) => verification.environment === environment,
    );
    const stages = claimed
      .filter(([, { deployed }]) => deployed)
      .map(([stage]) => stage);
    const details = { environment };
    if (stages.length === 0) {
      return {
        status: 'Unmet',
        message:
          claimed.length > 0
            ? `Verified by a stage in ${environment}, but not deployed to a location that ${environment} owns, or its files and targets did not show the version as deployed.`
            : notVerified(environment, index.snapshot.environmentReporters),
        details,
      };
    }
    const enoughAt = Math.min(
      ...stages.map(stage => soakedAt(status, stage, soak)),
    );
    if (enoughAt <= now) {
      return {
        status: 'Met',
        message: stages.every(it => status.verifiedIn[it].unproven)
          ? `Passed environment ${environment}.`
          : `Verified in environment ${environment}.`,
        since: toInstant(enoughAt),
        details,
      };
    }
    return enoughAt === Infinity
      ? {
          status: 'Unmet',
          message: `Replaced in ${environment} before the ${formatRoundedDuration(
            soak,
          )} soak time ended. Promote it there again.`,
          details,
        }
      : {
          status: 'Waiting',
          message: `Soaking in ${environment} for ${formatRoundedDuration(
            soak,
          )}.`,
          until: toInstant(enoughAt),
          details,
        };
  },
};

/** @param declared - Keyed by the names of all environments. */
function notVerified(environment: string, declared?: object): string {
  const names = declared && Object.keys(declared);
  return !names || names.includes(environment)
    ? `Blocked until verified in environment ${environment}.`
    : `Unknown environment \`${environment}\`.${didYouMean(
        environment,
        names,
      )}`;
}

/**
 * Returns when the soak ends. It counts from the verification and not from the entry, because
 * the stage may have belonged to another environment before the verification.
 */
function soakedAt(status: FreightStatus, stage: string, soak: number): number {
  const { verifiedAt, leftAt, longestSoakMs } = status.verifiedIn[stage];
  const due = toMillis(verifiedAt) + soak;
  if (
    soak === 0 ||
    (leftAt && toMillis(leftAt) >= due && longestSoakMs >= soak)
  ) {
    return due;
  }
  const stay = own(status.currentlyIn, stage);
  return stay ? Math.max(due, toMillis(stay.since) + soak) : Infinity;
}
