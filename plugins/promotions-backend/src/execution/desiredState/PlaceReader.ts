import {
  HeldVersions,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fieldChanges,
  fieldId,
  FieldReading,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/internal';
import { KnownPlace, completeWrites } from './completeWrites';
import { distinctFields, hasValue, pathsOf, withValues } from './fieldValues';
import { declaredId } from './namedFields';
import { WrittenValues } from './recordWrite';
import { coversStage, Write } from './writes';

export type RecordedWrite = Write & { values: WrittenValues };

/** The fields at a commit, and the write that has the same values. */
export interface Reading extends FieldReading, HeldVersions {
  write?: RecordedWrite;
}

/** Reads which versions the version fields of one place hold at a commit. */
export class PlaceReader {
  /** The latest write that has reached the branch. */
  readonly expected: RecordedWrite | undefined;
  /** Later writes, which may reach it at any time. */
  readonly pending: RecordedWrite[];
  /** Those of `expected`, or else the declared ones. */
  readonly fields: VersionField[];

  private constructor(
    readonly known: KnownPlace,
    readonly git: HistoryReader,
    readonly writes: RecordedWrite[],
  ) {
    const landed = writes.findIndex(
      ({ commit, promotionId }) =>
        commit !== undefined || promotionId === known.seenPromotion,
    );
    this.expected = writes[landed];
    this.pending = landed < 0 ? writes : writes.slice(0, landed);
    this.fields = this.expected?.values.fields ?? known.declared;
  }

  static async open(known: KnownPlace, git: HistoryReader) {
    const writes = await completeWrites(known, git);
    // Stop at the newest landed write that recorded no fields. It may have changed
    // any field, so older writes no longer say what the branch should have.
    const end = writes.findIndex(
      ({ commit, values }) => commit && !values?.fields.length,
    );
    const usable = writes
      .slice(0, end < 0 ? undefined : end)
      .filter((write): write is RecordedWrite => !!write.values?.fields.length);
    return new PlaceReader(known, git, usable);
  }

  /**
   * @returns undefined if the commit has none of the files
   * @throws TerminalError if one cannot be parsed
   */
  async readAt(commit: string): Promise<Reading | undefined> {
    const { snapshot, stage, declared } = this.known;
    const all = distinctFields([
      ...this.fields,
      ...this.pending.flatMap(({ values }) => values.fields),
      ...declared,
    ]);
    const [files] = await this.git.read([commit], pathsOf(all));
    const read = await withValues(all, files);
    const own = read.slice(0, this.fields.length);
    const byId = new Map(read.map(field => [fieldId(field), field]));
    const ids = new Set(own.map(fieldId));
    const holdsSame = (written: VersionField[]) => {
      const shared = written.filter(field => ids.has(fieldId(field)));
      return (
        shared.length === ids.size &&
        fieldChanges(shared, own, snapshot.freight).length === 0
      );
    };
    const matching = this.writes.filter(each =>
      this.pending.includes(each)
        ? each.values.fields.every(field => hasValue(read, field))
        : holdsSame(each.values.fields),
    );
    // Two versions can write the same values, and differ in something else.
    const isAmbiguous =
      new Set(matching.map(it => JSON.stringify(it.values.versions))).size > 1;
    const write =
      (isAmbiguous && (await this.#latestIn(commit, matching))) ||
      matching.at(0);
    if (!write && !own.some(({ path }) => files.has(path))) {
      return undefined;
    }
    const covered = own.map(declaredId);
    // An origin that was never promoted has only its declared fields.
    const unwritten = coversStage((write ?? this.expected)?.values, stage)
      ? []
      : await withValues(
          declared.filter(it => !covered.includes(fieldId(it))),
          files,
        );
    const reading = {
      fields: distinctFields([...(write?.values.fields ?? own), ...unwritten])
        .filter(({ path, origin }) => files.has(path) || origin !== undefined)
        .map(field => {
          const { value, image } = byId.get(fieldId(field)) ?? field;
          return publicField({ ...field, value, image });
        }),
      written: Object.values(write?.values.versions ?? {}),
    };
    const { freight, value } = await this.known.versionsHeld(reading);
    return { ...reading, freight, value: write ? undefined : value, write };
  }

  async #latestIn(commit: string, writes: RecordedWrite[]) {
    for (const write of writes) {
      if (write.commit && (await this.git.contains(commit, write.commit))) {
        return write;
      }
    }
    return undefined;
  }
}

export function publicField(field: VersionField): VersionField {
  const { path, document, key, linePrefix, value, image, origin } = field;
  const { format, ineffective } = field;
  return {
    path,
    format,
    document,
    key,
    linePrefix,
    value,
    image,
    origin,
    ineffective,
  };
}
