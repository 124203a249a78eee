import {
  Promotion,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import { randomUUID } from 'node:crypto';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { refusal } from '../release/prospects';
import { readStage } from '../release/readStage';
import { releaseStages } from '../release/releaseStages';
import { CommonOptions, findStage, runSession } from './session';

interface Options extends CommonOptions {
  wait?: boolean;
  request?: boolean;
  reason?: string;
}

/** Retries the last promotion that ran in a stage. The backend decides at which step it continues. */
export function run([pipeline, name]: string[], options: Options, io: Io) {
  return runSession(pipeline, options, io, async session => {
    const { client } = session;
    const { wait, request, reason } = options;
    const stage = findStage(await client.getBoard(pipeline), name).name;
    const { items } = await client.listPromotions(pipeline, { stage });
    const last = items.find(it => !isUnstartedRequest(it));
    if (!last) {
      throw new CliError('refused', `${stage} has no promotion to retry.`);
    }
    const { promotion } = await client
      .retryPromotion(
        last.id,
        { request: wait || request, reason },
        { idempotencyKey: randomUUID() },
      )
      .catch(async error => {
        if (error instanceof PromotionRefusedError) {
          const view = await readStage(session, stage, last.freight[0]);
          throw refusal(view, error.decision, error.message, false);
        }
        throw error;
      });
    const members = await Promise.all(
      last.freight.map(id => client.getFreight(pipeline, id)),
    );
    return releaseStages(session, [{ stage, mode: 'observe' }], {
      wait,
      request,
      members,
      promotionId: promotion!.id,
    });
  });
}

/** Whether a request is still pending, or was withdrawn while it was. */
function isUnstartedRequest({ phase, startedAt }: Promotion): boolean {
  return !startedAt && (phase === 'Pending' || phase === 'Aborted');
}
