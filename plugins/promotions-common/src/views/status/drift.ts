import type { BoardStage } from '../../api';
import {
  driftOf,
  reportExpecting,
  versionReported,
} from '../../execution/lifecycle/targetReports';
import { TargetReport } from '../../model';
import { runningInstead } from '../../rules/desired';

type DriftFacts = Pick<
  BoardStage,
  'current' | 'targets' | 'promotion' | 'lastPromotion'
>;

/** Lists the targets that run something else than the promoted versions. */
export function driftedTargets({
  targets,
  current,
  promotion,
}: DriftFacts): Array<{ name: string; report: TargetReport }> {
  return targets.flatMap(({ name, state }) => {
    const missed = current
      .flatMap(({ freight }) => reportExpecting(state, freight) ?? [])
      .find(
        ({ drift, freight = '' }) =>
          drift || !promotion?.freight.includes(freight),
      );
    const report = missed ?? (state && driftOf(state));
    return report ? { name, report } : [];
  });
}

/**
 * Whether a target has left the version since its promotion. One that has yet
 * to receive it also reports another version.
 */
export function isUndoneOnTarget(stage: DriftFacts): boolean {
  const { phase, startedAt = '' } = stage.lastPromotion ?? {};
  return driftedTargets(stage).some(
    ({ report }) =>
      report.expected !== undefined &&
      report.phase === 'Succeeded' &&
      (phase !== 'Succeeded' || report.receivedAt > startedAt),
  );
}

/** Says what the first target that has drifted runs. */
export function driftCause(
  stage: DriftFacts,
  nameOf: (freight: string) => string,
): string | undefined {
  const [first] = driftedTargets(stage);
  if (!first) {
    return undefined;
  }
  const { name, report } = first;
  const { freight, value } = versionReported(report);
  const running = freight.map(nameOf).at(0) ?? value;
  const place = stage.targets.length > 1 ? ` in ${name}` : '';
  return running && report.expected && !freight.includes(report.expected)
    ? `${runningInstead(running, nameOf(report.expected))}${place}`
    : `${name} reports ${
        report.freight ? nameOf(report.freight) : value ?? report.revision
      }`;
}
