import { LoggerService } from '@backstage/backend-plugin-api';
import { Comparer } from './Comparer';
import { ChangesAccess } from './freightChanges';
import { promotionChanges } from './promotionChanges';
import { FollowUpWork } from '../../engine/PipelineAccess';

/**
 * Stores the source commits of promotions that have just started, while the
 * repository still has them. Never throws: the first request for the changes
 * repeats a read that failed.
 */
export async function recordSourceChanges(
  parts: Omit<ChangesAccess, 'comparer'> & {
    comparer: Pick<Comparer, 'compareInBackground'>;
    logger: LoggerService;
  },
  { snapshot, started }: FollowUpWork,
): Promise<void> {
  const { access, forgeOf, comparer, logger } = parts;
  const hasCommit = (id: string) =>
    snapshot.freight
      .find(freight => freight.id === id)
      ?.artifacts.some(({ kind }) => kind === 'commit');
  for (const { id } of started.filter(({ freight }) =>
    freight.some(hasCommit),
  )) {
    await promotionChanges(
      {
        access,
        forgeOf,
        comparer: { compare: request => comparer.compareInBackground(request) },
      },
      id,
    ).catch(error =>
      logger.warn(`Failed to store the commits of promotion ${id}`, error),
    );
  }
}
