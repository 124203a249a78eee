import { DependencyState, Requirement } from '../../model';
import { describeAbsentComponent } from '../gates/dependency';

/**
 * Returns a requirement's message without the names of other pipelines, for
 * text that is stored or shown to anyone who can view the stage. Lock holders
 * and dependencies appear only in the decision, which is filtered by
 * permission.
 */
export function localRequirementMessage(requirement: Requirement): string {
  const { kind, status, details = {}, message } = requirement;
  const isOpen = status === 'Waiting' || status === 'Unmet';
  if (kind === 'lock' && isOpen) {
    return `Waiting for lock ${details.lock}.`;
  }
  if (kind === 'dependency' && isOpen && !details.awaitsTrain) {
    // A component that is missing from the catalog can be named, because its name comes from
    // this entity's own relation and reveals nothing about another pipeline.
    const absent = (
      details.dependencies as DependencyState[] | undefined
    )?.find(it => it.inCatalog);
    if (absent) {
      return describeAbsentComponent(absent);
    }
    const subject = `related entities (${details.relation})`;
    return status === 'Waiting'
      ? `Waiting for a promotion to ${details.stage} in ${subject}.`
      : `${details.stage} is not ready in ${subject}.`;
  }
  return message;
}
