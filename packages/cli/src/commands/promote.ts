import { CliError } from '../exitCodes';
import { Io } from '../io';
import { promotionTargets, releaseStages } from '../release/releaseStages';
import { CommonOptions, findPromotableStage, runSession } from './session';

interface Options extends CommonOptions {
  with?: string[];
  force?: boolean;
  mark?: boolean;
  sourceHead?: boolean;
  wait?: boolean;
  request?: boolean;
  reason?: string;
  plan?: string;
}

export function run(
  [pipeline, stages, version]: string[],
  options: Options,
  io: Io,
): Promise<number> {
  const targets = promotionTargets(stages);
  if (targets.length > 1 && !options.wait) {
    throw new CliError('usage', 'Several stages require --wait.');
  }
  if (targets.length > 1 && options.plan) {
    throw new CliError('usage', '--plan requires a single stage.');
  }
  return runSession(pipeline, options, io, async session => {
    const { client } = session;
    const board = await client.getBoard(pipeline);
    targets.forEach(({ stage }) => findPromotableStage(board, stage));
    const members = await Promise.all(
      [version, ...(options.with ?? [])].map(name =>
        client.getFreight(pipeline, name),
      ),
    );
    return releaseStages(session, targets, { ...options, members });
  });
}
