import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  promotionName,
  versionsIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { boardFreight, CommonOptions, findStage, runSession } from './session';

/** Aborts the running promotion of a stage. */
export const run = stopCommand('abort');

/** Withdraws a pending promotion. It fails if that has started meanwhile. */
export const withdraw = { run: stopCommand('withdraw') };

function stopCommand(command: 'abort' | 'withdraw') {
  const isAbort = command === 'abort';
  return (
    [pipeline, name, version]: string[],
    options: CommonOptions,
    io: Io,
  ) =>
    runSession(pipeline, options, io, async ({ client, result }) => {
      const board = await client.getBoard(pipeline);
      const { promotion: running, queue } = findStage(board, name);
      const named = version && (await client.getFreight(pipeline, version));
      const matches = (it: Promotion | undefined): it is Promotion =>
        it !== undefined && (!named || it.freight.includes(named.id));
      const [own, other] = isAbort ? [[running], queue] : [queue, [running]];
      const found = [...own].filter(matches);
      const freight = boardFreight(board);
      if (found.length === 0) {
        const what = isAbort ? 'running promotion' : 'pending request';
        const hint = isAbort
          ? ' To end a pending request, use withdraw.'
          : ' To stop the running promotion, use abort.';
        throw new CliError(
          'refused',
          `${name} has no ${what}${version ? ` of ${version}` : ''}.${
            other.some(matches) ? hint : ''
          }`,
        );
      }
      if (found.length > 1) {
        const ids = found.map(it => it.freight[0]);
        const names = versionsIn({ freight }, ids).join(', ');
        throw new CliError(
          'usage',
          `${name} has several requests. Specify one of: ${names}.`,
        );
      }
      const [{ id }] = found;
      const promotion = await (isAbort
        ? client.abortPromotion(id)
        : client.withdrawRequest(id));
      Object.assign(result, { promotionId: id, phase: promotion.phase });
      const subject = promotionName({ freight }, promotion);
      return isAbort
        ? `Aborting the ${subject}. This does not undo what it has changed.`
        : `Withdrew the ${subject}.`;
    });
}
