import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/internal';
import { distinctFields } from './fieldValues';
import { WrittenValues, PushedRange, recordWrite } from './recordWrite';
import { Write, withCurrentOrigins } from './writes';
import {
  Stage,
  HeldVersions,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import {
  FieldReading,
  PipelineSnapshot,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';

/**
 * Completes the writes, so that each describes all origins of the stage. The
 * latest write of an origin is read from its commit if its step recorded
 * nothing, as custom steps do not.
 */
export async function completeWrites(
  { snapshot, stage, declared, writes }: KnownPlace,
  reader: HistoryReader,
): Promise<Write[]> {
  const membersOf = ({ freight }: Write) =>
    snapshot.freight.filter(({ id }) => freight.includes(id));
  // Without declared fields, only a change shows where the version is.
  const informative = writes.filter(
    ({ values, unchanged }) => values || !unchanged || declared.length > 0,
  );
  const latest = new Map(
    informative
      .filter(({ commit }) => commit)
      .reverse()
      .flatMap(write => membersOf(write).map(({ origin }) => [origin, write])),
  );
  const completed: Write[] = [];
  let previous: WrittenValues | undefined;
  for (const write of [...informative].reverse()) {
    let values =
      write.values &&
      withEarlier(
        withCurrentOrigins(write.values, stage, snapshot.freight),
        previous,
      );
    if (!values && [...latest.values()].includes(write)) {
      const members = membersOf(write);
      values = await readWrite(write, reader, { members, declared, previous });
    }
    previous = (write.commit && values) || previous;
    completed.unshift({ ...write, values });
  }
  return completed;
}

function withEarlier(
  { versions, fields }: WrittenValues,
  earlier: WrittenValues | undefined,
): WrittenValues {
  const missing = (earlier?.fields ?? []).filter(
    ({ origin }) => origin !== undefined && !Object.hasOwn(versions, origin),
  );
  return {
    versions: { ...earlier?.versions, ...versions },
    fields: distinctFields([...fields, ...missing]),
  };
}

async function readWrite(
  { commit: head, unchanged }: Write,
  reader: HistoryReader,
  change: Omit<PushedRange, 'reader' | 'base' | 'head'>,
): Promise<WrittenValues | undefined> {
  if (!head || !(await reader.has(head))) {
    return undefined;
  }
  // The log omits a commit that has no parent.
  const [entry] = await reader.log({ to: head, limit: 1 });
  const base = entry && !unchanged ? `${head}^` : head;
  return recordWrite({ ...change, reader, base, head }).catch(() => undefined);
}

/** A branch that a stage writes, and what is known about it without reading it. */
export interface KnownPlace {
  snapshot: PipelineSnapshot;
  stage: Stage;
  place: WritePlace;
  declared: VersionField[];
  /** Newest first. */
  writes: Write[];
  /** The promotion whose write was last seen on the branch. */
  seenPromotion?: string;
  /** Also finds versions that the snapshot omits. */
  versionsHeld(reading: FieldReading): Promise<HeldVersions>;
}
