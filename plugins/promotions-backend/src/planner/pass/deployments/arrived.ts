import {
  isFileHash,
  versionScorer,
  PipelineSnapshot,
  PromotedRevision,
  desiredStatesOf,
  reportAbout,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TargetState } from '@promotions/backstage-plugin-promotions-common';
import { promotedRevisionsFor } from './resolveRevision';

/**
 * Returns the revision that a promotion recorded for a target if the promotion
 * changed nothing, so that no deployment will be reported. Undefined if it
 * changed something or recorded no revision.
 */
export function hasArrived(
  snapshot: Pick<PipelineSnapshot, 'left'>,
  place: { stage: { name: string }; target: string },
  promotionId: string,
): PromotedRevision | undefined {
  const own = promotedRevisionsFor(snapshot, place).filter(
    item => item.promotionId === promotionId,
  );
  return own.every(({ unchanged }) => unchanged) ? own[0] : undefined;
}

/**
 * Whether the revision was written by an earlier promotion that the target has
 * not deployed yet. In that case, an unchanged write does not mean that it is
 * running.
 */
export function isAwaitingDeployment(
  snapshot: Pick<PipelineSnapshot, 'left'>,
  place: { stage: { name: string }; target: string },
  { repository, branch }: PromotedRevision,
  state: TargetState | undefined,
): boolean {
  const writes = promotedRevisionsFor(snapshot, place).filter(
    item => item.repository === repository && item.branch === branch,
  );
  const change = writes.find(({ unchanged }) => !unchanged);
  if (!change || (state && state.freight === undefined)) {
    return false;
  }
  const since = writes.slice(0, writes.indexOf(change) + 1);
  return !since.some(({ freight }) => state && reportAbout(state, freight));
}

/**
 * Whether the version fields do not name what the target last reported. A
 * promotion that found them already set, as by a person, has then not arrived.
 */
export function reportsOtherVersion(
  snapshot: PipelineSnapshot,
  state: TargetState,
  origin: string,
): boolean {
  const report = state.reports?.find(it => it.origin === origin) ?? state;
  const reported = snapshot.freight.find(({ id }) => id === report.freight);
  return desiredStatesOf(snapshot, state.stage)
    .filter(
      ({ target = state.target, error }) => target === state.target && !error,
    )
    .flatMap(({ fields }) => fields)
    .filter(field => field.origin === origin && !isFileHash(field))
    .some(
      ({ value = '' }) =>
        !reported ||
        (reported.origin === origin && !versionScorer(value)(reported)),
    );
}
