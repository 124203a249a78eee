import {
  compareFreight,
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  assessAvailability,
  formatList,
  hasRunFailed,
  isControlFlow,
  isVerifiedIn,
  PipelineSnapshot,
  readServing,
  readStageRecords,
  snapshotIndex,
} from '@promotions/backstage-plugin-promotions-common/internal';

const MAX_CHOICES = 10;

/** A version, or a sentence that says why a user must choose one. */
export type VersionChoice =
  | { freight: FreightWithStatus; why?: undefined }
  | { freight?: undefined; why: string };

interface Place {
  snapshot: PipelineSnapshot;
  stage: Stage;
  origin: string;
}

/** Lists the stages that deploy an origin directly before a stage. */
export function listDeployingUpstreams({
  snapshot,
  stage,
  origin,
}: Place): Stage[] {
  const upstreams = stage.freight
    .filter(it => it.origin === origin)
    .flatMap(it => it.sources.stages)
    .flatMap(name => snapshotIndex(snapshot).stage(name) ?? [])
    .flatMap(it =>
      isControlFlow(it)
        ? listDeployingUpstreams({ snapshot, stage: it, origin })
        : it,
    );
  return [...new Set(upstreams)];
}

/** Lists the newest versions of an origin that are available to the stage. */
export function listChoices(
  { snapshot, stage, origin }: Place,
  now: Date,
): FreightWithStatus[] {
  const index = snapshotIndex(snapshot);
  const current = index.currentFreight(stage.name, origin);
  return index
    .loaded(origin)
    .filter(it => !current || compareFreight(it, current) <= 0)
    .filter(
      it =>
        assessAvailability(stage, it, now.getTime(), index.rejections())
          .availableFrom < Infinity,
    )
    .slice(0, MAX_CHOICES);
}

/**
 * Chooses the version that was tested with the other components: the one that serves,
 * verified, in the upstream stages now. A first stage has none, and takes the newest.
 *
 * @param nameOf - returns how the reader may be shown a stage
 */
export function findTestedVersion(
  place: Place,
  now: Date,
  nameOf: (stage: Stage) => string,
): VersionChoice {
  const { snapshot, origin } = place;
  const upstreams = listDeployingUpstreams(place);
  if (upstreams.length === 0) {
    const [freight] = listChoices(place, now);
    return freight
      ? { freight }
      : { why: `The origin ${origin} has no version yet.` };
  }
  const found = upstreams.flatMap(
    stage => findSettledVersion({ ...place, stage }, nameOf(stage)) ?? [],
  );
  const unsettled = found.find(it => it.why);
  if (unsettled || found.length === 0) {
    return (
      unsettled ?? {
        why: `No version has reached ${formatList([...new Set(upstreams.map(nameOf))])} yet.`,
      }
    );
  }
  const current = (stage: Stage) =>
    snapshotIndex(snapshot).currentFreight(stage.name, origin);
  return found.every(it => it.freight === found[0].freight)
    ? found[0]
    : {
        why: `The versions in ${formatList([...new Set(upstreams.filter(current).map(nameOf))])} differ.`,
      };
}

/** Returns the stage's version if the promoted one, git and what serves agree, and it is verified. Undefined if it has none. */
export function findSettledVersion(
  { snapshot, stage, origin }: Place,
  name = stage.name,
): VersionChoice | undefined {
  const index = snapshotIndex(snapshot);
  const records = readStageRecords(snapshot, stage);
  const targets = readServing(records).facts.filter(it => it.origin === origin);
  const freight = index.currentFreight(stage.name, origin);
  const run = freight && index.newestRun(stage.name, freight.id);
  const isDeploying =
    targets.some(it => it.agreement === 'arriving') ||
    run?.state === 'Progressing' ||
    records.promotions.some(
      it =>
        it.phase === 'Running' &&
        it.freight.some(id => index.freight(id)?.origin === origin),
    );
  if (isDeploying) {
    return { why: `A release to ${name} is still in progress.` };
  }
  if (!freight) {
    return undefined;
  }
  if (
    targets.some(it => it.agreement === 'failed') ||
    (run && hasRunFailed(run, freight.status))
  ) {
    return { why: `The last release to ${name} has failed.` };
  }
  const hasOther = targets.some(({ given, inGit, serving = [] }) =>
    [given?.freight, inGit?.freight, ...serving.map(it => [it.freight])].some(
      ids => ids && !ids.includes(freight.id),
    ),
  );
  if (hasOther) {
    return {
      why: `The promoted version, git and the workloads differ in ${name}.`,
    };
  }
  return isVerifiedIn(freight.status, stage.name)
    ? { freight }
    : { why: `The version in ${name} is not verified.` };
}
