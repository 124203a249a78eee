import {
  fieldChanges,
  fieldId,
  isFileHash,
  StoredDesiredState,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  OutsideChange,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import { LoggedCommit } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { OutsideCommit } from '../../planner/pass/state/desiredStates';
import { hasValue, pathsOf, withValues } from './fieldValues';
import { PlaceReader, Reading, RecordedWrite } from './PlaceReader';
import { Write } from './writes';

/** Maximum number of commits that one observation examines. */
const MAX_COMMITS = 50;

export interface Observation {
  state: StoredDesiredState;
  /** The outside commits that are new, oldest first. */
  commits: OutsideCommit[];
  /** See `hasUnexplainedVersions`. */
  isUnexplained?: boolean;
}

type Effect = Pick<OutsideChange, 'replaced' | 'ineffective'>;

interface Context {
  reader: PlaceReader;
  head: string;
  stored: StoredDesiredState | undefined;
  /** Writes to the branch by the pipeline's other stages and targets. */
  others: Write[];
  /** Whether the writes include all since the last observation. */
  isComplete: boolean;
  /** ID of a running promotion whose steps have all ended. */
  finished?: string;
  /** See `OutsideChange.claimedPromotion`. */
  findClaim(commit: string): Promise<string | undefined>;
}

/**
 * Compares the head of a branch with what Promotions wrote there.
 *
 * @returns undefined if the branch has none of the files
 * @throws TerminalError if one cannot be parsed
 */
export async function observePlace(
  context: Context,
): Promise<Observation | undefined> {
  const { reader, head, stored } = context;
  const reading = await reader.readAt(head);
  if (!reading) {
    return undefined;
  }
  const { fields, freight, value, write } = reading;
  const commits = await newOutsideCommits(context);
  const isUnexplained = await hasUnexplainedVersions(context, reading);
  const isKnown =
    commits.length === 0 &&
    stored?.change &&
    fieldChanges(stored.fields, fields, reader.known.snapshot.freight)
      .length === 0;
  if (isKnown && isBeingKept(context, stored)) {
    const { searchedPromotion, change } = stored;
    const read = { commit: head, searchedCommit: head, fields, freight, value };
    const state = { ...reader.known.place, ...read, change, searchedPromotion };
    return { state, commits, isUnexplained };
  }
  const arrived = write && reader.pending.includes(write) ? write : undefined;
  const expected = arrived ?? reader.expected;
  const effect = expected
    ? effectOfChange(context, expected, reading)
    : effectWithoutRecord(context, commits, reading);
  let change: OutsideChange | undefined;
  if (effect) {
    if (!isKnown && commits.length === 0) {
      const cause = await causeOf(context);
      const claimedPromotion = await context.findClaim(cause.commit);
      commits.push({ ...cause, claimedPromotion, freight, value });
    }
    const last = isKnown
      ? stored.change!
      : { ...commits.at(-1)!, accepted: undefined };
    const { commit, author, committedAt, changeRequest, accepted } = last;
    change = {
      commit,
      author,
      committedAt,
      changeRequest,
      claimedPromotion: last.claimedPromotion,
      ...effect,
      accepted,
    };
  }
  const state = {
    ...reader.known.place,
    commit: head,
    fields,
    freight,
    value,
    change,
    searchedCommit: head,
    searchedPromotion: (expected ?? reader.known.writes.find(it => it.commit))
      ?.promotionId,
  };
  return { state, commits, isUnexplained };
}

/**
 * Whether the versions differ from the stored ones without an explanation. A difference is
 * explained if the head contains the commit of the latest write. It is also explained if the
 * values are unchanged and only match a new version, such as the baseline of a first promotion.
 */
async function hasUnexplainedVersions(
  { reader, head, stored }: Context,
  { fields, freight, write }: Reading,
): Promise<boolean> {
  if (!stored || isDeepStrictEqual(stored.freight, freight)) {
    return false;
  }
  if (!write) {
    return (
      fields.length !== stored.fields.length ||
      !fields.every(field => hasValue(stored.fields, field))
    );
  }
  return !(
    write === reader.writes[0] &&
    write.commit &&
    (await reader.git.contains(head, write.commit))
  );
}

/**
 * Whether a running promotion keeps the versions that an outside change has set, and
 * has not landed yet. Until it lands, the values still count as that outside change.
 */
function isBeingKept(
  { reader: { known }, finished }: Context,
  stored: StoredDesiredState,
): boolean {
  return known.snapshot.promotions.some(
    ({ id, stage, phase, freight }) =>
      stage === known.stage.name &&
      phase === 'Running' &&
      id !== finished &&
      freight.some(it => stored.freight.includes(it)) &&
      !known.writes.some(it => it.promotionId === id && it.commit),
  );
}

/**
 * Returns the versions that an outside change has replaced, or undefined if
 * there is no such change. An edited file or a missing key does not prove that
 * the version is another one, so such a change replaces none.
 */
function effectOfChange(
  { reader, others }: Context,
  expected: RecordedWrite,
  reading: Reading,
): Effect | undefined {
  const changesSince = ({ values }: Write) =>
    fieldChanges(
      values?.fields ?? [],
      reading.fields,
      reader.known.snapshot.freight,
    );
  const later = others.filter(it => it.startedAt > expected.startedAt);
  const changed = changesSince(expected).filter(({ before }) => {
    const isField = (field: VersionField) => fieldId(field) === fieldId(before);
    return !later.some(
      write =>
        write.values?.fields.some(isField) &&
        !changesSince(write).some(it => isField(it.before)),
    );
  });
  const { versions } = expected.values;
  const ids = Object.values(versions);
  const isUnchanged = reading.write === expected || changed.length === 0;
  if (isUnchanged || isPromotedSince(reader, ids, reading)) {
    return undefined;
  }
  const isOtherVersion =
    reading.write !== undefined ||
    changed.some(({ before, value }) =>
      isFileHash(before)
        ? value !== undefined && value === before.replacedHash
        : value !== undefined,
    );
  const replaced = ids.filter(
    id => isOtherVersion && !reading.freight.includes(id),
  );
  const [ineffective] = changed.flatMap(({ before, ineffectiveTag: tag }) =>
    tag && before.origin && replaced.length === 0
      ? { tag, freight: versions[before.origin] }
      : [],
  );
  return { replaced, ineffective };
}

/**
 * Like `effectOfChange`, if no recorded write says what the fields should have, as after the
 * document has moved them. An outside commit counts if they no longer name the promoted versions.
 */
function effectWithoutRecord(
  { reader, stored }: Context,
  commits: OutsideCommit[],
  { freight }: Reading,
): Effect | undefined {
  const last = reader.known.writes.find(({ commit }) => commit);
  const gone = last?.freight.filter(id => !freight.includes(id)) ?? [];
  const wasThere = [
    ...(stored?.freight ?? []),
    ...(stored?.change?.replaced ?? []),
  ];
  return gone.length > 0 && (commits.length > 0 || stored?.change)
    ? { replaced: gone.filter(id => wasThere.includes(id)) }
    : undefined;
}

/**
 * Whether the fields hold versions that are being promoted, or that became
 * current after those that they replace. Not every step records its write.
 */
function isPromotedSince(
  { known: { snapshot, stage } }: PlaceReader,
  before: string[],
  { freight, value }: Reading,
): boolean {
  const promotions = snapshot.promotions.filter(it => it.stage === stage.name);
  const replaced = promotions.filter(promotion =>
    promotion.freight.some(id => before.includes(id) && !freight.includes(id)),
  );
  const added = freight.filter(id => !before.includes(id));
  return (
    // In an external stage, a version becomes current through an outside
    // commit, so being current does not show that it was promoted.
    !stage.external &&
    value === undefined &&
    added.length > 0 &&
    added.every(
      id =>
        promotions.some(
          it => it.phase === 'Running' && it.freight.includes(id),
        ) ||
        snapshot.current.some(
          entry =>
            entry.stage === stage.name &&
            entry.freight === id &&
            replaced.every(({ startedAt = '' }) => startedAt < entry.since),
        ),
    )
  );
}

/** Finds the commits since the last observation that no promotion made. */
async function newOutsideCommits(context: Context): Promise<OutsideCommit[]> {
  const { reader, head, stored, others, isComplete } = context;
  const { git, fields, expected, known } = reader;
  const after =
    (isComplete ? stored?.searchedCommit : undefined) ?? expected?.commit;
  if (
    !after ||
    after === head ||
    fields.length === 0 ||
    !(await git.contains(head, after))
  ) {
    return [];
  }
  const seen = known.writes.findIndex(
    ({ promotionId }) => promotionId === stored?.searchedPromotion,
  );
  const unseen = new Set(known.writes.slice(0, seen < 0 ? undefined : seen));
  const commits: OutsideCommit[] = [];
  const range = { after, to: head, paths: pathsOf(fields), limit: MAX_COMMITS };
  for (const { paths, ...commit } of await git.log(range)) {
    // The hash that a promotion recorded identifies its commit without a read.
    const recorded = [...unseen, ...others].find(
      it => it.commit === commit.commit && !it.unchanged,
    );
    if (recorded) {
      unseen.delete(recorded);
      continue;
    }
    const changed = await changedFields(reader, { paths, ...commit });
    const isAuthor = ({ commit: hash, values }: Write) =>
      hash === commit.commit ||
      changed.every(field => hasValue(values?.fields ?? [], field));
    if (changed.length === 0 || others.some(isAuthor)) {
      continue;
    }
    const own = [...unseen].reverse().find(isAuthor);
    if (own) {
      unseen.delete(own);
      continue;
    }
    // Skip a commit of the pipeline's own promotions. It may have been made
    // under another stage name, and have written the same field.
    if (
      known.snapshot.left?.some(
        it => it.revision === commit.commit && !it.unchanged,
      )
    ) {
      continue;
    }
    const reading = await reader.readAt(commit.commit).catch(() => undefined);
    const before = Object.values(expected?.values.versions ?? {});
    if (reading && !isPromotedSince(reader, before, reading)) {
      const merge = known.writes.find(it => it.commit === commit.commit);
      commits.push({
        ...commit,
        changeRequest: merge?.changeRequest ?? commit.changeRequest,
        claimedPromotion: await context.findClaim(commit.commit),
        freight: reading.freight,
        value: reading.value,
      });
    }
  }
  return commits;
}

/** The fields that a commit changes, with their new values. */
async function changedFields(
  { git, fields, known }: PlaceReader,
  { commit, paths }: LoggedCommit,
): Promise<VersionField[]> {
  const touched = fields.filter(({ path }) => paths.includes(path));
  const [old, files] = await git.read([`${commit}^`, commit], pathsOf(touched));
  // A commit that adds a file, or breaks or repairs its syntax, changes no value.
  try {
    const before = await withValues(touched, old);
    const after = await withValues(touched, files);
    const isChanged =
      fieldChanges(before, after, known.snapshot.freight).length > 0;
    return after.filter(
      ({ path, value }, n) =>
        isChanged && old.has(path) && value !== before[n].value,
    );
  } catch {
    return [];
  }
}

/** Finds the commit behind a change that is not in the searched history. */
async function causeOf({
  reader,
  head,
  stored,
}: Context): Promise<Omit<LoggedCommit, 'paths' | 'subject'>> {
  const { git, fields, known, expected } = reader;
  if (expected?.commit) {
    await git.deepen(head, expected.commit);
  }
  const range = { to: head, paths: pathsOf(fields), limit: MAX_COMMITS };
  const log = (await git.log(range)).reverse();
  let cause = log.at(0);
  for (const entry of log) {
    if ((await changedFields(reader, entry)).length > 0) {
      cause = entry;
      break;
    }
  }
  const atHead = { commit: head, committedAt: new Date().toISOString() };
  const { commit: merge, changeRequest, unchanged } = expected ?? {};
  // If the fields have not changed since the promotion's merge, the other
  // values came with that merge: its pull request was edited.
  if (
    merge &&
    changeRequest &&
    !unchanged &&
    (await git.contains(head, merge)) &&
    (await git.contains(merge, cause?.commit ?? merge))
  ) {
    const [merged] = await git.log({ to: merge, limit: 1 });
    cause = merged && { ...merged, changeRequest };
  } else if (known.writes.some(({ commit }) => commit === cause?.commit)) {
    return { ...atHead, author: 'A force push' };
  }
  if (!cause) {
    // No commit explains the change. After an earlier search, that means a force
    // push. Without one, the commit may just be older than the searched history.
    const author = stored?.searchedCommit ? 'A force push' : 'Someone';
    return { ...atHead, author };
  }
  const { paths, subject, ...commit } = cause;
  return commit;
}
