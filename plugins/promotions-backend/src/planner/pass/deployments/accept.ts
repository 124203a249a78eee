import {
  Artifact,
  IncomingDeployment,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { impossibleDeployment } from './impossible';
import { resolveReport } from './resolveReport';

/** The effect of a deployment event on its pipeline. */
export interface DeploymentOutcome {
  /** 202 if accepted, 422 if the event cannot apply to the pipeline. */
  status: 202 | 422;
  /** Message for the sender and the timeline. */
  message: string;
  /** New state of the target. Unset if the event changes nothing. */
  target?: TargetState;
  /** Freight created from the revision. It enters the stage. */
  creates?: { id: string; origin: string; artifacts: Artifact[] };
  /** The subject of this event, which may not be the target's latest. */
  about?: { freight?: string; drift: boolean };
}

/**
 * Evaluates an authenticated deployment event. The caller must deduplicate
 * events by `id`.
 *
 * @param options - `now` is the time of receipt.
 */
export function acceptDeployment(options: {
  snapshot: PipelineSnapshot;
  event: IncomingDeployment;
  sender: string;
  now: Date;
}): DeploymentOutcome {
  const { snapshot, event } = options;
  const problem = impossibleDeployment(snapshot.pipeline, event);
  if (problem !== undefined) {
    return { status: 422, message: problem };
  }
  const { revision = '' } = event;
  if (event.isExpired) {
    return {
      status: 202,
      message: `Event ignored: revision ${revision} of target ${event.target} (${event.phase}) could not be read.`,
    };
  }
  const stage = snapshot.pipeline.stages.find(s => s.name === event.stage)!;
  const previous = snapshot.targets.find(
    target => target.stage === stage.name && target.target === event.target,
  );
  const { message, freight, drift, target, creates } = resolveReport(
    snapshot,
    { stage, target: event.target },
    {
      stage: stage.name,
      target: event.target,
      revision,
      phase: event.phase,
      expected: event.expected,
      ...(event.imageMatch && { imageMatch: event.imageMatch }),
      ...(event.diagnosis && { diagnosis: event.diagnosis }),
      ...(event.applied &&
        event.phase === 'Failed' && {
          unhealthySince: options.now.toISOString(),
        }),
      at: new Date(event.at).toISOString(),
      receivedAt:
        previous && onlyImagesDiffer(previous, event)
          ? previous.receivedAt
          : options.now.toISOString(),
      url: event.url,
      message: event.message,
      sender: options.sender,
    },
    previous,
    event,
  );
  return target
    ? { status: 202, message, target, creates, about: { freight, drift } }
    : {
        status: 202,
        message: `Event ignored: target ${event.target} has a newer event${
          previous ? `, from ${previous.at}` : ''
        }.`,
        ...(event.phase === 'Failed' && { about: { freight, drift } }),
      };
}

/**
 * Whether the event differs from the stored state only in `imageMatch`. That happens
 * when pods start or terminate within one deployment, and is not a new deployment.
 */
export function onlyImagesDiffer(
  state: TargetState,
  event: IncomingDeployment,
): boolean {
  const keys = ['stage', 'target', 'revision', 'phase'] as const;
  return (
    state.imageMatch !== event.imageMatch &&
    // If another version is expected now, the image has stayed despite a release, which is news.
    [undefined, state.expected].includes(event.expected) &&
    keys.every(key => state[key] === event[key])
  );
}
