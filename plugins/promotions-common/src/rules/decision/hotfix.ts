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
 * Decides whether freight is a hotfix. It must come from an alternative origin, whatever its
 * number. Policies can waive gates for hotfixes, so two more conditions prevent abuse: the
 * stage must run a release to fix, and the freight must not be the same build as a regular
 * release.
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
 * Whether the freight can count as a hotfix of `base`. To skip gates, the document's editor
 * could declare the regular origin an alternative of a new, unused one. So until the stage has
 * run a version of the main origin, only a patch-level change counts.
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
 * Whether the freight has run in the stage while the stage was in its present environment. Runs
 * in other environments do not count, because the document's editor can move a stage.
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
