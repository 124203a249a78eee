import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  allReports,
  mainOrigins,
  PipelineSnapshot,
  versionIn,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { BranchHistory, LostWrite, short } from './readBranch';

/** A release that the database lacks. Its freight may not exist yet. */
export type UnrecordedRelease = Pick<
  LostWrite,
  'freight' | 'artifacts' | 'replaced'
> & {
  committedAt?: string;
  commits: Array<Omit<WritePlace, 'stage'> & { commit: string }>;
};

/** What the database lacks about one stage. */
export interface StageGap {
  /** By origin, oldest first. */
  releases: Map<string, UnrecordedRelease[]>;
  unsettled: string[];
  /** Whether a commit by hand has followed the releases. */
  hasOutsideChange?: boolean;
}

const PROMOTE = 'Promote the version that it should run.';

/** Decides what a stage adopts: from git if it has version fields, or else from its targets. */
export function findLostReleases(
  snapshot: PipelineSnapshot,
  stage: Stage,
  branches: BranchHistory[],
): StageGap {
  const gap: StageGap = { releases: new Map(), unsettled: [] };
  const problem = branches.find(it => it.problem)?.problem;
  if (problem) {
    return { ...gap, unsettled: [problem] };
  }
  for (const origin of mainOrigins(stage.freight)) {
    const current = snapshot.current.find(
      it => it.stage === stage.name && it.origin === origin,
    )?.freight;
    const found =
      branches.length > 0
        ? fromGit(origin, current, branches)
        : fromTargets(snapshot, stage, origin, current);
    if (typeof found === 'string') {
      gap.unsettled.push(found);
    } else if (found.length > 0) {
      gap.releases.set(origin, found);
    }
  }
  for (const commit of new Set(
    branches.flatMap(it => it.outsideCommit ?? []),
  )) {
    gap.hasOutsideChange = true;
    gap.unsettled.push(
      `Commit ${short(
        commit,
      )} claims no promotion, and remains an outside change. Keep or undo it on the stage's card.`,
    );
  }
  return gap;
}

function fromGit(
  origin: string,
  current: string | undefined,
  branches: BranchHistory[],
): UnrecordedRelease[] | string {
  const trails = branches
    .filter(it => it.origins.includes(origin))
    .map(({ place: { stage: _, ...place }, writes }) => ({
      place,
      writes: writes.filter(it => it.origin === origin),
    }))
    .sort((a, b) => b.writes.length - a.writes.length);
  if (
    new Set(trails.map(it => it.writes.at(-1)?.freight ?? current)).size > 1
  ) {
    return `Its targets have different versions in git. ${PROMOTE}`;
  }
  return (trails.at(0)?.writes ?? [])
    .filter((it, n, all) => it.freight !== (all[n - 1]?.freight ?? current))
    .map(({ freight, artifacts, replaced, committedAt }) => ({
      freight,
      artifacts,
      replaced,
      committedAt,
      commits: trails.flatMap(({ place, writes }) =>
        writes
          .filter(it => it.freight === freight)
          .slice(-1)
          .map(({ commit }) => ({ ...place, commit })),
      ),
    }));
}

function fromTargets(
  snapshot: PipelineSnapshot,
  stage: Stage,
  origin: string,
  current: string | undefined,
): UnrecordedRelease[] | string {
  const originOf = (id?: string) =>
    snapshot.freight.find(it => it.id === id)?.origin ?? origin;
  const reports = snapshot.targets
    .filter(it => it.stage === stage.name)
    .filter(it => stage.targets.some(({ name }) => name === it.target))
    .flatMap(it => allReports(it).map(report => ({ ...it, ...report })))
    .filter(it => originOf(it.freight) === origin);
  if (reports.length === 0) {
    return current
      ? `Neither git nor a target shows what it runs. If that is no longer ${versionIn(
          snapshot,
          current,
        )}, promote the deployed version.`
      : [];
  }
  const ahead = reports.find(it => it.drift);
  if (!ahead) {
    return [];
  }
  const { target, revision, freight } = ahead;
  if (!freight) {
    return `${target} reports ${revision}, which identifies no version. Create that version, and catch up again.`;
  }
  return reports.every(it => it.freight === freight && it.phase === 'Succeeded')
    ? [{ freight, commits: [] }]
    : `Not all of its targets have deployed ${versionIn(
        snapshot,
        freight,
      )}. Catch up again once they have, or promote the version that it should run.`;
}
