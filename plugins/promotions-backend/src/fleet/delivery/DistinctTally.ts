import { addTally, emptyTally } from '../../planner/delivery/figures';
import { StageTally } from '../../database/delivery/DeploymentStore';

/**
 * A sum that counts a release once, even if several pipelines have observed it. The releases
 * of a subject (see `listSubjects`) count only in the first pipeline that adds that subject.
 */
export class DistinctTally {
  readonly sum = emptyTally();
  /** Pipeline IDs by subject. */
  readonly #countedIn = new Map<string, string>();

  /** @returns false for a duplicate. A promotion is never one. */
  add(tally: StageTally): boolean {
    const { pipelineId, shared } = tally;
    const isCounted = (subject: string) =>
      (this.#countedIn.get(subject) ?? pipelineId) !== pipelineId;
    if (shared?.isExternal && shared.subjects.some(isCounted)) {
      return false;
    }
    shared?.subjects.forEach(it => this.#countedIn.set(it, pipelineId));
    addTally(this.sum, tally);
    return true;
  }
}

/** Orders shared deployments for adding: promotions first, then older pipelines. */
export function compareShared(a: StageTally, b: StageTally): number {
  return (
    Number(a.shared?.isExternal) - Number(b.shared?.isExternal) ||
    a.pipelineId.localeCompare(b.pipelineId, 'en')
  );
}
