import { AuthService } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import { ConflictError } from '@backstage/errors';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { CatalogReader } from '../entities';
import { Database } from '../../database/database';
import { isLostRace } from '../../database/sql/errors';
import { FingerprintStore } from '../../database/identity/FingerprintStore';
import { IdentityStore } from '../../database/identity/IdentityStore';
import { PipelineRecord } from '../../database/identity/records';
import { KeyedBatcher } from '../../lib/KeyedBatcher';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { renamesIn } from '../../database/identityMatching/renames';
import {
  Fingerprinted,
  isRecentArrival,
  RENAME_WINDOW_MS,
  Resemblances,
} from '../../database/identityMatching/resemblance';

const BATCH_SIZE = 500;
const MAX_ATTEMPTS = 5;
/**
 * A comparison reads all pipelines, so a sync waits this multiple of its
 * duration before the next.
 */
const COOLDOWN_FACTOR = 4;
const ORPHAN_ANNOTATION = 'backstage.io/orphan';

export interface PipelineIdentitiesOptions {
  database: Database;
  catalog: CatalogReader;
  auth: AuthService;
  now(): Date;
  /** Called after a pipeline's document is replaced. */
  saved(summary: PipelineSummary): Promise<void>;
}

interface Confirmation {
  confirmedBy: string;
  reason?: string;
}

/**
 * Decides whether a new pipeline continues one of another entity. A new pipeline
 * is stored with its automation paused, so a crash before that decision is safe.
 */
export class PipelineIdentities {
  readonly store: IdentityStore;
  readonly #fingerprints: FingerprintStore;
  readonly #comparisons = new KeyedBatcher(() => this.#compare());
  /** Whether the next comparison also checks new pipelines. */
  #includesNew = false;
  #cooldownEnd = 0;

  constructor(private readonly options: PipelineIdentitiesOptions) {
    this.store = new IdentityStore(options.database);
    this.#fingerprints = new FingerprintStore(options.database);
  }

  /** Follows renames, then releases new and edited pipelines or marks them unconfirmed. */
  resolve(): Promise<void> {
    this.#includesNew = true;
    return this.#comparisons.add('');
  }

