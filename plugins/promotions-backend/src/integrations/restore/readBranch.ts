import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fieldChanges,
  fieldId,
  freightId,
  mainOrigins,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Store } from '../../database/Store';
import { findReplaced } from '../../execution/desiredState/baseline/findReplaced';
import { findLostClaim, isLost } from '../../execution/desiredState/claims';
import { pathsOf } from '../../execution/desiredState/fieldValues';
import { PlaceReader, Reading } from '../../execution/desiredState/PlaceReader';

/** Maximum number of commits to a stage's files that are examined. */
const MAX_COMMITS = 500;

/** A commit of a lost promotion that changed the version of an origin. */
export interface LostWrite {
  origin: string;
  freight: string;
  /** Set if the pipeline lacks the freight. */
  artifacts?: Artifact[];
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
  /** A commit of a lost promotion whose values name no version. */
  unnamed?: { commit: string; value: string };
}

/** Reads what happened to a stage's version fields since its last recorded write. */
export async function readBranch(
  store: Store,
  reader: PlaceReader,
  head: string,
): Promise<BranchHistory> {
  const { place, snapshot, stage } = reader.known;
  const changes = await readChanges(store, reader, head);
  const readings = changes.flatMap(it => [it.before ?? [], it.after].flat());
  const freightIn = (reading: Reading | undefined, origin: string) =>
    snapshot.freight.find(
      it => it.origin === origin && reading?.freight.includes(it.id),
    );
  const atHead = await reader.readAt(head);
  const history: BranchHistory = {
    place,
    origins: mainOrigins(stage.freight).filter(origin =>
      [atHead, ...readings].some(it => freightIn(it, origin)),
    ),
    writes: [],
  };
  for (const { claim, before, after, commit, committedAt } of changes) {
    const written = history.origins.flatMap(origin => {
      const example = readings.find(it => freightIn(it, origin));
      const identify = (reading: Reading | undefined) => {
        const known = freightIn(reading, origin);
        return known || !reading || !example
          ? known && { freight: known.id }
          : deriveFreight(freightIn(example, origin)!, example, reading);
      };
      const version = identify(after);
      return version && version.freight !== identify(before)?.freight
        ? { ...version, origin, commit, committedAt }
        : [];
    });
    if (claim) {
      history.writes.push(...written);
      const isUnnamed = written.length === 0 && after.value !== undefined;
      history.unnamed ??= isUnnamed
        ? { commit, value: after.value! }
        : undefined;
    }
  }
  const last = changes.at(-1);
  const intended =
    changes.filter(it => it.claim).at(-1)?.after ?? changes.at(0)?.before;
  const stands =
    last &&
    intended &&
    (reader.expected || history.writes.length > 0) &&
    fieldChanges(intended.fields, last.after.fields, snapshot.freight).length >
      0;
  return { ...history, outsideCommit: stands ? last.commit : undefined };
}

/** Lists the commits that changed the fields, oldest first. */
async function readChanges(store: Store, reader: PlaceReader, head: string) {
  const { git, fields, known } = reader;
  const recorded = await findRecordedCommit(store, reader);
  if (recorded) {
    await git.deepen(head, recorded);
  }
  const isRewritten = recorded && !(await git.contains(head, recorded));
  const range = {
    after: isRewritten ? undefined : recorded,
    to: head,
    paths: pathsOf(fields),
    limit: MAX_COMMITS,
  };
  const changes = [];
  for (const { commit, committedAt } of await git.log(range)) {
    // A file can be broken, and repaired later.
    const read = (it: string) => reader.readAt(it).catch(() => undefined);
    const [before, after] = [await read(`${commit}^`), await read(commit)];
    const isChange =
      after &&
      (!before ||
        fieldChanges(before.fields, after.fields, known.snapshot.freight)
          .length > 0);
    if (isChange) {
      const claim = await findLostClaim(store, git, commit);
      changes.push({ commit, committedAt, before, after, claim });
    }
  }
  return changes;
}

async function findRecordedCommit(store: Store, { known }: PlaceReader) {
  for (const { commit, promotionId } of known.writes) {
    if (commit && !(await isLost(store, promotionId))) {
      return commit;
    }
  }
  return undefined;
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
