import { CreatePromotionRequest } from '@promotions/backstage-plugin-promotions-common';
import {
  formatList,
  parenthetical,
  versionsIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { boardFreight, Session, versionArgument } from '../commands/session';
import { CliError } from '../exitCodes';
import { VersionInStage } from './readStage';

/**
 * Says whether a request pauses automation, which versions it marks, and what that
 * stops in other stages.
 *
 * @throws CliError if `promote` would stop anything, which its user may not expect
 */
export async function announceSideEffects(
  { client, pipeline, progress }: Session,
  { board, freight }: VersionInStage,
  body: CreatePromotionRequest,
): Promise<void> {
  const { effect } = await client.createPromotion(pipeline, {
    ...body,
    dryRun: true,
  });
  const { marks = [], stops = [], pauses } = effect ?? {};
  if (pauses) {
    progress.note(`This pauses automatic promotion to ${body.stage}.`);
  }
  if (marks.length === 0) {
    return;
  }
  const marked = formatList(
    versionsIn({ freight: boardFreight(board) }, marks),
  );
  const stopped = stops.map(
    ({ stage, pullRequest }) =>
      `its promotion to ${stage}${parenthetical(
        pullRequest && `closes ${pullRequest}`,
      )}`,
  );
  const summary = `This marks ${marked} as rolled back${
    stops.length > 0 ? `, and stops ${formatList(stopped)}` : ''
  }.`;
  if (body.rollback) {
    progress.note(summary);
    return;
  }
  const subject = `${pipeline} ${body.stage} ${versionArgument(freight)}`;
  const others = (body.with ?? []).map(id => ` --with ${id}`).join('');
  const hint = `To only deploy the older version: promotions promote ${subject}${others} --no-mark`;
  if (stops.length > 0) {
    throw new CliError(
      'refused',
      `${summary} Nothing was changed.\n${hint}\nTo roll back: promotions rollback ${
        others ? `${pipeline} ${body.stage}` : subject
      }`,
    );
  }
  progress.note(
    `Warning: ${summary} With --no-mark, it would only deploy the older version.`,
  );
}
