import {
  FreightStatus,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';

/** Removes hidden stages from the status of freight. */
export function narrowFreight<F extends FreightWithStatus>(
  freight: F,
  sees: (stage: string) => boolean,
): F {
  const { status } = freight;
  const keep = <T>(byStage: Record<string, T>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(byStage).filter(([stage]) => sees(stage)),
    );
  const isVisible = ({ stage }: { stage?: string }) =>
    stage === undefined || sees(stage);
  const narrowed: FreightStatus = {
    currentlyIn: keep(status.currentlyIn),
    verifiedIn: keep(status.verifiedIn),
    clearedFor: keep(status.clearedFor),
    rejections: status.rejections.filter(isVisible),
    ...(status.rolledBackFrom && {
      rolledBackFrom: keep(status.rolledBackFrom),
    }),
    ...(status.baselineOf && { baselineOf: keep(status.baselineOf) }),
    ...(status.approvals && { approvals: status.approvals.filter(isVisible) }),
    ...(status.liftedRejections && {
      liftedRejections: status.liftedRejections.filter(isVisible),
    }),
  };
  return { ...freight, status: narrowed };
}
