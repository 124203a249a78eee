import {
  hasPassed,
  isRunOf,
  withReport,
  commitOf,
  versionIn,
  ENGINE_ACTOR,
  PipelineSnapshot,
  compareInstants,
  reportAbout,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Stage,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hasArrived,
  isAwaitingDeployment,
  reportsOtherVersion,
} from './deployments/arrived';
import { reportKind } from './deployments/changes';
import {
  changedOutsideAt,
  hasOnlyCommits,
  HistoryLookup,
  lookupFor,
  promotedRevisionsFor,
  ReportedPlace,
} from './deployments/resolveRevision';
import { resolveReport } from './deployments/resolveReport';
import { awaitsRetry } from './deployments/unresolved';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';

/**
 * Updates targets without a new event. Resolves reports again that were
 * unresolved or arrived early, and marks freight as deployed if its promotion
 * changed nothing.
 */
export function planTargets(context: PassContext): PassChanges {
  const changes = noChanges();
  for (const place of placesOf(context.snapshot)) {
    const update =
      resolveAgain(context, place) ??
      restoredArrival(context, place) ??
      unchangedArrival(context, place);
    if (update) {
      const { stage, target } = place;
      const { state, message } = update;
      changes.targets.push(state);
      changes.timeline.push({
        at: context.now.toISOString(),
        kind: reportKind(context.snapshot, stage.name, state.drift),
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

/** Whether `planTargets` attributes a stored failure to a version. */
export function resolvesFailure(context: PassContext): boolean {
  return placesOf(context.snapshot).some(
    place =>
      place.known?.phase === 'Failed' &&
      resolveAgain(context, place)?.state.freight !== undefined,
  );
}

/** The commit lookups needed to resolve reports. */
export function historyLookups(snapshot: PipelineSnapshot): HistoryLookup[] {
  return placesOf(snapshot).flatMap(
    ({ stage, known }) =>
      (known &&
        (known.freight === undefined ||
          predatesCommit(snapshot, stage, known)) &&
        lookupFor(snapshot, known)) ||
      [],
  );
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
 * freight. It can also report the merge of an edited pull request before the
 * edit is known.
 */
function needsResolving(
  snapshot: PipelineSnapshot,
  place: Place,
  state: TargetState,
): boolean {
  const { revision, freight } = state;
  const commit = commitOf(revision);
  return (
    freight === undefined ||
    predatesCommit(snapshot, place.stage, state) ||
    changedOutsideAt(snapshot, place, revision)?.freight.includes(freight) ===
      false ||
    (commit !== undefined &&
      promotedRevisionsFor(snapshot, place).some(
        promoted =>
          promoted.revision === commit && promoted.freight !== freight,
      ))
  );
}

/**
 * Whether commit-only freight was created after an external stage's report arrived. Another
 * tool can deploy a commit before the origin has discovered it. The report then resolves to
 * the previous version, which that commit contains, and must be resolved again.
 */
function predatesCommit(
  { freight }: PipelineSnapshot,
  { external }: Stage,
  { receivedAt, freight: id }: TargetState,
): boolean {
  return (
    external !== undefined &&
    freight.some(
      it => it.id !== id && it.createdAt >= receivedAt && hasOnlyCommits(it),
    )
  );
}

interface TargetUpdate {
  state: TargetState;
  message: string;
}

function resolveAgain(
  { snapshot }: PassContext,
  place: Place,
): TargetUpdate | undefined {
  const { known } = place;
  // Skip a failure report that the backend will retry anyway. The retry logs the
  // failure even if a newer report has arrived by then.
  if (
    !known ||
    awaitsRetry(snapshot, known) ||
    !needsResolving(snapshot, place, known)
  ) {
    return undefined;
  }
  const { freight: before, drift, value, reports: _others, ...raw } = known;
  const result = resolveReport(snapshot, place, raw, known);
  const hasChanged =
    result.freight === undefined
      ? result.drift && (!drift || (result.target?.value ?? value) !== value)
      : result.freight !== before ||
        addsSetMembers(snapshot, known, result.target);
  // Only an incoming event creates freight.
  return result.target && hasChanged && !result.creates
    ? { state: result.target, message: result.message }
    : undefined;
}

/**
 * Whether resolving the report again has found more members of a promoted set. Comparing
 * `freight` does not show this, because it names only the set's first member.
 */
function addsSetMembers(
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
function unchangedArrival(
  { snapshot, now }: PassContext,
  { stage, target, known }: Place,
): TargetUpdate | undefined {
  // A promotion says nothing about a target that was added after the version's
  // first deployment, even if it repeats that deployment.
  const deploying = snapshot.current.filter(
    entry =>
      entry.stage === stage.name &&
      (known ||
        !snapshot.runs.some(
          run =>
            isRunOf(run, entry) && (run.redeployment || hasPassed(run.deploy)),
        )),
  );
  for (const { freight, origin, promotionId, since } of deploying) {
    const hasReported =
      known &&
      (reportAbout(known, freight) ||
        compareInstants(known.receivedAt, since) > 0);
    const promoted =
      promotionId === undefined || hasReported
        ? undefined
        : hasArrived(snapshot, { stage, target }, promotionId);
    const at = now.toISOString();
    const state =
      promoted &&
      !isAwaitingDeployment(snapshot, { stage, target }, promoted, known) &&
      !(known && reportsOtherVersion(snapshot, known, origin)) &&
      withReport({
        stage,
        freight: snapshot.freight,
        known,
        origin,
        report: {
          stage: stage.name,
          target,
          revision: promoted.revision,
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

/**
 * Marks a rollback as deployed if the deployment tool had already restored that version by
 * itself after a failure. The tool then has nothing to change, and sends no event.
 */
function restoredArrival(
  { snapshot, now }: PassContext,
  place: Place,
): TargetUpdate | undefined {
  const { stage, known } = place;
  if (known?.phase !== 'Failed' || !known.diagnosis?.restored) {
    return undefined;
  }
  const entry = snapshot.current.find(
    ({ stage: name, freight, promotionId }) =>
      name === stage.name &&
      freight === (known.running ?? freight) &&
      snapshot.promotions.some(
        it =>
          it.id === promotionId &&
          it.rollback?.from.includes(known.freight ?? ''),
      ),
  );
  if (!entry) {
    return undefined;
  }
  const { freight, origin } = entry;
  const { target, at, sender } = known;
  const revision = versionIn(snapshot, freight);
  const message = `${revision} was already restored in ${stage.name}/${target}.`;
  const report = {
    stage: stage.name,
    target,
    revision,
    freight,
    at,
    sender,
    message,
  };
  const state = withReport({
    stage,
    freight: snapshot.freight,
    known,
    origin,
    report: {
      ...report,
      phase: 'Succeeded',
      drift: false,
      receivedAt: now.toISOString(),
    },
  });
  return state && { state, message };
}
