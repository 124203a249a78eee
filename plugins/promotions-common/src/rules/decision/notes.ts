import { compareInstants } from '../../lib/time/instant';
import { Decision, FreightWithStatus, Stage } from '../../model';
import { displayVersion, freightMadeAt } from '../../versions';
import { describeMissingArtifacts } from '../availability/missingArtifacts';
import { findUpstreamGap } from '../evidence/upstreamEvidence';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { findRolledBackBetween } from '../objections/earlierRollbacks';
import {
  findUnhealthyStages,
  findUnhealthyUpstreams,
  listUnreplaced,
  wantsPodsOf,
} from '../objections/upstreamHealth';
import { findAwaitedArtifacts, findNeededArtifacts } from './awaitedArtifacts';
import { findImagesLeftBehind } from './imagesLeftBehind';
import { describeSplitImages } from './splitImages';
import { describeUnrestored } from './unrestoredArtifacts';

export type DecisionNote = NonNullable<Decision['notes']>[number];

type NoteRule = (
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
) => DecisionNote | DecisionNote[];

/** Lists the facts that a user should know before promoting, and that stop no request. */
export function listNotes(...subject: Parameters<NoteRule>): DecisionNote[] {
  return [
    noteMissingArtifacts,
    noteEarlierRollback,
    noteUnhealthy,
    noteUnproven,
    noteImagesLeftBehind,
    noteSplitImages,
    noteUnrestored,
  ].flatMap(rule => rule(...subject));
}

/** If the freight waits for the artifacts, its requirement names them instead. */
function noteMissingArtifacts(
  ...subject: Parameters<NoteRule>
): ReturnType<NoteRule> {
  const missing = findNeededArtifacts(...subject);
  return missing.length > 0 && findAwaitedArtifacts(...subject).length === 0
    ? { kind: 'missingArtifact', message: describeMissingArtifacts(missing) }
    : [];
}

function noteEarlierRollback(
  ...[index, stage, freight]: Parameters<NoteRule>
): ReturnType<NoteRule> {
  const { from, mark } = findRolledBackBetween(index, stage, freight) ?? {};
  const rolledBackAt = mark?.requestedAt ?? mark?.at;
  return from && compareInstants(freightMadeAt(freight), rolledBackAt!) < 0
    ? {
        kind: 'predatesRollback',
        message: `It was built before ${displayVersion(
          from,
        )} was rolled back, so it may have the same fault.`,
      }
    : [];
}

function noteUnhealthy(
  ...[index, stage, freight]: Parameters<NoteRule>
): ReturnType<NoteRule> {
  const describe = (name: string) => {
    if (findUnhealthyStages(index, freight).includes(name)) {
      return 'is unhealthy with this version';
    }
    if (wantsPodsOf(index, name, freight.id)) {
      return 'was unhealthy with this version, and is not known to have recovered';
    }
    const isCurrent = listUnreplaced(index, name).includes(freight.id);
    return `was unhealthy with this version when it was ${isCurrent ? 'scaled to zero' : 'replaced'}`;
  };
  return findUnhealthyUpstreams(index, stage, freight).map(name => ({
    kind: 'unhealthyUpstream',
    stage: name,
    message: `${name} ${describe(name)}.`,
  }));
}

function noteUnproven(...subject: Parameters<NoteRule>): ReturnType<NoteRule> {
  const { predicate } = findUpstreamGap(...subject) ?? {};
  return predicate
    ? {
        kind: 'unproven',
        message: `It ${predicate}.`,
      }
    : [];
}

function noteImagesLeftBehind(
  ...subject: Parameters<NoteRule>
): ReturnType<NoteRule> {
  return findImagesLeftBehind(...subject).map(
    ({ name, tag = 'its digest' }) => ({
      kind: 'imageStaysBehind',
      message: `An earlier stage runs ${name} with the same tag, but the version does not contain it. It stays at ${tag} here, unless the steps write it. To promote both images, subscribe to both in one origin.`,
    }),
  );
}

function noteSplitImages(
  ...[index, , freight]: Parameters<NoteRule>
): ReturnType<NoteRule> {
  const message = describeSplitImages(index, freight);
  return message ? { kind: 'splitImages', message } : [];
}

function noteUnrestored(
  ...[index, stage, freight]: Parameters<NoteRule>
): ReturnType<NoteRule> {
  const current = index.currentFreight(stage.name, freight.origin);
  const text =
    current && describeUnrestored(index.snapshot.pipeline, current, freight);
  return text ? { kind: 'artifactStays', message: `${text}.` } : [];
}
