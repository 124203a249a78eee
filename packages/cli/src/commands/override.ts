import { CliError } from '../exitCodes';
import { Io } from '../io';
import { CommonOptions, findStage, runSession } from './session';

/** The server shortens it to the longest override that it allows. */
const NO_EXPIRY = '9999-01-01T00:00:00Z';

export function run(
  [pipeline, stage]: string[],
  options: CommonOptions & { reason: string },
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async ({ client, result }) => {
    const { promotion } = findStage(await client.getBoard(pipeline), stage);
    const gates = promotion?.progress?.mergeBlockers?.map(({ gate }) => gate);
    if (!promotion || !gates) {
      throw new CliError(
        'refused',
        `No freeze or window blocks a pull request for ${stage}.`,
      );
    }
    const [freight, ...others] = promotion.freight;
    result.overrides = await client.overrideGates(pipeline, {
      stage,
      freight,
      with: others.length > 0 ? others : undefined,
      gates,
      reason: options.reason,
      promotionId: promotion.id,
      expiresAt: NO_EXPIRY,
    });
    return `Overrode ${gates.join(
      ', ',
    )}. The pull request for ${stage} can be merged.`;
  });
}
