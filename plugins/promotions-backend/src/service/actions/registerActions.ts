import { Authorizer } from '../../permissions/Authorizer';
import { ActionsRegistryService } from '../../alpha';
import { OperationRunner } from '../router/OperationRunner';
import { RouterStore } from '../router/store';
import { Invocation } from './Invocation';
import { abortAction } from './abort';
import { approveAction } from './approve';
import { createFreightAction } from './createFreight';
import { explainDecisionAction } from './explainDecision';
import { getLogAction } from './getLog';
import { getStatusAction } from './getStatus';
import { listPipelinesAction } from './listPipelines';
import { promoteAction } from './promote';
import { rollbackAction } from './rollback';
import { validateAction } from './validate';
import { verifyAction } from './verify';
import { waitForPromotionAction } from './waitForPromotion';
import { explainTrainAction } from './explainTrain';

const ACTIONS = [
  listPipelinesAction,
  explainDecisionAction,
  createFreightAction,
  promoteAction,
  approveAction,
  getStatusAction,
  waitForPromotionAction,
  getLogAction,
  verifyAction,
  abortAction,
  rollbackAction,
  validateAction,
  explainTrainAction,
];

export interface ActionSources {
  runner: OperationRunner;
  authorizer: Authorizer;
  store: RouterStore;
}

/**
 * Registers the actions for agents and templates. Each action runs the same
 * code as its REST route, with the permissions of the invoker.
 */
export function registerActions(
  registry: ActionsRegistryService,
  { runner, authorizer, store }: ActionSources,
): void {
  for (const { run, ...definition } of ACTIONS) {
    registry.register({
      ...definition,
      action: async ({ input, credentials }) => {
        const caller = authorizer.for(credentials);
        const api = new Invocation(runner, caller, credentials, store);
        return { output: await run(input, api) };
      },
    });
  }
}
