import { hasArrived, isStillOnItsWay } from '../deployments/arrived';
import {
  HistoryQuestion,
  leftFor,
  meaningOf,
  ReportedPlace,
} from '../deployments/meaning';
import { readReport } from '../deployments/reading';
import { reportAbout, withReport } from '../deployments/reports';
import { commitOf, versionIn } from '../freight';
import { PipelineSnapshot, TargetState } from '../model';
import { compareInstants } from '../time/instant';
import { noChanges, PassChanges } from './changes';
import { ENGINE_ACTOR, PassContext } from './context';

/**
 * Updates targets without a new event. Resolves reports again that were
 * unresolved or arrived early, and marks freight as deployed if its promotion
 * changed nothing.
 *
 * @internal
 */
export function planTargets(context: PassContext): PassChanges {
  const changes = noChanges();
  for (const place of placesOf(context.snapshot)) {
    const told = readAgain(context, place) ?? arrival(context, place);
    if (told) {
      const { stage, target } = place;
      const { state, message } = told;
      changes.targets.push(state);
      changes.timeline.push({
        at: context.now.toISOString(),
        kind: state.drift ? 'target.drifted' : 'target.reported',
        actor: ENGINE_ACTOR,
        stage: stage.name,
        freight: state.freight,
        message,
        data: {
          pipeline: context.snapshot.pipelineId,
          target,
          phase: state.phase,
          revision: state.revision,
        },
      });
    }
  }
  return changes;
}

/**
 * The commit lookups needed to resolve reports.
 *
 * @internal
 */
export function historyQuestions(
  snapshot: PipelineSnapshot,
): HistoryQuestion[] {
  return placesOf(snapshot).flatMap(place => {
    const { known } = place;
    if (!known || known.freight !== undefined) {
      return [];
    }
    const meaning = meaningOf(snapshot, place, known.revision);
    return meaning.kind === 'open' ? [meaning.question] : [];
  });
}

interface Place extends ReportedPlace {
  /** The target's stored state. */
  known?: TargetState;
}

function placesOf({ pipeline, targets }: PipelineSnapshot): Place[] {
  return pipeline.stages.flatMap(stage =>
    stage.targets.map(({ name: target }) => ({
      stage,
      target,
      known: targets.find(
        state => state.stage === stage.name && state.target === target,
      ),
    })),
  );
}

/**
 * Whether to resolve a report again. A controller can report a commit before
 * the step that pushed it has finished, in which case it resolved to older
 * freight.
 */
function isOpen(
  snapshot: PipelineSnapshot,
  place: Place,
  { revision, freight }: TargetState,
): boolean {
  const commit = commitOf(revision);
  return (
    freight === undefined ||
    (commit !== undefined &&
      leftFor(snapshot, place).some(
        left => left.revision === commit && left.freight !== freight,
      ))
  );
}

interface Told {
  state: TargetState;
  message: string;
}

function readAgain({ snapshot }: PassContext, place: Place): Told | undefined {
  const { known } = place;
  if (!known || !isOpen(snapshot, place, known)) {
    return undefined;
  }
  const { freight: before, drift, reports: _others, ...said } = known;
  const reading = readReport(snapshot, place, said, known);
  const isNews =
    reading.freight === undefined
      ? reading.drift && !drift
      : reading.freight !== before ||
        tellsMoreOfSet(snapshot, known, reading.target);
  // Only an incoming event creates freight.
  return reading.target && isNews && !reading.creates
    ? { state: reading.target, message: reading.message }
    : undefined;
}

/** A set's first member can be unchanged while other members are new. */
function tellsMoreOfSet(
  { promotions }: PipelineSnapshot,
  known: TargetState,
  read: TargetState | undefined,
): boolean {
  return promotions.some(
    ({ stage, freight }) =>
      stage === known.stage &&
      freight[0] === known.freight &&
      freight.some(
        id => read && reportAbout(read, id) && !reportAbout(known, id),
      ),
  );
}

/**
 * If a promotion changed nothing, the target's last report also applies to the
 * new freight. A report received since then takes precedence.
 */
function arrival(
  { snapshot, now }: PassContext,
  { stage, target, known }: Place,
): Told | undefined {
  for (const { freight, origin, promotionId, since } of snapshot.current.filter(
    entry => entry.stage === stage.name,
  )) {
    const isTold =
      known &&
      (reportAbout(known, freight) ||
        compareInstants(known.receivedAt, since) > 0);
    const left =
      promotionId === undefined || isTold
        ? undefined
        : hasArrived(snapshot, { stage, target }, promotionId);
    const at = now.toISOString();
    const state =
      left &&
      !isStillOnItsWay(snapshot, { stage, target }, left, known) &&
      withReport({
        stage,
        freight: snapshot.freight,
        known,
        origin,
        report: {
          stage: stage.name,
          target,
          revision: left.revision,
          phase: known?.phase ?? 'Succeeded',
          freight,
          drift: false,
          // The sender's clock may be ahead.
          at: known && known.at > at ? known.at : at,
          receivedAt: at,
          url: known?.url,
          message: known?.message,
        },
      });
    if (state) {
      const place = `${stage.name}/${target}`;
      return {
        state,
        message: `${versionIn(
          snapshot,
          freight,
        )} was already deployed to ${place}. No changes were needed.`,
      };
    }
  }
  return undefined;
}
