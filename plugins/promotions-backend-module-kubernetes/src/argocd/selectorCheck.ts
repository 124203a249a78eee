import { OTHER_CHANGE } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  isTerminal,
} from '@promotions/backstage-plugin-promotions-node';
import { isGone } from '../gitops/healthCheck';
import { combine, Match } from './combine';
import { ReportConfig } from './report';

type Promoted = NonNullable<ReportConfig['promoted']>;

/** Probes the current matches of a step's selector that belong to a target. */
export async function probeSelected(
  names: string[],
  { matches = [], targets = [], ...promoted }: Promoted,
  target: string | undefined,
  probe: (name: string, promoted: Promoted) => Promise<Match>,
): Promise<ConditionReport> {
  const synced = matches.filter(({ name }) => names.includes(name));
  const added = names.filter(name => !synced.some(it => it.name === name));
  const all = await Promise.all([
    ...synced.map(it =>
      probe(it.name, { ...promoted, revisions: it.revisions }),
    ),
    ...added.map(name =>
      probe(name, { ...promoted, isMoved: true }).then(
        asOtherChange,
        toUnknown,
      ),
    ),
  ]);
  const groupOf = (name?: string) => targets.find(it => it === name);
  const own = all.filter(
    it => !isGone(it.report) && groupOf(it.target) === groupOf(target),
  );
  if (own.length > 0) {
    return combineChecks(own);
  }
  return targets.length > 0 && !target
    ? { status: 'True', message: 'Every Application belongs to a target.' }
    : {
        status: 'Unknown',
        reason: 'NotFound',
        message: 'No Application of this target matches the selector.',
      };
}

/** An Application that the step did not sync can fail for its own reasons. */
function asOtherChange(match: Match): Match {
  return match.report.status === 'False' && !isGone(match.report)
    ? { ...match, report: { ...match.report, reason: OTHER_CHANGE } }
    : match;
}

/** A new match without a grant or annotations must not hide the others' health. */
function toUnknown(error: Error): Match {
  if (!isTerminal(error)) {
    throw error;
  }
  return { report: { status: 'Unknown', message: error.message }, origin: '' };
}

/**
 * Combines the checks of a target's Applications. A target reports only one
 * deployment, so take that of the Application most likely to have left the
 * promoted version, among those with the same sources as the first.
 */
function combineChecks(matches: Match[]): ConditionReport {
  const moved = matches.find(it => it.report.about);
  const alike = matches
    .filter(it => it.origin === matches[0].origin)
    .map(it => it.report);
  const { deployment, about = moved?.report.about } =
    alike.find(it => it.reason === 'OtherRevision') ??
    alike.find(it => it.deployment?.workloads?.isOutOfSync) ??
    alike.find(it => it.about) ??
    alike[0];
  const worst = combine(matches);
  return { ...worst, deployment, ...(worst.status === 'True' && { about }) };
}
