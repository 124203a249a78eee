import { CliError } from '../exitCodes';
import { Io } from '../io';
import { releaseStages } from '../release/releaseStages';
import { CommonOptions, findStage, runSession } from './session';

interface Options extends CommonOptions {
  wait?: boolean;
  request?: boolean;
  reason?: string;
}

/** Retries the latest promotion of a stage. The backend decides at which step it continues. */
export function run([pipeline, name]: string[], options: Options, io: Io) {
  return runSession(pipeline, options, io, async session => {
    const { client } = session;
    const { wait, request, reason } = options;
    const stage = findStage(await client.getBoard(pipeline), name).name;
    const { items } = await client.listPromotions(pipeline, {
      stage,
      limit: 1,
    });
    const [latest] = items;
    if (!latest) {
      throw new CliError('refused', `${stage} has no promotion to retry.`);
    }
    await client.retryPromotion(latest.id, { request, reason });
    const members = await Promise.all(
      latest.freight.map(id => client.getFreight(pipeline, id)),
    );
    return releaseStages(session, [{ stage, mode: 'observe' }], {
      wait,
      request,
      members,
    });
  });
}
