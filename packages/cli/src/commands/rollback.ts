import { memberDecisions } from '@promotions/backstage-plugin-promotions-common/engine';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { releaseStages } from '../release/releaseStages';
import { CommonOptions, findStage, runSession } from './session';

interface Options extends CommonOptions {
  force?: boolean;
  wait?: boolean;
  request?: boolean;
  dryRun?: boolean;
  reason?: string;
}

export function run(
  [pipeline, stage, version]: string[],
  options: Options,
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async session => {
    const { client } = session;
    const board = await client.getBoard(pipeline);
    const { rollback, noWayBack, promotion } = findStage(board, stage);
    if (promotion?.problem && !version) {
      throw new CliError(
        'refused',
        `A rollback would wait for the running promotion to ${stage}, which is ${promotion.problem.kind}. Abort it with the abort command, and then roll back.`,
      );
    }
    const lastGood = rollback ? memberDecisions(rollback) : [];
    const names = version ? [version] : lastGood.map(({ freight }) => freight);
    if (names.length === 0) {
      throw new CliError(
        'refused',
        noWayBack?.message ??
          `${stage} has no earlier good version. Specify the version to roll back to.`,
      );
    }
    const members = await Promise.all(
      names.map(name => client.getFreight(pipeline, name)),
    );
    return releaseStages(session, [{ stage, mode: 'rollback' }], {
      ...options,
      members,
    });
  });
}
