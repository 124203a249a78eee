import { BoardStage, StageReadiness } from '../../api/schemas';

/** The names under which pages and the command line list the checks of a stage's readiness. */
export const READINESS_TITLES: Partial<Record<string, string>> = {
  grant: 'Grant',
  credentials: 'Credentials',
  annotations: 'Annotations',
  file: 'File and key',
  steps: 'Steps',
  version: 'Next version',
  environment: 'Environment',
};

/** Whether the stage accepts promotions, but has not yet received a version through one. */
export function awaitsFirstPromotion(stage: BoardStage): boolean {
  return (
    !stage.controlFlow &&
    !stage.external &&
    stage.lastPromotion?.phase !== 'Succeeded' &&
    !stage.current.some(it => it.promotionId)
  );
}

/** Describes the open items that would make a promotion fail, or miss its workloads. */
export function describeObstacles({ items }: StageReadiness): string {
  return items
    .filter(it => it.status === 'open')
    .filter(it =>
      ['grant', 'credentials', 'annotations', 'file'].includes(it.check),
    )
    .map(it => it.message)
    .join(' ');
}
