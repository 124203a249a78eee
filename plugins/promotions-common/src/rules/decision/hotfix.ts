import { displayVersion, isAlternative } from '../../versions';
import { artifactKeys } from '../../versions/sameRelease';
import { freightChange } from '../../versions/versionChange';
import { Freight, FreightWithStatus, Stage } from '../../model';
import { own } from '../../lib/own';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { RuledGate, waived } from './stageGates';

/** Whether freight is a hotfix for a stage. */
export interface HotfixStatus {
  isHotfix: boolean;
  /** Set if it comes from an alternative origin but does not qualify. */
  reason?: string;
}

const RELEASE: HotfixStatus = Object.freeze({ isHotfix: false });

/**
 * A hotfix comes from an alternative origin, however it is numbered. Policies
 * can waive gates for hotfixes, so the stage must have a release to fix, and a
 * release does not become a hotfix by also taking that route.
 */
export function hotfixStatus(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): HotfixStatus {
  const { origin } = freight;
  if (!isAlternative(index.snapshot.pipeline, freight)) {
    return RELEASE;
  }
  const current = index.currentFreight(stage.name, origin);
  // A hotfix that is deployed again, such as by a rollback, remains a hotfix.
  const isRepeat = current === freight || ranIn(index, stage, freight);
  const sorted = index.newestFirst(origin);
  const base = (
    isRepeat
      ? [...sorted.slice(sorted.indexOf(freight) + 1), ...sorted]
      : [current ?? []].flat()
  ).find(other => other !== freight && ranIn(index, stage, other));
  if (!base || !isPatchable(index, stage, base, freight)) {
    const reason = `${stage.name} runs no release that it could patch.`;
    return { isHotfix: false, reason };
  }
  const twin = releaseOfSameBuild(index, freight, base);
  const reason = twin && `it is the same build as ${displayVersion(twin)}.`;
  return { isHotfix: reason === undefined, reason };
}

/**
 * The document's editor can declare the origin of the releases an alternative to
 * a new one. Until the stage has run a version of the main origin, the route
 * therefore proves nothing, and only a patch counts.
 */
function isPatchable(
  index: SnapshotIndex,
  stage: Stage,
  base: Freight,
  hotfix: Freight,
): boolean {
  return (
    freightChange(base, hotfix) === 'patch' ||
    index
      .newestFirst(hotfix.origin)
      .some(
        other =>
          !isAlternative(index.snapshot.pipeline, other) &&
          ranIn(index, stage, other),
      )
  );
}

/** Returns the gate as it applies to freight with that status. */
export function scopedGate(
  { isHotfix, reason }: HotfixStatus,
  gate: RuledGate,
): RuledGate {
  const appliesTo = gate.gate?.appliesTo;
  if (appliesTo === (isHotfix ? 'Releases' : 'Hotfixes')) {
    const message = isHotfix
      ? 'Not required for a hotfix.'
      : 'Required only for hotfixes.';
    return waived(gate, Object.freeze({ status: 'Met', message }));
  }
  if (appliesTo === undefined || reason === undefined) {
    return gate;
  }
  return {
    ...gate,
    evaluate(context) {
      const result = gate.evaluate(context);
      return result.status === 'Met'
        ? result
        : { ...result, message: `${result.message} Not a hotfix: ${reason}` };
    },
  };
}

/**
 * The document's editor can move a stage, so the base must have entered it in
 * its present environment.
 */
function ranIn(
  index: SnapshotIndex,
  { name, environment }: Stage,
  { id, status }: FreightWithStatus,
): boolean {
  const verified = own(status.verifiedIn, name);
  return (
    (verified !== undefined && verified.environment === environment) ||
    index
      .promotions(name)
      .some(
        promotion =>
          promotion.phase === 'Succeeded' &&
          promotion.environment === environment &&
          promotion.freight.includes(id),
      )
  );
}

/**
 * Finds a release that has one of the builds that the hotfix changes. The main
 * origin may discover the hotfix too, so a patch of the base does not count.
 */
function releaseOfSameBuild(
  index: SnapshotIndex,
  hotfix: Freight,
  base: Freight,
): Freight | undefined {
  const keysOf = (freight: Freight) => artifactKeys(freight).flat();
  const unchanged = keysOf(base);
  const changed = keysOf(hotfix).filter(key => !unchanged.includes(key));
  return index
    .newestFirst(hotfix.origin)
    .find(
      other =>
        other.via !== hotfix.via &&
        keysOf(other).some(key => changed.includes(key)) &&
        freightChange(base, other) !== 'patch',
    );
}
