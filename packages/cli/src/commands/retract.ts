import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { Io } from '../io';
import { CommonOptions, runSession, versionSummary } from './session';

export function run(
  [pipeline, version]: string[],
  options: CommonOptions & { reason?: string },
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async ({ client, result }) => {
    const freight = await client.getFreight(pipeline, version);
    await client.retractFreight(pipeline, {
      freight: freight.id,
      reason: options.reason,
    });
    Object.assign(result, versionSummary(freight));
    return `Retracted ${displayVersion(freight)}. Stages that run it keep it until another version is promoted.`;
  });
}
