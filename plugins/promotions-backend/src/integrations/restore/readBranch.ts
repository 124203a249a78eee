import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fieldChanges,
  fieldId,
  mainOrigins,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { freightId } from '../../planner/versions/freightId';
import { Store } from '../../database/Store';
import { findReplaced } from '../../execution/desiredState/baseline/findReplaced';
import { findLostClaim, isLost } from '../../execution/desiredState/claims';
import { pathsOf } from '../../execution/desiredState/fieldValues';
import { PlaceReader, Reading } from '../../execution/desiredState/PlaceReader';

/** Maximum number of commits to a stage's files that are examined. */
const MAX_COMMITS = 500;

/** A version that git names. */
export interface NamedVersion {
  freight: string;
  /** Set if the pipeline lacks the freight. */
  artifacts?: Artifact[];
}

/** A commit of a lost promotion that changed the version of an origin. */
export interface LostWrite extends NamedVersion {
  origin: string;
  replaced?: NamedVersion;
  commit: string;
  committedAt: string;
}

export interface BranchHistory {
  place: WritePlace;
  /** The origins whose versions the branch holds. */
  origins: string[];
  /** Oldest first. */
  writes: LostWrite[];
  /** The last change, if it claims no lost promotion and still stands. */
  outsideCommit?: string;
  /** Why nothing can be adopted, and what to do instead. */
  problem?: string;
}

/** A commit that changed the version fields. */
interface Change extends Pick<LostWrite, 'commit' | 'committedAt'> {
  before?: Reading;
  after: Reading;
  isClaimed: boolean;
  /** The origins whose last recorded write is this commit or a later one. */
  recordedFor: string[];
}

/** Reads what happened to a stage's version fields since its last recorded writes. */
export async function readBranch(
  store: Store,
  reader: PlaceReader,
  head: string,
): Promise<BranchHistory> {
  const { git, known } = reader;
  const { place, snapshot, stage } = known;
  const recorded = await findRecordedCommits(store, reader);
  for (const commit of recorded.values()) {
    await git.deepen(head, commit);
    if (!(await git.contains(head, commit))) {
      const problem = `The branch no longer has commit ${short(
        commit,
      )}, which the database has recorded. Promote the version that the stage should run.`;
      return { place, origins: [], writes: [], problem };
    }
  }
  const changes = await readChanges(store, reader, head, recorded);
  const readings = changes.flatMap(it => [it.before ?? [], it.after].flat());
  const freightIn = (reading: Reading | undefined, origin: string) =>
    snapshot.freight.find(
      it => it.origin === origin && reading?.freight.includes(it.id),
    );
  const identify = (reading: Reading | undefined, origin: string) => {
    const stored = freightIn(reading, origin);
    const example = readings.find(it => freightIn(it, origin));
    return stored || !reading || !example
      ? stored && { freight: stored.id }
      : deriveFreight(freightIn(example, origin)!, example, reading);
  };
  const atHead = await reader.readAt(head);
  const origins = mainOrigins(stage.freight).filter(origin =>
    [atHead, ...readings].some(it => freightIn(it, origin)),
  );
  const history: BranchHistory = { place, origins, writes: [] };
  for (const change of changes.filter(it => it.isClaimed)) {
    const { before, after, commit, committedAt, recordedFor } = change;
    const written = origins.flatMap(origin => {
      const version = identify(after, origin);
      const replaced = identify(before, origin);
      return version && version.freight !== replaced?.freight
        ? { ...version, origin, replaced, commit, committedAt }
        : [];
    });
    history.writes.push(
      ...written.filter(it => !recordedFor.includes(it.origin)),
    );
    history.problem =
      written.length + recordedFor.length === 0 && after.value !== undefined
        ? `Commit ${short(commit)} set ${
            after.value
          }, which identifies no version. Create that version and catch up again, or promote the one that the stage should run.`
        : undefined;
  }
  const hasBasis = recorded.size + history.writes.length > 0;
  return {
    ...history,
    outsideCommit: hasBasis
      ? findOutsideCommit(changes, snapshot.freight)
      : undefined,
  };
}

/** Returns the last commit, if it leaves other values than the last promotion. */
function findOutsideCommit(changes: Change[], freight: Freight[]) {
  const last = changes.at(-1);
  const promoted =
    changes.findLast(it => it.isClaimed || it.recordedFor.length > 0)?.after ??
    changes.at(0)?.before;
  return last && promoted && differ(promoted, last.after, freight)
    ? last.commit
    : undefined;
}

/** Lists the changes since the oldest recorded commit, oldest first. */
async function readChanges(
  store: Store,
  reader: PlaceReader,
  head: string,
  recorded: Map<string, string>,
): Promise<Change[]> {
  const { git, fields, known } = reader;
  let oldest: string | undefined;
  for (const commit of recorded.values()) {
    oldest = !oldest || (await git.contains(oldest, commit)) ? commit : oldest;
  }
  const range = {
    after: oldest,
    to: head,
    paths: pathsOf(fields),
    limit: MAX_COMMITS,
  };
  const changes: Change[] = [];
  for (const { commit, committedAt } of await git.log(range)) {
    // A file can be broken, and repaired later.
    const read = (it: string) => reader.readAt(it).catch(() => undefined);
    const [before, after] = [await read(`${commit}^`), await read(commit)];
    if (!after || (before && !differ(before, after, known.snapshot.freight))) {
      continue;
    }
    const recordedFor: string[] = [];
    for (const [origin, write] of recorded) {
      if (write !== oldest && (await git.contains(write, commit))) {
        recordedFor.push(origin);
      }
    }
    const isClaimed = (await findLostClaim(store, git, commit)) !== undefined;
    changes.push({
      commit,
      committedAt,
      before,
      after,
      isClaimed,
      recordedFor,
    });
  }
  return changes;
}

/** Returns the commit of each origin's last write whose promotion is not lost. */
async function findRecordedCommits(store: Store, { known }: PlaceReader) {
  const commits = new Map<string, string>();
  for (const { commit, promotionId, freight } of known.writes) {
    const origins = known.snapshot.freight
      .filter(({ id, origin }) => freight.includes(id) && !commits.has(origin))
      .map(({ origin }) => origin);
    if (commit && origins.length > 0 && !(await isLost(store, promotionId))) {
      origins.forEach(origin => commits.set(origin, commit));
    }
  }
  return commits;
}

function differ(a: Reading, b: Reading, freight: Freight[]): boolean {
  return fieldChanges(a.fields, b.fields, freight).length > 0;
}

export function short(commit: string): string {
  return commit.slice(0, 8);
}

/** Derives the artifacts that a reading names from the fields of a known version. */
function deriveFreight(known: Freight, example: Reading, reading: Reading) {
  const values = new Map(reading.fields.map(it => [fieldId(it), it.value]));
  const fields = example.fields
    .filter(({ origin = known.origin }) => origin === known.origin)
    .map(it => ({ ...it, replaced: values.get(fieldId(it)) ?? '' }));
  const { artifacts } = findReplaced(known, fields, []) ?? {};
  return (
    artifacts && { freight: freightId(known.origin, artifacts), artifacts }
  );
}
