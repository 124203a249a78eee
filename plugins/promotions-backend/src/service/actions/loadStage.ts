import { NotFoundError } from '@backstage/errors';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { parseAs } from '../../lib/http/parse';
import { BoardView } from './BoardView';
import { Invocation } from './Invocation';

/** @throws NotFoundError listing the stages that the caller may see */
export async function loadStage(
  api: Invocation,
  input: { pipeline: string; stage: string },
) {
  const { stage: name = '' } = parseAs(operations.listRuns.query, {
    stage: input.stage,
  });
  const view = await BoardView.load(api, input.pipeline);
  const stage = view.stage(name);
  if (!stage) {
    const names = view.board.stages.map(it => it.name).join(', ');
    throw new NotFoundError(
      `Stage ${name} not found. Available stages: ${names || 'none'}.`,
    );
  }
  return { view, stage };
}
