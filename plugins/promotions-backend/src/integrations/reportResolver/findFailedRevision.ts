import {
  PipelineSnapshot,
  reportAbout,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { acceptDeployment } from '../../planner/pass/deployments/accept';

/**
 * Selects, from the revisions that may have failed, the one whose freight the
 * target is expected to deploy. A suspected revision never causes drift or
 * creates freight.
 */
export function findFailedRevision(
  snapshot: PipelineSnapshot,
  { stage, target }: { stage: string; target: string },
  suspects: string[],
  now: Date,
): string | undefined {
  const state = snapshot.targets.find(
    item => item.stage === stage && item.target === target,
  );
  const candidates = suspects.flatMap(revision => {
    const { about, creates } = acceptDeployment({
      snapshot: { ...snapshot, targets: [] },
      event: {
        id: '',
        at: now.toISOString(),
        stage,
        target,
        revision,
        phase: 'Failed',
      },
      sender: '',
      now,
    });
    return about?.freight && !creates
      ? [
          {
            ...about,
            revision,
            phase: state && reportAbout(state, about.freight)?.phase,
          },
        ]
      : [];
  });
  // A known failure explains this one, so do not blame the rollback's freight.
  if (candidates.some(({ phase }) => phase === 'Failed')) {
    return undefined;
  }
  const awaited = candidates.filter(
    ({ drift, phase }) => !drift && phase !== 'Succeeded',
  );
  return new Set(awaited.map(({ freight }) => freight)).size === 1
    ? awaited[0].revision
    : undefined;
}
