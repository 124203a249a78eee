import {
  nextFreightColor,
  versionIn,
  PipelineSnapshot,
  snapshotIndex,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Freight,
  IncomingDeployment,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { newFreightEntry } from '../../versions/created';
import { originOrder, withMadeAt } from '../../versions/placement';
import { noChanges, UntypedPassChanges } from '../changes';
import { DeploymentOutcome, onlyImagesDiffer } from './accept';
import { hasSameStatus, isRepeat } from './repeats';
import { placeFirstSighting } from './sightings';

/**
 * Returns the changes that an accepted event writes. Freight that the event
 * creates enters the stage immediately, because it is already deployed. It
 * enters at the time of receipt, but never before the freight that it replaces.
 *
 * @param options - `alias` names new freight. `receivedAt` is the time of
 * receipt.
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
  const { isRetry } = event;
  const entry = about && {
    at,
    actor,
    stage: event.stage,
    freight: about.freight,
    data: {
      event: event.id,
      pipeline: snapshot.pipelineId,
      target: event.target,
      phase: event.phase,
      revision: event.revision,
    },
  };
  if (!target || !entry) {
    if (event.phase === 'Failed' && entry?.freight) {
      changes.timeline.push({
        ...entry,
        kind: 'target.reported',
        message: `${versionIn(snapshot, entry.freight)} in ${event.stage}/${
          event.target
        }: Failed. The target has sent a newer report since.`,
      });
    } else if (!isRetry) {
      changes.timeline.push({
        at,
        kind: 'event.ignored',
        actor,
        stage: event.stage,
        message: outcome.message,
      });
    }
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
      placeFirstSighting(snapshot, event.stage, freight) ??
        withMadeAt(freight, snapshot.freight, originOrder(declared)),
    );
    changes.timeline.push({ ...newFreightEntry(freight), at });
    // See `trackExternalStages`.
    if (!snapshotIndex(snapshot).stage(event.stage)?.external) {
      changes.entered.push({
        stage: event.stage,
        origin,
        freight: id,
        since: before && before.since > receivedAt ? before.since : receivedAt,
      });
    }
  }
  changes.targets.push(target);
  const isLogged = (state: TargetState) =>
    onlyImagesDiffer(state, event) ||
    // A pass can resolve the stored report before its retry arrives.
    (isRetry &&
      state.stage === target.stage &&
      state.target === target.target &&
      hasSameStatus(state, target));
  if (!snapshot.targets.some(isLogged) && !isRepeat(snapshot, event, target)) {
    changes.timeline.push({
      ...entry,
      kind: reportKind(snapshot, event.stage, about.drift),
      message: outcome.message,
    });
  }
  return changes;
}

/**
 * The timeline kind of a report. `drift` is set for any revision that was not promoted, but a
 * stage without a current version has nothing to drift from, and neither has an external stage.
 */
export function reportKind(
  snapshot: PipelineSnapshot,
  stage: string,
  drift: boolean,
) {
  return drift &&
    !snapshotIndex(snapshot).stage(stage)?.external &&
    snapshot.current.some(it => it.stage === stage)
    ? 'target.drifted'
    : 'target.reported';
}
