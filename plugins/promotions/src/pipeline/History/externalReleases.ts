import {
  BoardStage,
  FreightWithStatus,
  ReleaseOutcome,
} from '@promotions/backstage-plugin-promotions-common';
import { releaseOutcome } from '@promotions/backstage-plugin-promotions-common/pages';
import { RecordedRun } from './useExternalReleases';

/** A release without a promotion. */
export interface ExternalRelease extends RecordedRun {
  outcome: ReleaseOutcome;
}

/**
 * Lists the runs that have no promotion, with their outcomes.
 *
 * @param runs - newest first
 */
export function listExternalReleases(
  runs: RecordedRun[],
  stages: BoardStage[],
  freightById: ReadonlyMap<string, FreightWithStatus>,
): ExternalRelease[] {
  const current = stages.flatMap(stage => stage.current);
  return runs.flatMap(({ run, external }, index) => {
    if (run.promotionId) {
      return [];
    }
    // Prefer the board's record of the release: it includes a commit that was
    // identified only after the timeline entry was written.
    const stay = current.find(
      it =>
        it.stage === run.stage &&
        it.freight === run.freight &&
        it.since === run.startedAt,
    );
    const later = runs.slice(0, index).filter(it => it.run.stage === run.stage);
    const mark = freightById.get(run.freight)?.status.rolledBackFrom?.[
      run.stage
    ];
    // A version loses its mark when it is verified again, but the timeline keeps the rollback.
    const isRolledBack =
      later.at(-1)?.external?.rolledBack === run.freight ||
      (mark !== undefined &&
        mark.at >= run.startedAt &&
        !later.some(
          it => it.run.freight === run.freight && it.run.startedAt <= mark.at,
        ));
    const outcome = releaseOutcome({
      promotion: { phase: 'Succeeded' },
      run,
      rollback: isRolledBack ? {} : undefined,
    });
    return { run, external: stay?.external ?? external, outcome };
  });
}
