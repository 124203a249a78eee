import { freightVersion, freightVersions } from '../freight';
import {
  Artifact,
  FreightWithStatus,
  PipelineSnapshot,
  TargetState,
} from '../model';
import { listed } from '../support/sentences';
import {
  freightOfUnknown,
  isPromotedTo,
  Meaning,
  meaningOf,
  ReportedPlace,
} from './meaning';
import { reportAbout, withReport } from './reports';

/** A target's report before its revision is resolved. */
export type Said = Omit<TargetState, 'freight' | 'drift' | 'reports'>;

/** A report with its revision resolved. */
export interface Reading {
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
export function readReport(
  snapshot: PipelineSnapshot,
  place: ReportedPlace,
  said: Said,
  known: TargetState | undefined,
): Reading {
  const { stage } = place;
  const meaning = meaningOf(snapshot, place, said.revision);
  const add = (
    before: TargetState | undefined,
    about: { id: string; origin: string } | undefined,
    drift: boolean,
  ) =>
    withReport({
      stage,
      freight: snapshot.freight,
      known: before,
      origin: about?.origin,
      report: { ...said, freight: about?.id, drift },
    });
  if (meaning.kind === 'freight') {
    const { freight, also } = meaning;
    const hasDrifted = ({ id }: FreightWithStatus) =>
      !isPromotedTo(snapshot, stage, id) && !awaitsMerge(snapshot, known, id);
    const others = also.reduce(
      (before, one) => add(before, one, hasDrifted(one)) ?? before,
      known,
    );
    const drift = hasDrifted(freight);
    return {
      message: drift
        ? `${freightVersion(freight)} was reported in ${nameOf(
            said,
          )} but was not promoted there.`
        : `${freightVersion(freight)} in ${nameOf(said)}: ${said.phase}.`,
      freight: freight.id,
      drift,
      target: add(others, freight, drift),
    };
  }
  const creates =
    meaning.kind === 'unknown'
      ? freightOfUnknown(snapshot, stage, said.revision)
      : undefined;
  if (creates) {
    return {
      message: `Revision ${said.revision} was reported in ${nameOf(
        said,
      )} and added as a new version.`,
      freight: creates.id,
      drift: false,
      target: add(known, creates, false),
      creates,
    };
  }
  const drift = meaning.kind !== 'open';
  return {
    message: whyUnknown(meaning, said),
    drift,
    target: add(known, undefined, drift),
  };
}

/** A target whose pull request is open is expected to keep the version it has. */
function awaitsMerge(
  { conditions }: PipelineSnapshot,
  known: TargetState | undefined,
  freight: string,
): boolean {
  return (
    known !== undefined &&
    reportAbout(known, freight)?.drift === false &&
    conditions.some(
      ({ type, status, stage, target }) =>
        type === 'PullRequestOpen' &&
        status !== 'False' &&
        stage === known.stage &&
        target === known.target,
    )
  );
}

/**
 * Explains why a report's revision cannot be resolved. Undefined if it can.
 *
 * @internal
 */
export function whyNotUnderstood(
  snapshot: PipelineSnapshot,
  place: ReportedPlace,
  said: Said,
): string | undefined {
  const meaning = meaningOf(snapshot, place, said.revision);
  return meaning.kind === 'freight' ? undefined : whyUnknown(meaning, said);
}

function whyUnknown(
  meaning: Exclude<Meaning, { kind: 'freight' }>,
  said: Said,
): string {
  const reported = `Revision ${said.revision} was reported in ${nameOf(said)}`;
  switch (meaning.kind) {
    case 'ambiguous':
      return `${reported}. It could be ${listed(
        freightVersions(meaning.freight),
        'or',
      )}. Report a digest or a full commit hash instead.`;
    case 'open':
      return `${reported}. Searching its history for a promoted commit.`;
    default:
      return `${reported}. It matches no version that the stage accepts.`;
  }
}

function nameOf({ stage, target }: Said): string {
  return `${stage}/${target}`;
}
