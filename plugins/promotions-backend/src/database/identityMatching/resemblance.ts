import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { kindOf, Mark, MarkKind } from './fingerprint';

/**
 * Maximum time between the archival of the old pipeline and the creation of the
 * new one.
 */
export const RENAME_WINDOW_MS = 7 * 24 * 60 * 60 * 1000;

const MAX_PREDECESSORS = 20;

/** Marks that are too weak to pause an established pipeline. */
const NEIGHBOUR_KINDS: MarkKind[] = [
  'pipelineName',
  'catalogFile',
  'repository',
];

/** The marks that a pipeline has gained since its last comparison. */
export interface Unchecked {
  isNew: boolean;
  marks: Mark[];
}

export interface Fingerprinted {
  id: string;
  entityRef: string;
  marks: Mark[];
  createdAt: number;
  firstFreightAt?: number;
  archivedAt?: number;
  /**
   * Whether it was archived and has not been compared with recent pipelines
   * yet.
   */
  isNewlyArchived: boolean;
  isConfirmedAsNew: boolean;
  unchecked?: Unchecked;
  isUnconfirmed: boolean;
  /** Whether it has versions or holds. */
  hasHistory: boolean;
  /** Whether it has rejections, holds or rolled-back versions. */
  hasRestrictions: boolean;
}

/** An earlier pipeline that a new one may continue. */
export interface Resemblance {
  id: string;
  shared: MarkKind[];
}

export function isWritten(kind: MarkKind): boolean {
  return kind === 'writtenFile' || kind === 'writtenAddress';
}

/** Finds the earlier pipelines that a new or changed pipeline resembles. */
export class Resemblances {
  /** Pipelines with a history, by mark. */
  readonly #gone = new Map<Mark, Fingerprinted[]>();
  readonly #live = new Map<Mark, Fingerprinted[]>();
  /** Entities with an established pipeline, by mark. */
  readonly #users = new Map<Mark, Set<string>>();
  /** Pipelines with restrictions, by entity. */
  readonly #restricted = new Map<string, Fingerprinted[]>();

  /**
   * Indexes the pipelines without blocking the event loop.
   *
   * @param vanishing - entities that are orphaned or no longer in the catalog
   */
  static async create(
    all: Fingerprinted[],
    vanishing: ReadonlySet<string>,
    now: number,
  ): Promise<Resemblances> {
    const index = new Resemblances(vanishing, now);
    await runInSlices(mapInSlices(all, pipeline => index.#add(pipeline)));
    return index;
  }

  private constructor(
    private readonly vanishing: ReadonlySet<string>,
    private readonly now: number,
  ) {}

  #add(pipeline: Fingerprinted): void {
    const isGone = this.#isGone(pipeline);
    const isEstablished =
      !isGone && !pipeline.isUnconfirmed && !pipeline.unchecked?.isNew;
    for (const mark of pipeline.marks) {
      if (pipeline.hasHistory) {
        entry(isGone ? this.#gone : this.#live, mark, []).push(pipeline);
      }
      if (isEstablished) {
        entry(this.#users, mark, new Set()).add(pipeline.entityRef);
      }
    }
    if (pipeline.hasRestrictions) {
      entry(this.#restricted, pipeline.entityRef, []).push(pipeline);
    }
  }

  of(subject: Fingerprinted): Resemblance[] {
    const shared = new Map<Fingerprinted, Mark[]>();
    for (const mark of subject.marks) {
      const isCommon = (this.#users.get(mark)?.size ?? 0) > 2;
      for (const other of [
        ...(this.#gone.get(mark) ?? []),
        ...(isCommon ? [] : (this.#live.get(mark) ?? [])),
      ]) {
        if (other !== subject && this.#isEvidence(mark, subject, other)) {
          entry(shared, other, []).push(mark);
        }
      }
    }
    // Within one entity, a shared subscription always counts, even if other entities use it
    // too. A copy of a pipeline would discover the versions that the original has restricted.
    for (const other of this.#restricted.get(subject.entityRef) ?? []) {
      const subscriptions = other.marks.filter(
        mark => kindOf(mark) === 'subscription' && subject.marks.includes(mark),
      );
      if (other !== subject && subscriptions.length > 0) {
        entry(shared, other, []).push(...subscriptions);
      }
    }
    return [...shared]
      .filter(([other, marks]) => this.#resembles(subject, other, marks))
      .sort(([a], [b]) => Number(b.hasRestrictions) - Number(a.hasRestrictions))
      .slice(0, MAX_PREDECESSORS)
      .map(([{ id }, marks]) => ({
        id,
        shared: [...new Set(marks.map(kindOf))],
      }));
  }

  /**
   * A mark that a third entity also uses, such as a monorepo or a webhook, is
   * not evidence.
   */
  #isEvidence(mark: Mark, subject: Fingerprinted, other: Fingerprinted) {
    const kind = kindOf(mark);
    const isRecent =
      this.now - (other.archivedAt ?? this.now) < RENAME_WINDOW_MS;
    if (
      this.#isGone(other) &&
      (kind === 'entityName' || (kind === 'declaration' && isRecent))
    ) {
      return true;
    }
    const users = this.#users.get(mark) ?? new Set();
    const pair = new Set([subject.entityRef, other.entityRef]);
    return users.size === [...pair].filter(ref => users.has(ref)).length;
  }

  #resembles(subject: Fingerprinted, other: Fingerprinted, marks: Mark[]) {
    const { isNew, marks: gained = [] } = subject.unchecked ?? {};
    // Compare an existing pipeline like a new one if it gains a mark of a restricted pipeline.
    // Otherwise, a user could bypass the check by registering a harmless document and editing it.
    const takesOverPlace =
      other.hasRestrictions && marks.some(mark => gained.includes(mark));
    const kinds = new Set(marks.map(kindOf));
    if (!isNew && !takesOverPlace) {
      return (
        other.isNewlyArchived &&
        isRecentArrival(subject, this.now) &&
        (other.firstFreightAt ?? Infinity) <= subject.createdAt &&
        [...kinds].some(kind => !NEIGHBOUR_KINDS.includes(kind))
      );
    }
    if (this.#isGone(other)) {
      return [...kinds].some(kind => kind !== 'pipelineName');
    }
    const sharesPlace = [...kinds].some(isWritten);
    if (subject.entityRef === other.entityRef) {
      return (
        sharesPlace || (kinds.has('subscription') && other.hasRestrictions)
      );
    }
    const hints = [
      kinds.has('entityName') || kinds.has('pipelineName'),
      kinds.has('document'),
      kinds.has('declaration'),
      kinds.has('subscription'),
      kinds.has('writtenAddress'),
    ];
    return (
      kinds.has('writtenFile') ||
      (sharesPlace && other.hasRestrictions) ||
      hints.filter(Boolean).length >= 2
    );
  }

  #isGone({ archivedAt, entityRef }: Fingerprinted): boolean {
    return archivedAt !== undefined || this.vanishing.has(entityRef);
  }
}

/**
 * Whether the pipeline is so new that its predecessor may still leave the
 * catalog.
 */
export function isRecentArrival(pipeline: Fingerprinted, now: number): boolean {
  return (
    !pipeline.isConfirmedAsNew && now - pipeline.createdAt < RENAME_WINDOW_MS
  );
}

function entry<K, V>(map: Map<K, V>, key: K, initial: V): V {
  const value = map.get(key) ?? initial;
  map.set(key, value);
  return value;
}