  /**
   * Releases edited pipelines during a sync, which must end with `resolve`. New
   * ones wait for that, because their predecessors may not be archived yet.
   */
  async resolveEdits(): Promise<void> {
    if (
      (await this.#fingerprints.hasUncheckedEdits()) &&
      this.options.now().getTime() >= this.#cooldownEnd
    ) {
      await this.#comparisons.add('');
    }
  }

  async #compare(): Promise<void> {
    const includesNew = this.#includesNew;
    this.#includesNew = false;
    const start = this.options.now().getTime();
    for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      if (await this.#followRenames()) {
        break;
      }
    }
    if (await this.#fingerprints.hasUnchecked()) {
      await this.#check(await this.#fingerprints.list(), includesNew);
      const end = this.options.now().getTime();
      this.#cooldownEnd = end + (end - start) * COOLDOWN_FACTOR;
    }
  }

  /** Returns a pipeline's record, and the records of those that it resembles. */
  async withPredecessors(id: string) {
    const [current] = await this.store.records([id]);
    const predecessors = await this.store.records(
      current.resembles.map(each => each.id),
    );
    return { current, predecessors };
  }

  /**
   * Returns why `current` cannot continue `previous`, regardless of the caller,
   * or undefined if it can.
   */
  async blocker(
    current: PipelineRecord,
    previous: PipelineRecord,
  ): Promise<string | undefined> {
    const { entityRef, state } = previous.summary;
    if (state !== 'Archived' || previous.isReplaced) {
      return 'That pipeline is still in use. It can be continued once the catalog no longer declares it.';
    }
    if (
      entityRef !== current.summary.entityRef &&
      (await this.#findEntities([entityRef])).has(entityRef)
    ) {
      return 'The entity of that pipeline is still in the catalog. Remove it first.';
    }
    return current.hasRunningPromotion
      ? 'A promotion of this pipeline is running. Wait for it, or abort it.'
      : undefined;
  }

  /** @throws ConflictError */
  async continue(
    current: PipelineRecord,
    previous: PipelineRecord,
    confirmation: Confirmation,
  ): Promise<PipelineSummary> {
    const blocker = await this.blocker(current, previous);
    if (blocker) {
      throw new ConflictError(blocker);
    }
    const summary = await this.store.continue(
      { current: current.summary, previous: previous.summary, ...confirmation },
      this.options.now(),
    );
    await this.options.saved(summary);
    return summary;
  }

  confirmAsNew({ summary }: PipelineRecord, confirmation: Confirmation) {
    return this.store.confirmAsNew(summary, confirmation, this.options.now());
  }

  /**
   * @returns false if an evaluation or another replica changed a pipeline
   * meanwhile
   */
  async #followRenames(): Promise<boolean> {
    const { now, saved } = this.options;
    const groups = await this.store.renameCandidates(
      now().getTime() - RENAME_WINDOW_MS,
    );
    const renames = groups.flatMap(renamesIn);
    const present = await this.#findEntities(
      renames.map(({ previous }) => previous.entityRef),
    );
    let isComplete = true;
    for (const rename of renames) {
      try {
        if (!present.has(rename.previous.entityRef)) {
          await saved(await this.store.continue(rename, now()));
        }
      } catch (error) {
        if (!(error instanceof ConflictError || isLostRace(error))) {
          throw error;
        }
        isComplete = false;
      }
    }
    return isComplete;
  }

  async #check(all: Fingerprinted[], includesNew: boolean): Promise<void> {
    const now = this.options.now();
    const archived = all.filter(({ isNewlyArchived }) => isNewlyArchived);
    const active = all.filter(({ archivedAt }) => archivedAt === undefined);
    const subjects = active.filter(each =>
      each.unchecked
        ? includesNew || !each.unchecked.isNew
        : archived.length > 0 && isRecentArrival(each, now.getTime()),
    );
    const uncheckedMarks = new Set(
      subjects.flatMap(each => (each.unchecked ? each.marks : [])),
    );
    const related = active
      .filter(
        each => each.hasHistory && each.marks.some(m => uncheckedMarks.has(m)),
      )
      .map(({ entityRef }) => entityRef);
    // Check the catalog for the related entities. One may be gone although its
    // pipeline is still active, because the sync has not archived it yet.
    const present = await this.#findEntities(related);
    const vanishing = related.filter(ref => {
      const entity = present.get(ref);
      return !entity || entity.metadata.annotations?.[ORPHAN_ANNOTATION];
    });
    const index = await Resemblances.create(
      all,
      new Set(vanishing),
      now.getTime(),
    );
    while (subjects.length > 0) {
      const checks = mapInSlices(subjects.splice(0, BATCH_SIZE), subject => ({
        subject,
        found: index.of(subject),
      }));
      await this.#fingerprints.saveChecks(
        (await runInSlices(checks)).filter(
          ({ subject, found }) => subject.unchecked || found.length > 0,
        ),
        now,
      );
    }
    await this.#fingerprints.markArchivalChecked(archived.map(({ id }) => id));
  }

  async #findEntities(refs: string[]): Promise<Map<string, Entity>> {
    const { catalog, auth } = this.options;
    const found = new Map<string, Entity>();
    for (const remaining = [...new Set(refs)]; remaining.length > 0;) {
      const entityRefs = remaining.splice(0, BATCH_SIZE);
      const { items } = await catalog.getEntitiesByRefs(
        { entityRefs, fields: ['metadata.name', 'metadata.annotations'] },
        { credentials: await auth.getOwnServiceCredentials() },
      );
      items.forEach((item, i) => item && found.set(entityRefs[i], item));
    }
    return found;
  }
}
