import {
  BoardStage,
  LogLine,
  LogPage,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isReleaseInProgress,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { Io, print, printJson } from '../io';
import { CommonOptions, findStage, runSession, Session } from './session';

const POLL_INTERVAL_MS = 1000;

interface Options extends CommonOptions {
  follow?: boolean;
}

export function run(
  [pipeline, stage, version]: string[],
  options: Options,
  io: Io,
): Promise<number> {
  return runSession(pipeline, options, io, async session => {
    const { client, progress } = session;
    const cursors = new Map<string, string | undefined>();
    const finished = new Set<string>();

    const printNewLines = async (
      id: string,
      read: (query: { cursor?: string }) => Promise<LogPage>,
      sourceOf: (line: LogLine) => string,
    ) => {
      while (!finished.has(id)) {
        const page = await read({ cursor: cursors.get(id) });
        cursors.set(id, page.cursor ?? cursors.get(id));
        progress.clear();
        page.items.forEach(it => printLine(io, options, sourceOf(it), it));
        if (page.ended) {
          finished.add(id);
        } else if (page.items.length === 0) {
          return;
        }
      }
    };

    const printTasks = async (tasks: Array<{ id: string; name: string }>) => {
      for (const { id, name } of tasks) {
        const read = (query: object) => client.getTaskLog(id, query);
        await printNewLines(id, read, () => name);
      }
    };

    const view = await readStage(session, stage);
    // An external release has no promotion, so only its tasks have logs.
    const external = await findExternalRun(session, view, version);
    while (external) {
      const { tasks, state, message } = await client.getRun(external.id);
      await printTasks(tasks);
      if (!options.follow || state !== 'Progressing') {
        progress.note(`Release in ${stage}: ${state}. ${message}`.trim());
        return undefined;
      }
      await io.sleep(POLL_INTERVAL_MS);
    }
    const promotionId = await findPromotion(session, view, version);
    for (;;) {
      // Read the state first, so that no line is written after the last poll.
      const promotion = await client.getPromotion(promotionId);
      await printNewLines(
        promotionId,
        query => client.getPromotionLog(promotionId, query),
        line => stepName(promotion.steps[line.step]),
      );
      await printTasks(promotion.tasks);
      const { state = 'Waiting', message = '' } = promotion.outcome ?? {};
      if (!options.follow || !isReleaseInProgress(state)) {
        const noun = isRollbackPromotion(promotion) ? 'Rollback' : 'Promotion';
        progress.note(`${noun} ${promotionId}: ${state}. ${message}`.trim());
        return undefined;
      }
      await io.sleep(POLL_INTERVAL_MS);
    }
  });
}

async function readStage({ client, pipeline }: Session, name: string) {
  return findStage(await client.getBoard(pipeline), name);
}

/** Returns the run of an external stage, unless it is that of another version. */
async function findExternalRun(
  { client, pipeline }: Session,
  { external, run: latest }: BoardStage,
  version: string | undefined,
) {
  // If the stage has only recently become external, its latest run can still belong to
  // a promotion.
  if (!external || !latest || latest.promotionId) {
    return undefined;
  }
  const wanted = version && (await client.getFreight(pipeline, version));
  return !wanted || wanted.id === latest.freight ? latest : undefined;
}

/** Finds the version's latest promotion, or else the stage's. */
async function findPromotion(
  { client, pipeline }: Session,
  { name: stage, promotion, lastPromotion, queue }: BoardStage,
  version: string | undefined,
): Promise<string> {
  const latest = promotion ?? lastPromotion ?? queue[0];
  if (!version && latest) {
    return latest.id;
  }
  if (version) {
    const { id } = await client.getFreight(pipeline, version);
    let cursor: string | undefined;
    do {
      const page = await client.listPromotions(pipeline, { stage, cursor });
      const found = page.items.find(({ freight }) => freight.includes(id));
      if (found) {
        return found.id;
      }
      cursor = page.nextCursor;
    } while (cursor);
  }
  const subject = version ? `${version} has not` : 'Nothing has';
  throw new CliError('usage', `${subject} been promoted to ${stage}.`);
}

function stepName(step: StepRecord | undefined): string {
  return step?.name ?? step?.uses ?? 'promotion';
}

function printLine(io: Io, options: Options, source: string, line: LogLine) {
  if (options.json) {
    printJson(io.stdout, { source, ...line }, 0);
    return;
  }
  const prefix = `${line.at} ${line.level.padEnd(5)} [${source}]`;
  for (const text of line.message.trimEnd().split('\n')) {
    print(io.stdout, `${prefix} ${text}`);
  }
}
