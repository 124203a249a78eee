import { findExpectedWait, hasPassed } from '../../execution/lifecycle';
import { findLatestRelease, readStageRecords } from '../../execution/releases';
import { own } from '../../lib/own';
import { FreightWithStatus, PipelineSnapshot, Stage } from '../../model';
import { setNameIn } from '../../versions/name';
import { snapshotIndex } from '../lookup/SnapshotIndex';
import { objectionsTo } from '../objections';

const MAX_REPLACED_IN_A_ROW = 3;

/**
 * Explains why a policy waits for the current release to be verified before it promotes again.
 * It waits if that release has itself replaced an unverified one, and another stage depends on
 * this one. Otherwise, frequent builds could keep any version from being verified.
 */
export function whyAwaitVerification(
  snapshot: PipelineSnapshot,
  stage: Stage,
  origin: string,
): string | undefined {
  const release = findLatestRelease(readStageRecords(snapshot, stage), origin);
  const { run, landing, state, problem } = release ?? {};
  if (!release || !run || !landing?.interrupts || state !== 'open') {
    return undefined;
  }
  const { freight } = release.subject;
  const tasks = snapshot.tasks.filter(({ runId }) => runId === run.id);
  const waits = [
    !hasPassed(run.deploy)
      ? findExpectedWait({ ...snapshot, stage, freight })
      : undefined,
    ...snapshot.activeSteps.filter(({ work }) =>
      tasks.some(({ id }) => id === work.id),
    ),
  ];
  const isOver =
    hasPassed(run.verification) ||
    problem !== undefined ||
    waits.some(it => it?.waitingFor === 'person') ||
    snapshot.freight.some(
      it =>
        freight.includes(it.id) && objectionsTo(snapshot, stage, it).length > 0,
    );
  return isOver || !hasDependent(snapshot, stage)
    ? undefined
    : `Waiting until ${setNameIn(snapshot, freight)} is verified in ${
        stage.name
      }, so that the next stage gets a version.`;
}

function hasDependent(snapshot: PipelineSnapshot, { name }: Stage): boolean {
  return snapshot.pipeline.stages.some(({ freight }) =>
    freight.some(({ sources }) => sources.stages.includes(name)),
  );
}

/** Whether the last versions left an upstream stage before they could enter this one. */
export function isStarved(snapshot: PipelineSnapshot, stage: Stage): boolean {
  const index = snapshotIndex(snapshot);
  return stage.freight.some(({ origin, sources }) =>
    sources.stages.some(upstream => {
      const released = index
        .promotions(upstream)
        .filter(({ phase }) => phase === 'Succeeded')
        .flatMap(({ freight }) => freight);
      const leftEarly = ({ id, status }: FreightWithStatus) =>
        (own(status.verifiedIn, upstream)?.longestSoakMs ?? -1) <
          (sources.requiredSoakTime ?? 0) &&
        !own(status.verifiedIn, stage.name) &&
        index.newestRun(upstream, id)?.state !== 'Failed';
      const last = index
        .loaded(origin)
        .filter(
          ({ id }) =>
            released.includes(id) && id !== index.current(upstream, origin),
        )
        .slice(0, MAX_REPLACED_IN_A_ROW);
      return last.length === MAX_REPLACED_IN_A_ROW && last.every(leftEarly);
    }),
  );
}
