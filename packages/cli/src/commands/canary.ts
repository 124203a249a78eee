import { CanaryAction } from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { CommonOptions, findStage, runSession } from './session';

interface Options extends CommonOptions {
  step?: string;
  rollout?: string;
  application?: string;
  target?: string;
}

const DONE: Record<CanaryAction, string> = {
  continue: 'Continued the rollout of',
  retry: 'Retrying the rollout of',
  finish: 'Finishing the rollback to',
};

/** Returns the command that runs an action on an Argo Rollout of a stage. */
export function canaryCommand(action: CanaryAction) {
  const run = ([pipeline, name, freight]: string[], options: Options, io: Io) =>
    runSession(pipeline, options, io, async ({ client }) => {
      const { step, rollout, application, target } = options;
      if (step !== undefined && !/^[1-9]\d*$/.test(step)) {
        throw new CliError('usage', '--step must be a number from 1.');
      }
      const stage = findStage(await client.getBoard(pipeline), name).name;
      await client.runCanaryAction(pipeline, stage, {
        action,
        freight,
        rollout,
        application,
        target,
        step: step === undefined ? undefined : Number(step),
      });
      return `${DONE[action]} ${freight} in ${stage}.`;
    });
  return { run };
}
