import { Freight, TargetReport } from '../../model';
import { artifactVersion } from '../../versions';
import { reportAbout } from '../../serving';
import { Release } from './releases';
import { StageRecords } from './stageRecords';

/**
 * Whether the version may have caused an error in building or applying the manifests. An
 * image or a chart is only a value in them, so it counts only if the error names its
 * version.
 */
export function mayBreakManifests(
  freight: readonly Pick<Freight, 'artifacts'>[],
  error = '',
): boolean {
  const words = error.replace(/\bline \d+/g, '').split(/[^\w.+-]+|\.(?!\w)/);
  return freight.some(({ artifacts }) => {
    const values = artifacts
      .filter(it => it.kind === 'image' || it.kind === 'chart')
      .map(artifactVersion);
    return (
      values.length === 0 ||
      values.some(value => words.some(word => `-${word}`.endsWith(`-${value}`)))
    );
  });
}

/** Whether something other than its version has kept a revision from being applied. */
export function isBlockedReport(
  { freight }: Pick<StageRecords, 'freight'>,
  { phase, diagnosis, message, freight: id }: TargetReport,
): boolean {
  return (
    phase === 'Failed' &&
    diagnosis?.notApplied === true &&
    !mayBreakManifests(
      freight.filter(it => it.id === id),
      message,
    )
  );
}

/** Describes what a person must fix, other than the version, before a release continues. */
export function findBlocker(
  records: StageRecords,
  { landing, run, subject, since, state: phase }: Release,
): string | undefined {
  if (!run && landing?.rollout?.state === 'blocked') {
    return landing.rollout.message;
  }
  if (!landing || phase !== 'open' || (run && run.deploy !== 'Progressing')) {
    return undefined;
  }
  const states = records.targets.flatMap(({ state }) => state ?? []);
  const blocked = states
    .flatMap(state =>
      subject.freight.flatMap(id => reportAbout(state, id) ?? []),
    )
    // A failing workload that may belong to another component is a blocker only in a stage
    // without health checks. Otherwise a health check already reports it.
    .find(
      it =>
        isBlockedReport(records, it) ||
        (it.diagnosis?.shared && records.health.length === 0),
    );
  const unmatched = states.find(
    it => !it.freight && !it.drift && it.receivedAt >= since,
  );
  return blocked?.message ?? unmatched?.diagnosis?.chartOnly;
}
