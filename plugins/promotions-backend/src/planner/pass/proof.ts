import {
  hasPassed,
  PodEvidence,
  own,
  toInstant,
  PipelineSnapshot,
  assessEvidence,
  findMissingEvidence,
  isObservable,
  isUnproven,
  snapshotIndex,
  currentSets,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StageRun } from '@promotions/backstage-plugin-promotions-common';
import { recordEvidence } from './state/stays';

/** Updates each unproven verification whose stage still has the freight. */
export function trackProof<S extends PipelineSnapshot>(
  snapshot: S,
  now: Date,
): S {
  return assessUnproven(snapshot).reduce((next, { stage, ids, evidence }) => {
    const missing = findMissingEvidence(evidence, now);
    // Keep the recorded cause if the probe merely has no result at the moment.
    return missing?.gap === 'unwatched' && !missing.isReported
      ? next
      : recordEvidence(next, { stage, freight: ids, gap: missing?.gap });
  }, snapshot);
}

/** Records that the pods of a version fail after it was verified without them, until it has run. */
export function trackFirstRun(
  snapshot: PipelineSnapshot,
  run: StageRun,
  pods: PodEvidence,
): StageRun {
  if (!hasPassed(run.deploy)) {
    return run;
  }
  const { recovery, ...rest } = run;
  const hasCrashed = recovery || pods.isCrashing || pods.failure;
  return hasCrashed && isUnprovenIn(snapshot, run)
    ? { ...rest, recovery: {} }
    : rest;
}

/** Returns the times at which a version will count as having run, if nothing changes. */
export function listProofTimes(snapshot: PipelineSnapshot): string[] {
  return assessUnproven(snapshot).flatMap(({ evidence }) =>
    'gap' in evidence && evidence.endsAt ? toInstant(evidence.endsAt) : [],
  );
}

function assessUnproven(snapshot: PipelineSnapshot) {
  const stages = snapshot.freight.some(isUnproven)
    ? snapshot.pipeline.stages
    : [];
  return stages.flatMap(stage =>
    currentSets(snapshot.current, stage)
      .filter(set => set.some(it => isUnprovenIn(snapshot, it)))
      .map(set => set.map(it => it.freight))
      .filter(ids => isObservable(snapshot, stage, ids))
      .map(ids => ({
        stage: stage.name,
        ids,
        evidence: assessEvidence(snapshot, stage, ids),
      })),
  );
}

function isUnprovenIn(
  snapshot: PipelineSnapshot,
  { stage, freight }: { stage: string; freight: string },
): boolean {
  const { verifiedIn = {} } =
    snapshotIndex(snapshot).freight(freight)?.status ?? {};
  return own(verifiedIn, stage)?.unproven === true;
}
