import {
  compareFreight,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  personName,
  PipelineSnapshot,
  predatesPause,
  versionIn,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Describes the restored approvals that can still release a version. Git has no record of their withdrawal. */
export function listUnusedApprovals(
  snapshot: PipelineSnapshot,
  { name }: Stage,
): string[] {
  const find = (id: string) => snapshot.freight.find(it => it.id === id);
  const current = snapshot.current
    .filter(it => it.stage === name)
    .flatMap(it => find(it.freight) ?? []);
  const isAhead = (id: string) => {
    const freight = find(id);
    const running = current.find(it => it.origin === freight?.origin);
    return freight && (!running || compareFreight(freight, running) < 0);
  };
  return snapshot.approvals
    .filter(it => it.stage === name && it.decision === 'approve' && !it.stale)
    .filter(it => predatesPause(it.at, snapshot.pausedSince))
    .filter(it => isAhead(it.freight))
    .map(
      ({ by, freight }) =>
        `${personName(by)} approved ${versionIn(
          snapshot,
          freight,
        )} before the backup. If that approval was withdrawn since, withdraw it again.`,
    );
}
