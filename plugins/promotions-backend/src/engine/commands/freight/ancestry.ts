import { ServiceUnavailableError } from '@backstage/errors';
import {
  Artifact,
  Freight,
  repositoryName,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { freightId } from '../../../planner/versions/freightId';
import {
  haveEqualRanks,
  originOrder,
} from '../../../planner/versions/placement';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/** Builds finish out of order only if they overlap, so few versions are compared. */
const MAX_COMPARED = 10;

type Build = Pick<Freight, 'id' | 'artifacts' | 'createdBy'>;

/** Whether the artifacts name a commit that has no position in a watched branch. */
export function hasUnorderedCommit(
  artifacts: Array<Pick<Artifact, 'kind' | 'order'>>,
): boolean {
  return artifacts.some(it => it.kind === 'commit' && !it.order);
}

/**
 * Compares the commits of a new build with those of its origin's newest versions. Of two
 * merges, the first can be built last, and its hash as a tag says nothing about the order.
 * A repository that the pipeline may not read orders nothing.
 *
 * @param earlier - the artifacts of versions that are created in the same write, oldest first
 * @returns the `ancestry` for `withMadeAt`
 * @throws ServiceUnavailableError during an outage of git, because a version keeps its position for good
 */
export async function readAncestry(
  access: PipelineAccess,
  snapshot: EngineSnapshot,
  draft: { origin: string; artifacts: Artifact[]; createdBy: string },
  earlier: Artifact[][],
): Promise<Map<string, number>> {
  const origin = snapshot.pipeline.origins.find(it => it.name === draft.origin);
  const ancestry = new Map<string, number>();
  if (!['Auto', 'Version'].includes(origin?.order ?? 'Auto')) {
    return ancestry;
  }
  const batch = earlier.map(artifacts => ({
    ...draft,
    id: freightId(draft.origin, artifacts),
    artifacts,
  }));
  const stored = snapshot.freight
    .filter(
      it => declaredOrigin(it) === draft.origin && !it.withdrawn?.retractedBy,
    )
    .sort(compareFreight);
  const others: Build[] = [...batch.reverse(), ...stored]
    .slice(0, MAX_COMPARED)
    .filter(it => haveEqualRanks(draft, it, originOrder(origin)));
  for (const other of others) {
    const sign = await compareCommits(
      access,
      snapshot,
      other.artifacts,
      draft.artifacts,
    );
    ancestry.set(other.id, sign ?? 0);
    // The stored versions are in order, so the first ancestor among them ends the search.
    if (sign === undefined || (sign > 0 && !batch.some(it => it === other))) {
      break;
    }
  }
  return ancestry;
}

/** @returns 1 if `to` only moves forward, -1 if it only goes back, and undefined if that is unknown */
async function compareCommits(
  { comparer }: PipelineAccess,
  snapshot: EngineSnapshot,
  from: Artifact[],
  to: Artifact[],
): Promise<number | undefined> {
  const directions = new Set<string>();
  for (const after of to) {
    const before = from.find(
      it => it.kind === 'commit' && it.name === after.name,
    );
    if (
      after.kind === 'commit' &&
      before?.kind === 'commit' &&
      before.commit !== after.commit &&
      repositoryKey(before.repository) === repositoryKey(after.repository)
    ) {
      const { repository } = after;
      const request = { repository, from: before.commit, to: after.commit };
      const result = await comparer?.compare({
        snapshot,
        ...request,
        limit: 1,
      });
      if (!result || 'message' in result) {
        if (result?.transient || result?.unfinished) {
          throw new ServiceUnavailableError(
            `The commits of ${repositoryName(repository)} decide the order of versions, and cannot be read now. Try again later.`,
          );
        }
        return undefined;
      }
      directions.add(result.direction);
    }
  }
  const only = directions.size === 1 && [...directions][0];
  return Number(only === 'forward') - Number(only === 'back');
}
