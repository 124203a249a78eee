import {
  displayVersion,
  findingsOf,
  findSuperseded,
  isOpen,
  memberDecisions,
  promotionPhrase,
  setNameIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { warnOfLikelyFailure } from '../release/likelyFailure';
import { readStage, VersionInStage } from '../release/readStage';
import { findingText } from './findingText';
import {
  boardFreight,
  CommonOptions,
  runSession,
  Session,
  versionSummary,
} from './session';

interface Options extends CommonOptions {
  gate?: string;
  comment?: string;
  plan?: string;
  reject?: boolean;
}

export function run(
  [pipeline, stage, version]: string[],
  options: Options,
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async session => {
    const view = await readStage(session, stage, version);
    const { freight } = view;
    const { gate = onlyGate(view), comment, plan, reject } = options;
    if (!reject) {
      warnOfClosedPullRequest(session, view);
      const { overwrites } = view.decision;
      if (overwrites) {
        session.progress.note(
          `Warning: ${overwrites} The promotion overwrites it.`,
        );
      }
      await warnOfLikelyFailure(session, view.stage, findRequested(view).ids);
    }
    const decision = await session.client.approve(pipeline, {
      stage,
      freight: freight.id,
      gate,
      decision: reject ? 'reject' : 'approve',
      comment,
      plan,
    });
    Object.assign(session.result, versionSummary(freight), { gate, decision });
    const verb = reject ? 'Rejected' : 'Approved';
    return [
      `${verb} ${displayVersion(freight)} for ${stage} at ${gate}.`,
      ...decision.requirements.filter(isOpen).map(({ message }) => message),
      ...findingsOf(view.stage)
        .filter(it => it.kind === 'requestOutdated')
        .filter(it => it.freight.includes(freight.id))
        .map(findingText),
    ].join('\n');
  });
}

/** Returns the request for the version, if there is one, and the freight that would be promoted. */
function findRequested({ stage, freight, decision }: VersionInStage) {
  const request = stage.queue.find(it => it.freight.includes(freight.id));
  const ids =
    request?.freight ?? memberDecisions(decision).map(it => it.freight);
  return { request, ids };
}

function warnOfClosedPullRequest({ progress }: Session, view: VersionInStage) {
  const { board, stage, freight } = view;
  const records = { ...stage, freight: [freight, ...boardFreight(board)] };
  const { request, ids } = findRequested(view);
  const running = findSuperseded(records, ids, request);
  if (running) {
    const name = setNameIn(records, running.freight);
    const stopped = promotionPhrase(running, name, stage.name);
    progress.note(
      `Warning: When this starts, it stops the ${stopped} and closes its pull request.`,
    );
  }
}

/** Returns the only open approval, or else the only approval. */
function onlyGate({ stage, freight, decision }: VersionInStage): string {
  const approvals = [decision, ...(stage.asks ?? []).flatMap(memberDecisions)]
    .filter(member => member.freight === freight.id)
    .flatMap(member => member.requirements)
    .filter(({ kind }) => kind === 'approval');
  const open = approvals.filter(isOpen);
  const ids = (open.length > 0 ? open : approvals).map(({ id }) => id);
  if (ids.length === 0) {
    const version = displayVersion(freight);
    throw new CliError(
      'refused',
      `${version} needs no approval for ${stage.name}.`,
    );
  }
  if (ids.length > 1) {
    throw new CliError(
      'usage',
      `${stage.name} has several approvals. Set --gate to one of: ${ids.join(
        ', ',
      )}.`,
    );
  }
  return ids[0];
}
