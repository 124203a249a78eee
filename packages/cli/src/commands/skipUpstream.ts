import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { Io } from '../io';
import {
  CommonOptions,
  findPromotableStage,
  runSession,
  versionSummary,
} from './session';

export function run(
  [pipeline, stage, version]: string[],
  options: CommonOptions & { reason?: string },
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async ({ client, result }) => {
    findPromotableStage(await client.getBoard(pipeline), stage);
    const freight = await client.getFreight(pipeline, version);
    await client.clearFreight(pipeline, {
      stage,
      freight: freight.id,
      reason: options.reason,
    });
    Object.assign(result, { stage, ...versionSummary(freight) });
    return `${displayVersion(freight)} may skip the stages before ${stage}. Its other requirements still apply.`;
  });
}
