import { Train } from '@promotions/backstage-plugin-promotions-common';
import { isTrainOpen } from '@promotions/backstage-plugin-promotions-common/internal';
import { Session } from '../commands/session';
import { CliError } from '../exitCodes';
import { formatTrain } from './format';

const POLL_INTERVAL_MS = 2000;

/**
 * Returns the message for a train. With `wait`, it first follows the train to its end.
 *
 * @throws CliError if it waits, and the train does not release all that it should
 */
export async function followTrain(
  session: Session,
  first: Train,
  { wait, json }: { wait?: boolean; json?: boolean },
): Promise<string> {
  const { client, io, progress, deadline, result } = session;
  const describe = (train: Train) =>
    json ? train.message : formatTrain(train);
  if (wait && isTrainOpen(first)) {
    progress.note(`Train ${first.id}: ${first.title}`);
  }
  for (let train = first; ; train = await client.getTrain(train.id)) {
    result.train = train;
    if (!wait) {
      return describe(train);
    }
    if (train.state === 'stopped' || !isTrainOpen(train)) {
      // An undo continues past a member that it could not roll back, so it can end as
      // `released` with failed members.
      const hasFailed =
        train.undoOf && train.members.some(it => it.state === 'failed');
      if (train.state !== 'released' || hasFailed) {
        throw new CliError('failed', describe(train));
      }
      return describe(train);
    }
    if (io.now() >= deadline) {
      throw new CliError(
        'timedOut',
        `Timed out. ${[train.message, ...train.members.flatMap(it => it.pullRequest ?? [])].join(' ')} Train ${train.id} continues on the server.`,
      );
    }
    progress.waiting(train.message);
    await io.sleep(Math.min(POLL_INTERVAL_MS, deadline - io.now()));
  }
}
