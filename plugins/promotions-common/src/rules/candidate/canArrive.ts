import { FreightWithStatus, Stage } from '../../model';
import { compareFreight, requestFor } from '../../versions';
import { requiredUpstreams } from '../availability/strategy';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

/** Whether the freight can still reach the stage without a downgrade upstream. */
export function canArrive(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): boolean {
  const { verifiedIn, clearedFor } = freight.status;
  // Results by stage, because several paths through the pipeline can lead to the same stage.
  const cache = new Map<string, boolean>();

  function canEnter(next: Stage): boolean {
    const sources = requestFor(next, freight)?.sources;
    if (!sources) {
      return false;
    }
    const { direct, stages, availabilityStrategy } = sources;
    return (
      direct ||
      Object.hasOwn(verifiedIn, next.name) ||
      Object.hasOwn(clearedFor, next.name) ||
      stages.filter(canPass).length >=
        requiredUpstreams(availabilityStrategy, stages.length)
    );
  }

  function canPass(name: string): boolean {
    if (Object.hasOwn(verifiedIn, name)) {
      return true;
    }
    if (!cache.has(name)) {
      const upstream = index.stage(name);
      const current = index.currentFreight(name, freight.origin);
      const runsNewer = current && compareFreight(current, freight) < 0;
      cache.set(name, !!upstream && !runsNewer && canEnter(upstream));
    }
    return cache.get(name)!;
  }

  return canEnter(stage);
}
