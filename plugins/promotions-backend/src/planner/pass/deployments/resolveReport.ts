import {
  commitOf,
  displayVersion,
  freightVersions,
  parseReference,
  PendingEvent,
  PipelineSnapshot,
  formatList,
  reportExpecting,
  withReport,
  hasPassed,
  trackChanges,
  snapshotIndex,
  isRollbackPromotion,
  desiredStatesOf,
  hasApplied,
  isOverridden,
  reportAbout,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Artifact,
  FreightWithStatus,
  Stage,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { withEarlierChecks, withLateCheck } from './earlierChecks';
import { freightOfUnknown } from './sightings';
import {
  isPromotedTo,
  ResolvedRevision,
  resolveRevision,
  ReportedPlace,
} from './resolveRevision';

/** A target's report before its revision is resolved. */
export type RawReport = Omit<
  TargetState,
  'freight' | 'drift' | 'value' | 'reports'
>;

type EventDetails = Pick<PendingEvent, 'reading' | 'isManifestCommit'>;

/** A report with its revision resolved. */
export interface ResolvedReport {
  message: string;
  freight?: string;
  drift: boolean;
  /** The updated target. Unset if a newer report exists. */
  target?: TargetState;
  /** Freight to create from the revision. */
  creates?: { id: string; origin: string; artifacts: Artifact[] };
}

/**
 * Resolves a report and applies it to the target.
 *
 * @param previous - The target's state before the report.
 */
export function resolveReport(
  snapshot: PipelineSnapshot,
  place: ReportedPlace,
  raw: RawReport,
  previous: TargetState | undefined,
  { reading, isManifestCommit }: EventDetails = {},
): ResolvedReport {
  const { noVersion } = raw.diagnosis ?? {};
  const resolved: ResolvedRevision = noVersion
    ? { kind: 'unknown', value: raw.revision }
    : resolveRevision(snapshot, place, raw.revision, reading);
  const creates =
    resolved.kind === 'unknown' && !noVersion
      ? freightOfUnknown(snapshot, place.stage, {
          revision: raw.revision,
          version: resolved.version,
          isManifestCommit,
        })
      : undefined;
  const result = applyReport(snapshot, place, raw, previous, {
    resolved,
    creates,
  });
  if (!result.target) {
    const target = withLateCheck(previous, raw);
    const message = `${result.message} The event arrived after the end of its run.`;
    return target ? { ...result, target, message } : result;
  }
  const freight =
    resolved.kind === 'freight'
      ? [resolved.freight, ...resolved.also].map(({ id }) => id)
      : [result.freight ?? []].flat();
  const changes = trackChanges(previous, raw, freight);
  // Keep `firstSighting` if the same revision is matched to freight only later.
  const firstSighting =
    place.stage.external &&
    (!previous ||
      (previous.firstSighting &&
        (previous.revision === raw.revision ||
          freight.some(id => reportAbout(previous, id)))));
  const target = {
    ...result.target,
    ...(changes.length > 0 && { changes }),
    ...(firstSighting && { firstSighting }),
  };
  return { ...result, target };
}

function applyReport(
  snapshot: PipelineSnapshot,
  { stage }: ReportedPlace,
  raw: RawReport,
  previous: TargetState | undefined,
  {
    resolved,
    creates,
  }: { resolved: ResolvedRevision } & Pick<ResolvedReport, 'creates'>,
): ResolvedReport {
  const chartOnly =
    isChartBesideImages(snapshot, raw) && raw.diagnosis?.chartOnly;
  const add = (
    before: TargetState | undefined,
    about: { id: string; origin: string } | undefined,
    drift: boolean,
    value?: string,
  ) =>
    withReport({
      stage,
      freight: snapshot.freight,
      known: before,
      origin: about?.origin,
      report: withExpectedVersion(snapshot, stage, before, {
        ...withEarlierChecks(snapshot, raw, before, about?.id),
        freight: about?.id,
        drift,
        ...(value && { value }),
      }),
    });
  if (resolved.kind === 'freight') {
    const { freight, also } = resolved;
    const hasDrifted = ({ id }: FreightWithStatus) =>
      !stage.external &&
      !isPromotedTo(snapshot, stage, id) &&
      !raw.diagnosis?.restored &&
      !awaitsRelease(snapshot, raw, previous, id);
    const others = also.reduce(
      (before, item) => add(before, item, hasDrifted(item)) ?? before,
      previous,
    );
    const drift = hasDrifted(freight);
    return {
      message: drift
        ? `${displayVersion(freight)} was reported in ${nameOf(
            raw,
          )} but was not promoted there.`
        : `${displayVersion(freight)} in ${nameOf(raw)}: ${raw.phase}.`,
      freight: freight.id,
      drift,
      target: add(others, freight, drift),
    };
  }
  if (chartOnly) {
    return {
      message: chartOnly,
      drift: false,
      target: add(previous, undefined, false),
    };
  }
  if (creates) {
    return {
      message: `Revision ${raw.revision} was reported in ${nameOf(
        raw,
      )} and added as a new version.`,
      freight: creates.id,
      drift: false,
      target: add(previous, creates, false),
      creates,
    };
  }
  const drift = resolved.kind !== 'open';
  return {
    message:
      stage.external && resolved.kind === 'unknown'
        ? `${valueOf(stage, resolved, raw) ?? raw.revision} in ${nameOf(
            raw,
          )}: ${raw.phase}. It is not a version of the pipeline.`
        : whyUnknown(resolved, raw),
    drift,
    target: add(
      previous,
      undefined,
      drift,
      resolved.kind === 'open' ? undefined : valueOf(stage, resolved, raw),
    ),
  };
}

/** The version of a chart says nothing about a pipeline that releases only images. */
function isChartBesideImages(
  { freight }: PipelineSnapshot,
  { diagnosis }: RawReport,
) {
  const artifacts = diagnosis?.chartOnly
    ? freight.flatMap(it => it.artifacts)
    : [];
  return (
    artifacts.length > 0 && artifacts.every(({ kind }) => kind === 'image')
  );
}

/**
 * Returns the value of the version fields, or the tag of a reported image. In an
 * external stage, any other revision than a commit is a version too.
 */
function valueOf(
  { external }: Stage,
  resolved: ResolvedRevision,
  { revision }: RawReport,
) {
  const { repository, tag } = parseReference(revision);
  return (
    (resolved.kind === 'unknown' && resolved.value) ||
    (repository?.includes('/') && tag) ||
    (external && !commitOf(revision) ? revision : undefined)
  );
}

/**
 * Adds what only the target's previous state can show: whether it has left a
 * promoted version, as opposed to not having received it yet.
 */
function withExpectedVersion(
  snapshot: PipelineSnapshot,
  stage: Stage,
  before: TargetState | undefined,
  { expected: contradicted, ...report }: TargetState,
): TargetState {
  if (stage.external) {
    return report;
  }
  const { phase, freight = '', drift } = report;
  const index = snapshotIndex(snapshot);
  const origin = index.freight(freight)?.origin;
  const isFinal = phase === 'Succeeded' && (drift || freight !== '');
  // The target has also left its version if a person has deployed the version of
  // an unfinished rollback by hand, because that rollback can still be abandoned.
  const hasLeft =
    drift || index.inFlight(stage.name, freight).some(isRollbackPromotion);
  const expected = [
    contradicted,
    ...snapshot.current
      .filter(
        it => it.stage === stage.name && it.origin === (origin ?? it.origin),
      )
      .map(entry => entry.freight)
      .filter(
        id =>
          before &&
          (reportExpecting(before, id) ||
            (hasLeft && (hasApplied(before, id) || reportAbout(before, id)))),
      ),
  ].find(
    id =>
      id && !(isFinal && id === freight) && isPromotedTo(snapshot, stage, id),
  );
  // A starting sync keeps the previous `imageMatch`. If an Application pins 1.0 while git has
  // 1.1, losing `overridden` would make the end of a manual sync look like a rollback of 1.1.
  const imageMatch =
    before && phase !== 'Succeeded'
      ? (
          reportAbout(before, freight) ??
          [reportExpecting(before, freight)].find(isOverridden)
        )?.imageMatch
      : undefined;
  return {
    ...report,
    ...(expected && { expected }),
    ...(imageMatch && { imageMatch }),
  };
}

/** Whether the target keeps its version because a release has yet to reach it. */
function awaitsRelease(
  snapshot: PipelineSnapshot,
  raw: RawReport,
  previous: TargetState | undefined,
  freight: string,
): boolean {
  return (
    previous !== undefined &&
    reportAbout(previous, freight)?.drift === false &&
    (hasOpenPullRequest(snapshot, raw) ||
      isReplacedInGit(snapshot, raw, freight))
  );
}

function hasOpenPullRequest(
  { conditions }: PipelineSnapshot,
  raw: RawReport,
): boolean {
  return conditions.some(
    ({ type, status, stage, target }) =>
      type === 'PullRequestOpen' &&
      status !== 'False' &&
      stage === raw.stage &&
      target === raw.target,
  );
}

/**
 * On a shared branch, a target can report a commit from just before the one that
 * is being released. It then still runs its version, which git no longer has.
 */
function isReplacedInGit(
  snapshot: PipelineSnapshot,
  { stage, target, revision }: RawReport,
  freight: string,
): boolean {
  const desired = desiredStatesOf(snapshot, stage).filter(
    it => (it.target ?? target) === target,
  );
  return (
    commitOf(revision) !== undefined &&
    desired.length > 0 &&
    desired.every(it => !it.error && !it.freight.includes(freight)) &&
    snapshot.runs.some(
      it =>
        it.stage === stage &&
        it.state === 'Progressing' &&
        !hasPassed(it.deploy),
    )
  );
}

/** Explains why a report's revision cannot be resolved. Undefined if it can. */
export function whyUnresolved(
  snapshot: PipelineSnapshot,
  place: ReportedPlace,
  state: TargetState,
): string | undefined {
  const { revision, value } = state;
  // This replica may not have read the commit.
  const resolved: ResolvedRevision =
    value !== undefined && commitOf(revision)
      ? { kind: 'unknown', value }
      : resolveRevision(snapshot, place, revision);
  return resolved.kind === 'freight' ? undefined : whyUnknown(resolved, state);
}

function whyUnknown(
  resolved: Exclude<ResolvedRevision, { kind: 'freight' }>,
  raw: RawReport,
): string {
  const reported = `Revision ${raw.revision} was reported in ${nameOf(raw)}`;
  switch (resolved.kind) {
    case 'ambiguous':
      return `${reported}. It could be ${formatList(
        freightVersions(resolved.freight),
        'or',
      )}. Report a digest or a full commit hash instead.`;
    case 'open':
      return `${reported}. Checking which version that commit has.`;
    default:
      return resolved.value
        ? `${reported}. It has ${resolved.value}, which matches no version that the stage accepts.`
        : `${reported}. It matches no version that the stage accepts.`;
  }
}

function nameOf({ stage, target }: RawReport): string {
  return `${stage}/${target}`;
}
