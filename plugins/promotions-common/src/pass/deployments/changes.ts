import {
  newFreightEntry,
  nextFreightColor,
  originOrder,
  withMadeAt,
} from '../../versions';
import { Freight, IncomingDeployment, PipelineSnapshot } from '../../model';
import { noChanges, UntypedPassChanges } from '../changes';
import { DeploymentOutcome, onlyImagesDiffer } from './accept';
import { isSameDeployment, stateToRepeat } from './repeats';

/**
 * Returns the changes that an accepted event writes. Freight that the event
 * creates enters the stage immediately, because it is already deployed. It
 * enters at the time of receipt, but never before the freight that it replaces.
 *
 * @param options - `alias` names new freight. `receivedAt` is the time of
 * receipt.
 *
 * @public
 */
export function deploymentChanges(options: {
  snapshot: PipelineSnapshot;
  event: IncomingDeployment;
  outcome: DeploymentOutcome;
  sender: string;
  alias: (id: string) => string;
  receivedAt: string;
  now: Date;
}): UntypedPassChanges {
  const { snapshot, event, outcome, receivedAt, now } = options;
  const changes = noChanges();
  const actor = `sender:${options.sender}`;
  const at = now.toISOString();
  const { target, about, creates } = outcome;
  if (!target || !about) {
    changes.timeline.push({
      at,
      kind: 'event.ignored',
      actor,
      stage: event.stage,
      message: outcome.message,
    });
    return changes;
  }
  if (creates) {
    const { id, origin, artifacts } = creates;
    const freight: Freight = {
      id,
      origin,
      alias: options.alias(id),
      artifacts,
      metadata: {},
      labels: {},
      createdAt: receivedAt,
      createdBy: actor,
      colorIndex: nextFreightColor(snapshot),
    };
    const before = snapshot.current.find(
      current => current.stage === event.stage && current.origin === origin,
    );
    const declared = snapshot.pipeline.origins.find(
      ({ name }) => name === origin,
    );
    changes.freightCreated.push(
      withMadeAt(freight, snapshot.freight, originOrder(declared)),
    );
    changes.timeline.push({ ...newFreightEntry(freight), at });
    changes.entered.push({
      stage: event.stage,
      origin,
      freight: id,
      since: before && before.since > receivedAt ? before.since : receivedAt,
    });
  }
  changes.targets.push(target);
  if (
    snapshot.targets.some(state => onlyImagesDiffer(state, event)) ||
    isSameDeployment(stateToRepeat(snapshot, event), target)
  ) {
    return changes;
  }
  changes.timeline.push({
    at,
    kind: about.drift ? 'target.drifted' : 'target.reported',
    actor,
    stage: target.stage,
    freight: about.freight,
    message: outcome.message,
    data: {
      event: event.id,
      pipeline: snapshot.pipelineId,
      target: target.target,
      phase: event.phase,
      revision: event.revision,
    },
  });
  return changes;
}
