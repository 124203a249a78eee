import {
  Board,
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeDeparture,
  displayVersion,
  isLiveRequest,
  isOpen,
  isRejection,
  isRollbackPromotion,
  listDepartures,
  memberDecisions,
  personName,
  whyNameVersion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { releaseStages } from '../release/releaseStages';
import {
  boardFreight,
  CommonOptions,
  findPromotableStage,
  runSession,
  Session,
  versionArgument,
} from './session';

interface Options extends CommonOptions {
  force?: boolean;
  mark?: boolean;
  sourceHead?: boolean;
  wait?: boolean;
  request?: boolean;
  reason?: string;
}

export function run(
  [pipeline, name, version]: string[],
  options: Options,
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async session => {
    const { client } = session;
    const board = await client.getBoard(pipeline);
    const stage = findPromotableStage(board, name);
    const names = version ? [version] : findWayBack(session, board, stage);
    const members = await Promise.all(
      names.map(each => client.getFreight(pipeline, each)),
    );
    noteDepartures(session, board, stage, members[0].id);
    if (!version) {
      // A failure to explain must not prevent the rollback.
      await noteSkipped(session, board, stage, members[0]).catch(() => {});
    }
    const { promotion } = stage;
    if (promotion?.problem && !version && !isRollbackPromotion(promotion)) {
      await assertSuperseded(session, stage, names);
    }
    return releaseStages(session, [{ stage: name, mode: 'rollback' }], {
      ...options,
      members,
    });
  });
}

/** Says how the earlier versions left the stage, down to the one that the rollback returns to. */
function noteDepartures(
  { progress }: Session,
  board: Board,
  stage: BoardStage,
  lastId?: string,
) {
  const all = listDepartures(stage, board.freight);
  const last = all.findIndex(it => it.freight.id === lastId);
  for (const it of lastId ? all.slice(0, last + 1) : all) {
    progress.note(`${displayVersion(it.freight)} ${describeDeparture(it)}.`);
  }
}

/** Names the later versions that the way back skips, because they were rejected or removed. */
async function noteSkipped(
  { client, pipeline, progress }: Session,
  board: Board,
  stage: BoardStage,
  target: Freight,
) {
  if (stage.current.some(({ freight }) => freight === target.id)) {
    return;
  }
  const departed = listDepartures(stage, board.freight)
    .map(({ freight }) => freight)
    .filter(({ origin }) => origin === target.origin);
  for (const freight of departed) {
    if (freight.id === target.id) {
      return;
    }
    const query = { stage: stage.name, freight: freight.id };
    const [decision] = (await client.getDecisions(pipeline, query)).items;
    const cause =
      decision.requirements.filter(isOpen).find(isRejection) ??
      decision.warnings?.find(({ kind }) => kind === 'withdrawn');
    if (cause) {
      progress.note(`Skipping ${displayVersion(freight)}. ${cause.message}`);
    }
  }
}

/** Returns the last good version, or that of a rollback which the command joins. */
function findWayBack(
  session: Session,
  board: Board,
  stage: BoardStage,
): string[] {
  const { progress, pipeline } = session;
  const { name, rollback, noWayBack, promotion, queue } = stage;
  const doubt = whyNameVersion(stage);
  if (doubt) {
    noteDepartures(session, board, stage);
    throw new CliError(
      'refused',
      `${doubt}\nRun: promotions rollback ${pipeline} ${name} <version>`,
    );
  }
  if (rollback) {
    const open = [promotion, ...queue.filter(isLiveRequest)].find(
      it => isRollbackPromotion(it) && it?.freight.includes(rollback.freight),
    );
    if (open) {
      progress.note(
        `Joining the rollback that ${personName(open.requestedBy)} requested.`,
      );
    }
    return memberDecisions(rollback).map(({ freight }) => freight);
  }
  if (!noWayBack?.rollback) {
    throw new CliError(
      'refused',
      noWayBack?.message ??
        `${name} has no earlier good version. Specify the version to roll back to.`,
    );
  }
  const further = boardFreight(board).find(it => it.id === noWayBack.freight);
  const version = further ? versionArgument(further) : '<version>';
  progress.note(noWayBack.message);
  progress.note(
    `To go further: promotions rollback ${pipeline} ${name} ${version}`,
  );
  return noWayBack.rollback.freight;
}

/** @throws CliError if the rollback would queue behind a promotion that is stuck */
async function assertSuperseded(
  { client, pipeline }: Session,
  { name: stage, promotion }: BoardStage,
  [freight, ...others]: string[],
) {
  const { effect, decision } = await client.createPromotion(pipeline, {
    stage,
    freight,
    with: others.length > 0 ? others : undefined,
    rollback: true,
    request: true,
    dryRun: true,
  });
  if (!effect?.supersedes && decision.verdict === 'Eligible') {
    throw new CliError(
      'refused',
      `A rollback would wait for the running promotion to ${stage}, which is ${promotion?.problem?.kind}. Abort it with the abort command, and then roll back.`,
    );
  }
}
