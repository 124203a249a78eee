import {
  promotionAbortPermission,
  promotionCreatePermission,
  StagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { Handlers } from '../handlers';
import { historyQuery } from '../historyQuery';
import { HandlerSources } from '../HandlerSources';

/** Handlers for stage runs and their tasks. */
export function runHandlers({ engine, store }: HandlerSources): Handlers {
  return {
    listRuns: async ({ pipeline, query }) =>
      store.listRuns(pipeline.id, await historyQuery(store, pipeline, query)),

    async getRun({ caller, pipeline, stage, params }) {
      const may = async (permission: StagePermission) =>
        stage !== undefined &&
        caller.mayInStage(permission, pipeline.summary, stage);
      const [details, mayRerun, mayAbort] = await Promise.all([
        engine.getRun(params.runId),
        may(promotionCreatePermission),
        may(promotionAbortPermission),
      ]);
      const possible = details.permissions;
      return {
        ...details,
        permissions: {
          rerun: mayRerun ? possible.rerun : [],
          abort: mayAbort && possible.abort,
        },
      };
    },

    rerun: ({ actor, params, body }) => engine.rerun(params.runId, body, actor),

    abortRun: ({ actor, params }) => engine.abortRun(params.runId, actor),

    getTask: ({ params }) => engine.getTask(params.taskId),
  };
}
