import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  describeMissingArtifacts,
  displayVersion,
  listMissingArtifacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Io } from '../io';
import { promotionTargets, releaseStages } from '../release/releaseStages';
import {
  CommonOptions,
  findPromotableStage,
  findStage,
  runSession,
  versionSummary,
} from './session';
import { VersionOptions, versionRequest } from './versionRequest';
import { deriveVersion } from './deriveVersion';

interface Options extends CommonOptions, VersionOptions {
  from?: string;
  promoteTo?: string;
  waitFor?: string;
  reason?: string;
}

export async function run(
  [pipeline]: string[],
  options: Options,
  io: Io,
): Promise<number> {
  const { promoteTo, waitFor, reason } = options;
  const request = await versionRequest(options, io);
  // An empty `--promote-to`, such as from an unset shell variable, must fail as an
  // unknown stage instead of being ignored.
  const targets = promoteTo === undefined ? [] : promotionTargets(promoteTo);
  if (waitFor !== undefined) {
    targets.push({ stage: waitFor, mode: 'observe' });
  }
  return runSession(pipeline, options, io, async session => {
    const { client, progress, result } = session;
    // Check the stage names before creating the version. A policy may promote it at
    // once, even if the command then fails on a mistyped name.
    if (targets.length > 0) {
      const board = await client.getBoard(pipeline);
      for (const { stage, mode } of targets) {
        (mode === 'observe' ? findStage : findPromotableStage)(board, stage);
      }
    }
    const base =
      options.from && (await client.getFreight(pipeline, options.from));
    const freight = await client.createFreight(
      pipeline,
      base ? deriveVersion(base, request) : request,
    );
    Object.assign(result, versionSummary(freight));
    const message = describeCreation(freight);
    if (targets.length === 0) {
      return message;
    }
    progress.note(message);
    const members = [freight];
    return releaseStages(session, targets, { members, reason, wait: true });
  });
}

function describeCreation(freight: Freight): string {
  const subject = `Version ${displayVersion(freight)}`;
  if (freight.withdrawn) {
    return `${subject} was removed at source. ${freight.withdrawn.reason}`;
  }
  const missing = listMissingArtifacts(freight);
  return missing.length > 0
    ? `${subject} is created. ${describeMissingArtifacts(missing)}`
    : `${subject} is available.`;
}
