import {
  freeAlias,
  PendingEvent,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { acceptDeployment } from './deployments/accept';
import { deploymentChanges } from './deployments/changes';
import {
  applyToSnapshot,
  mergeChanges,
  noChanges,
  PassChanges,
} from './changes';
import { PassContext } from './context';
import { planLateFailure } from './lateFailure';

/**
 * Maximum number of events in a snapshot. If it is reached, more may be
 * waiting.
 */
export const EVENTS_IN_SNAPSHOT = 500;

/** Maximum number of decisions that one pass makes while processing events. */
const PASS_BUDGET = 100_000;
const MAX_WAVES = 100;

/**
 * Processes the next wave of events in arrival order. A wave reports one
 * revision for different targets of one stage. Later events wait for the rest
 * of the pass, because they may depend on its effects.
 */
export function planEvents(context: PassContext): PassChanges {
  let changes = noChanges();
  let { snapshot } = context;
  for (const event of nextWave(snapshot.events)) {
    const planned = planEvent({ ...context, snapshot }, event);
    changes = mergeChanges(changes, planned);
    snapshot = applyToSnapshot(snapshot, planned);
  }
  return changes;
}

/**
 * Limits the event waves per pass to keep it short. The next pass continues
 * immediately.
 */
export function wavesInPass({ pipeline, freight }: PipelineSnapshot): number {
  const decisions = pipeline.stages.length * Math.max(1, freight.length);
  return Math.max(1, Math.min(MAX_WAVES, Math.floor(PASS_BUDGET / decisions)));
}

function nextWave(events: PendingEvent[]): PendingEvent[] {
  const [first] = events;
  const targets = new Set<string>();
  const end = events.findIndex(({ stage, revision, target }) => {
    const isOther =
      stage !== first.stage ||
      revision !== first.revision ||
      targets.has(target);
    targets.add(target);
    return isOther;
  });
  return end < 0 ? events : events.slice(0, end);
}

function planEvent(context: PassContext, event: PendingEvent): PassChanges {
  const { snapshot, now, takenAliases } = context;
  const { sender, receivedAt } = event;
  const outcome = acceptDeployment({
    snapshot,
    event,
    sender,
    now: new Date(receivedAt),
  });
  const changes = deploymentChanges({
    snapshot,
    event,
    outcome,
    sender,
    alias: id =>
      freeAlias(
        id,
        new Set([
          ...snapshot.freight.map(({ alias }) => alias),
          ...(takenAliases ?? []),
        ]),
      ),
    receivedAt,
    now,
  }) as PassChanges;
  changes.eventsSettled.push({
    sender,
    id: event.id,
    message: outcome.message,
  });
  const { target, about } = outcome;
  return event.phase === 'Failed' && !target && about?.freight
    ? mergeChanges(changes, planLateFailure(context, event, about.freight))
    : changes;
}
