import {
  Freight,
  TargetReport,
} from '@promotions/backstage-plugin-promotions-common';
import {
  allReports,
  commitOf,
  desiredStatesOf,
  hasPassed,
  StoredDesiredState,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Outbound } from '@promotions/backstage-plugin-promotions-node';
import {
  resultWithin,
  Cache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { SeenRevisions, WatchedSnapshot } from '../../database/Store';
import {
  haveSameValues,
  pathsOf,
} from '../../execution/desiredState/fieldValues';
import { StageReader } from '../../execution/desiredState/StageReader';
import { withTimeout } from '../../lib/timeout';
import { matchImagesExactly } from './runningImages';

/** How long a report waits for git. */
const MAX_WAIT_MS = 5_000;

/** The stored versions and target states of one stage. */
export interface ReportedVersions extends Pick<
  WatchedSnapshot,
  'current' | 'targets' | 'desiredStates' | 'freight'
> {
  /** Whether a promotion or a run waits for a deployment, which may be of any commit. */
  isReleasing: boolean;
}

/**
 * Selects the versions and target states of one stage.
 *
 * @param reporter - determines which promotions count for `isReleasing`. A sender reports each
 * commit only once, so all of them count. A probe runs again when a promotion lands, so only
 * those that have landed count, and not one that waits for a merge.
 */
export function selectStageVersions(
  snapshot: WatchedSnapshot,
  stage: string,
  reporter: 'sender' | 'probe',
): ReportedVersions {
  const isOfStage = (item: { stage: string }) => item.stage === stage;
  const current = snapshot.current.filter(isOfStage);
  const targets = snapshot.targets.filter(isOfStage);
  const ids = [...current, ...targets].map(({ freight }) => freight);
  return {
    current,
    targets,
    desiredStates: desiredStatesOf(snapshot, stage),
    freight: snapshot.freight.filter(({ id }) => ids.includes(id)),
    isReleasing:
      snapshot.promotions.some(
        it => isOfStage(it) && (reporter === 'sender' || it.landing),
      ) || snapshot.runs.some(it => isOfStage(it) && !hasPassed(it.deploy)),
  };
}

/** A target, and the access to its repository. */
export interface ComparedTarget {
  versions: ReportedVersions;
  target: string;
  outbound(): Outbound;
}

/** A deployment, whose images may have been compared already. */
export type SeenReport = SeenRevisions & Pick<TargetReport, 'imageMatch'>;

/**
 * Recognizes the reports that change neither the version, the phase nor the images
 * of a target. On a shared branch, each commit causes one for every target.
 */
export class RepeatDetector {
  /** The commits that git was too slow for, so that it delays their targets only once. */
  readonly #slow = new Cache<true>({ ttlMs: 60_000 });

  constructor(
    private readonly reader: Pick<StageReader, 'files' | 'signal'>,
    private readonly timeoutMs: number,
  ) {}

  /** Returns false if in doubt. Needs no database, and git only for a new commit. */
  async isRepeat(compared: ComparedTarget, seen: SeenReport): Promise<boolean> {
    const { versions, target } = compared;
    const state = versions.targets.find(it => it.target === target);
    const stored: TargetReport[] = state ? allReports(state) : [];
    if (!state || seen.phase === 'Failed' || !stored.every(isFinal)) {
      return false;
    }
    // A release may be the first to use a source that has no stored report.
    if (versions.isReleasing && (seen.sources?.length ?? 0) > 1) {
      return false;
    }
    const running = listRunning(versions, stored);
    const imageMatch = seen.images
      ? matchImagesExactly(versions, state.stage, seen, running)
      : seen.imageMatch;
    const hasSameImages =
      (imageMatch === state.imageMatch &&
        !(seen.images && imageMatch === 'mixed')) ||
      (imageMatch === undefined &&
        (seen.phase === 'Started' || state.imageMatch !== 'unconfirmed'));
    if (!hasSameImages) {
      return false;
    }
    // The caller's own comparison confirms the reported version, which may be another one.
    const isProven =
      seen.images !== undefined &&
      imageMatch === 'confirmed' &&
      hasOnlyImages(versions, stored);
    const names = (
      seen.sources ?? seen.revisions.map(revision => ({ revision }))
    ).map(({ revision }) => listNames(revision, seen.aliases));
    const pairs = await Promise.all(
      names.map(own =>
        Promise.all(
          stored.map(
            report =>
              own.includes(report.revision) ||
              this.#hasSameVersion(compared, report, own, isProven),
          ),
        ),
      ),
    );
    // Of several sources, only those that promotions write to are stored.
    return (
      stored.every((_, n) => pairs.some(matches => matches[n])) &&
      (seen.sources !== undefined || pairs.every(it => it.includes(true)))
    );
  }

  /** @param isProven - whether the running images identify the version */
  async #hasSameVersion(
    compared: ComparedTarget,
    report: TargetReport,
    names: string[],
    isProven: boolean,
  ): Promise<boolean> {
    const { versions, target } = compared;
    const [commit] = names.flatMap(name => commitOf(name) ?? []);
    if (!commit || !commitOf(report.revision) || versions.isReleasing) {
      return false;
    }
    const [desired, other] = versions.desiredStates.filter(
      it => (it.target ?? target) === target,
    );
    return (
      isProven ||
      (desired !== undefined &&
        other === undefined &&
        namesVersion(desired, report) &&
        this.#hasValues(compared, desired, commit))
    );
  }

  /** Whether the version fields have the same values at the commit. */
  async #hasValues(
    { outbound }: ComparedTarget,
    { repository, branch, fields }: StoredDesiredState,
    commit: string,
  ): Promise<boolean> {
    const { files, signal: stopped } = this.reader;
    if (!files || this.#slow.get(commit)) {
      return false;
    }
    const compare = async (signal: AbortSignal) => {
      const query = { repository, branch, outbound: outbound(), signal };
      const [read] = await files
        .sharedReader({ ...query, head: commit })
        .read([commit], pathsOf(fields));
      return haveSameValues(fields, read);
    };
    const isSame = await resultWithin(
      MAX_WAIT_MS,
      // The resolution that follows reports the error.
      withTimeout(this.timeoutMs, compare, stopped).catch(() => false),
    );
    if (isSame === undefined) {
      this.#slow.set(commit, true);
    }
    return isSame ?? false;
  }
}

