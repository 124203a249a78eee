import { ConflictError, InputError } from '@backstage/errors';
import {
  BoardCanary,
  CanaryActionRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeCanary,
  hasCanaryDetails,
  isStoppable,
} from '@promotions/backstage-plugin-promotions-common/internal';

const VERBS = {
  continue: 'continued',
  retry: 'retried',
  finish: 'finished as a rollback',
};

/**
 * Finds the one Rollout that a request names, as its caller saw it.
 *
 * @param request - `freight` is an ID
 * @throws ConflictError if it does not wait for that action, or is blocked
 * @throws InputError if the request is ambiguous
 */
export function selectCanary(
  canaries: BoardCanary[],
  request: CanaryActionRequest,
): BoardCanary {
  const { action, rollout, application, target } = request;
  const named = canaries.filter(
    it =>
      it.name === (rollout ?? it.name) &&
      it.application === (application ?? it.application) &&
      it.target === (target ?? it.target),
  );
  const waiting = named.filter(it => it.action === action);
  if (waiting.length === 0) {
    throw new ConflictError(
      `No Rollout can be ${VERBS[action]} now. ${explainNone(named)}`,
    );
  }
  if (waiting.length > 1) {
    const names = waiting.map(it => `${it.name} of ${it.application}`);
    throw new InputError(
      `Several Rollouts are waiting: ${names.join(
        ', ',
      )}. Specify the rollout, the application or the target.`,
    );
  }
  assertAsSeen(waiting[0], request);
  if (waiting[0].blocker) {
    throw new ConflictError(
      `The Rollout cannot be ${VERBS[action]} now. ${waiting[0].blocker}`,
    );
  }
  return waiting[0];
}

function assertAsSeen(canary: BoardCanary, request: CanaryActionRequest) {
  const { action, freight, step, revision = canary.revision } = request;
  // The other actions have the same effect at every step.
  const hasStep = action === 'continue' && canary.step !== undefined;
  if (hasStep && step === undefined) {
    throw new InputError(
      `step: required, so that a repeated request passes no further pause. ${describeCanary(
        canary,
      )}`,
    );
  }
  if (
    !canary.freight?.includes(freight) ||
    revision !== canary.revision ||
    (isStoppable(action) && (request.state ?? canary.state) !== canary.state) ||
    (hasStep && step !== canary.step)
  ) {
    throw new ConflictError(
      `The Rollout is at another version or step. ${describeCanary(canary)}`,
    );
  }
}

function explainNone([canary]: BoardCanary[]): string {
  if (!canary) {
    return 'The stage has no such Rollout, or it has finished.';
  }
  const reasons = [
    !hasCanaryDetails(canary) &&
      'Promotions cannot read the Rollout, so use Argo CD.',
    canary.cannotRetry &&
      'Argo Rollouts does not repeat an analysis after the switch. Roll back, and promote the version again.',
    canary.isReadOnly &&
      'Promotions has no Argo CD token of its own, so use Argo CD.',
    !canary.freight && "It does not roll out the stage's latest release.",
    canary.isOutOfSync && 'It differs from git, so check it in Argo CD.',
  ];
  return [describeCanary(canary), reasons.find(Boolean)]
    .filter(Boolean)
    .join(' ');
}
