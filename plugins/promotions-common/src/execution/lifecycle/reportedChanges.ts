import {
  AppliedChange,
  MAX_APPLIED_CHANGES,
  TargetReport,
  TargetState,
} from '../../model';
import { commitOf } from '../../versions';
import { reportAbout } from '../../serving';

/**
 * Lists the changes that a target has reported. A report that only repeats the
 * version is stored without a pass, so its commit is added here.
 */
export function listReportedChanges(state: TargetState): AppliedChange[] {
  const { changes = [], reports, revision, diagnosis } = state;
  const [from] = changes.at(-1)?.to ?? [];
  const to = from && commitOf(revision);
  return from && to && from !== to && !reports
    ? append(changes, {
        from: [from],
        to: [to],
        sameVersion: true,
        ...(diagnosis?.announcesChanges && { changedResources: false }),
      })
    : changes;
}

/**
 * Returns the changes of a target after a report.
 *
 * @param freight - IDs of the freight that the reported revision has
 */
export function trackChanges(
  before: TargetState | undefined,
  {
    revision,
    at,
    diagnosis,
  }: Pick<TargetReport, 'revision' | 'at' | 'diagnosis'>,
  freight: string[],
): AppliedChange[] {
  const known = before ? listReportedChanges(before) : [];
  const earlier = freight.map(id => before && reportAbout(before, id));
  const [last] = earlier;
  const [from, to] = [last?.revision ?? known.at(-1)?.to[0], revision].map(it =>
    [commitOf(it ?? '') ?? []].flat(),
  );
  if (earlier.includes(undefined)) {
    // The report has a new version. Record nothing for a target that reports no commits and
    // has no recorded changes, because there is no other change to distinguish the release
    // from.
    return to.length + known.length > 0
      ? append(known, { at, from, to, sameVersion: false })
      : [];
  }
  const changedResources = diagnosis?.announcesChanges
    ? false
    : diagnosis?.changedResources;
  // The version of a chart stays the same if only its values change.
  const isNew =
    to.length > 0
      ? to[0] !== from[0]
      : changedResources && last?.phase === 'Succeeded';
  const change = { at, from, to, sameVersion: true };
  if (!last || !isNew) {
    return known;
  }
  // If this is the first change of a target that reports no commits, also record when the
  // version arrived. That time limits the search for the commits that caused the change.
  const arrival = { at: last.at, from: [], to: [], sameVersion: false };
  return append(known.length + to.length > 0 ? known : [arrival], {
    ...change,
    ...(changedResources !== undefined && { changedResources }),
  });
}

/**
 * On a shared branch, a target can report every commit. Joins such reports, so
 * that they do not push the release out of the list.
 */
function append(all: AppliedChange[], next: AppliedChange): AppliedChange[] {
  const last = all.at(-1);
  if (
    last?.sameVersion &&
    next.sameVersion &&
    !next.changedResources &&
    last.changedResources === next.changedResources
  ) {
    const { at: _at, ...joined } = last;
    return [...all.slice(0, -1), { ...joined, to: next.to }];
  }
  return [...all, next].slice(-MAX_APPLIED_CHANGES);
}