/**
 * Whether a stored report can be repeated without effect. A failure cannot, and neither can the
 * report of a target that has left its promoted version, because rules depend on their times.
 */
function isFinal({ phase, freight, value, expected }: TargetReport): boolean {
  return (
    phase === 'Succeeded' &&
    (freight ?? value) !== undefined &&
    expected === undefined
  );
}

/** Whether no commit can matter to the stage while its images stay the same. */
export function isProvenByImages(versions: ReportedVersions): boolean {
  return (
    !versions.isReleasing &&
    versions.targets.every(
      state =>
        state.imageMatch === 'confirmed' &&
        hasOnlyImages(versions, allReports(state)),
    )
  );
}

function listRunning(
  { freight }: ReportedVersions,
  stored: TargetReport[],
): Freight[] {
  return freight.filter(({ id }) => stored.some(it => it.freight === id));
}

function hasOnlyImages(
  versions: ReportedVersions,
  stored: TargetReport[],
): boolean {
  const running = listRunning(versions, stored);
  return (
    stored.every(({ freight }) => running.some(({ id }) => id === freight)) &&
    running.every(it => it.artifacts.every(({ kind }) => kind === 'image'))
  );
}

function listNames(revision: string, aliases: SeenRevisions['aliases']) {
  const alias = aliases?.[revision] ?? revision;
  return [revision, alias, aliases?.[alias] ?? alias];
}

function namesVersion(
  { error, fields, freight, value }: StoredDesiredState,
  report: TargetReport,
): boolean {
  return (
    error === undefined &&
    fields.some(field => field.value !== undefined) &&
    (report.freight === undefined
      ? value === report.value
      : value === undefined && freight.includes(report.freight))
  );
}
