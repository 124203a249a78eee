import { snapshotIndex } from '../lookup/SnapshotIndex';
import { compareFreight, freightVersions } from '../../versions';
import { freightChange } from '../../versions/versionChange';
import { Freight, PipelineSnapshot, Stage } from '../../model';
import { own } from '../../lib/own';
import { readGiven, replacedVersion } from '../../serving';

/**
 * The largest version change that is promoted to a stage automatically: the
 * stricter of the policy's limit and the document's. Undefined if unlimited.
 */
export function changeLimit(
  snapshot: Pick<PipelineSnapshot, 'autoPromotion'>,
  stage: Stage,
): { max: 'patch' | 'minor'; setBy: string } | undefined {
  const { policy, maxAutoChange: ofPolicy } =
    own(snapshot.autoPromotion, stage.name) ?? {};
  const ofDocument = stage.promotion.maxAutoChange;
  if (ofPolicy && (ofPolicy === 'patch' || ofDocument !== 'patch')) {
    return { max: ofPolicy, setBy: `Policy ${policy}` };
  }
  return ofDocument && { max: ofDocument, setBy: 'The pipeline document' };
}

/**
 * Explains why freight exceeds the stage's {@link changeLimit}, or returns
 * undefined if it does not. A change of unknown size exceeds every limit.
 *
 * @param compareWith - Defaults to the stage's current freight of the same origin,
 * or to the older one that it runs.
 */
export function whyOverChangeLimit(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
  compareWith?: Freight,
): string | undefined {
  const limit = changeLimit(snapshot, stage);
  if (!limit) {
    return undefined;
  }
  const index = snapshotIndex(snapshot);
  const current = index.freight(
    index.current(stage.name, freight.origin) ?? '',
  );
  const given = replacedVersion(
    readGiven(snapshot, stage),
    freight,
    snapshot.freight,
  );
  const isReverted =
    current &&
    given &&
    current.id !== freight.id &&
    compareFreight(current, given) < 0;
  const from = compareWith ?? (isReverted ? given : current);
  const change =
    from && (from.id === freight.id ? 'none' : freightChange(from, freight));
  if (change === 'none' || change === 'patch' || change === limit.max) {
    return undefined;
  }
  const [next, running] = freightVersions(from ? [freight, from] : [freight]);
  let cause = `${stage.name} has no version to compare it with`;
  if (from) {
    cause = change
      ? `it is a ${change} change from ${running}`
      : `its versions cannot be compared with those of ${running}`;
  }
  const allowed = limit.max === 'patch' ? 'patch' : 'patch and minor';
  return `${next} needs a manual promotion: ${cause}. ${limit.setBy} limits automatic promotion to ${allowed} changes.`;
}
