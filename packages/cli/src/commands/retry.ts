import {
  Promotion,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/internal';
import { randomUUID } from 'node:crypto';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { warnOfOverwrite } from '../release/overwrite';
import { blockingWarnings, refusal } from '../release/prospects';
import { readStage } from '../release/readStage';
import { releaseStages } from '../release/releaseStages';
import { CommonOptions, findStage, runSession, Session } from './session';

interface Options extends CommonOptions {
  wait?: boolean;
  request?: boolean;
  force?: boolean;
  reason?: string;
}

/** Retries the last promotion that ran in a stage. The backend decides at which step it continues. */
export function run([pipeline, name]: string[], options: Options, io: Io) {
  return runSession(pipeline, options, io, async session => {
    const { client } = session;
    const { wait, request, force, reason } = options;
    const stage = findStage(await client.getBoard(pipeline), name).name;
    const { items } = await client.listPromotions(pipeline, { stage });
    const last = items.find(it => !isUnstartedRequest(it));
    if (!last) {
      throw new CliError('refused', `${stage} has no promotion to retry.`);
    }
    if (!force) {
      await assertNoWarning(session, last);
    }
    const created = await client
      .retryPromotion(
        last.id,
        { request: wait || request, reason, force },
        { idempotencyKey: randomUUID() },
      )
      .catch(async error => {
        if (error instanceof PromotionRefusedError) {
          const view = await readStage(session, stage, last.freight[0]);
          throw refusal(view, error.decision, error.message, false);
        }
        throw error;
      });
    warnOfOverwrite(session, created);
    const members = await Promise.all(
      last.freight.map(id => client.getFreight(pipeline, id)),
    );
    return releaseStages(session, [{ stage, mode: 'observe' }], {
      wait,
      request,
      members,
      promotionId: created.promotion!.id,
    });
  });
}

/** Refuses what `promote` or `rollback` would refuse without `--force`. */
async function assertNoWarning(session: Session, last: Promotion) {
  const views = await Promise.all(
    last.freight.map(id => readStage(session, last.stage, id)),
  );
  const [warning] = views.flatMap(it =>
    blockingWarnings(it, isRollbackPromotion(last)),
  );
  if (warning) {
    throw new CliError(
      'refused',
      `${warning.message} To release it anyway, use retry --force.`,
      { decision: views[0].decision },
    );
  }
}

/** Whether a request is still pending, or was withdrawn while it was. */
function isUnstartedRequest({ phase, startedAt }: Promotion): boolean {
  return !startedAt && (phase === 'Pending' || phase === 'Aborted');
}
