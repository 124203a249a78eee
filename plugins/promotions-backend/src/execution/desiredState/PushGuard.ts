import {
  Promotion,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isRollbackPromotion,
  isSameBranch,
  repositoryKey,
  StoredDesiredState,
  writeOn,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  PlannedMerge,
  PlannedPush,
  PlannedUpdate,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import {
  findDesiredState,
  placeKey,
} from '../../planner/pass/state/desiredStates';
import { Store } from '../../database/Store';
import { WritingStep } from '../../database/promotions/versionFields';
import { Work } from '../../engine/work/work';
import { Mask } from '../secrets/Mask';
import type { WorkSession } from '../session/session';
import { wasWritten } from './baseline/findReplaced';
import { DesiredStateObserver } from './DesiredStateObserver';
import { hasVersionInGit } from './destinations';
import { hasValue, pathsOf, withValues } from './fieldValues';
import { publicField } from './PlaceReader';
import {
  Declaration,
  declarationOf,
  markUnwritten,
  readWrite,
} from './plannedWrite';
import { assertNoRebuiltTag, splitIntoWords, TagWrite } from './rebuiltTags';
import { VersionCheck } from './VersionCheck';
import { coversStage, withCurrentOrigins, Write, writesTo } from './writes';

/** After a longer promotion, git is read again before the promotion ends. */
const MAX_UNOBSERVED_MS = 30_000;

/** A push would overwrite an outside change whose content is unknown. */
export class UnreadableChangeError extends Error {}

type GuardStore = Pick<
  Store,
  'readDesiredStates' | 'readWritingSteps' | 'savePushRecord'
>;

interface OutsideCheck {
  index: number;
  /** The step's signal. */
  signal: AbortSignal;
  place: WritePlace;
  last?: Write;
  /** The fields whose values in the clone are not those of the last write. */
  differing: VersionField[];
}

/**
 * Checks the writes of promotions against the desired state. If the stage is as Promotions left
 * it, the promotion's own clone shows that, and no further request to the git host is needed.
 */
export class PushGuard {
  constructor(
    private readonly store: GuardStore,
    private readonly observer: Pick<
      DesiredStateObserver,
      'observe' | 'readCommit' | 'recordBaselines' | 'freightFor'
    >,
  ) {}

  /**
   * Records what a step is about to push. If the clone shows an outside change,
   * that is stored first. The engine then aborts an automatic promotion, and any
   * promotion whose version another stage has reverted.
   *
   * @throws Halt if the promotion is aborted, MovedItemError,
   * UnreadableChangeError or VersionCheckError
   */
  async beforePush(
    session: WorkSession,
    { index, mask, signal }: { index: number; mask: Mask; signal: AbortSignal },
    push: PlannedPush,
  ): Promise<void> {
    const declared = declarationOf(session, index, push);
    const { place } = declared;
    const check = this.#versionCheck(session, index);
    if (session.task) {
      await check?.checkPush(push, { branch: place.branch });
      return;
    }

    const last = await this.#lastWrite(session, declared);
    const previous = last?.values;
    const staleOrigins = await check?.checkPush(push, {
      branch: place.branch,
      isOnlyPush: declared.isOnlyPush,
      undeclaredPaths: pathsOf(
        (declared.allFields.length === 0 && previous?.fields) || [],
      ),
    });

    const written = await readWrite(session, push, {
      target: place.target,
      declared: declared.fields,
      previous,
      staleOrigins,
    });
    if (!written) {
      return;
    }

    // If the last write was of these versions, this is a retry of it.
    const isNew = !isDeepStrictEqual(written.versions, previous?.versions);
    if (declared.isOnlyPush && isNew) {
      await this.#assertNoRebuiltTag(session, {
        index,
        isEmpty: push.base === push.head,
        unchanged: written.fields.flatMap(({ value, replaced }) =>
          value && value === replaced ? value : [],
        ),
        readWritten: () => readChangedFiles(push),
      });
    }

    const differing = written.before.filter(
      it => !hasValue(previous?.fields ?? [], it),
    );
    await this.#checkOutsideChanges(session, push, {
      index,
      signal,
      place,
      last,
      differing,
    });

    const hadVersions = session.facts.freight
      .filter(({ id }) => session.freight.includes(id))
      .every(it => wasWritten(it, written.fields));
    await session.host.beforeEffect();
    await this.store.savePushRecord(session.ref.id, index, {
      repository: place.repository,
      branch: place.branch,
      versions: written.versions,
      ...(hadVersions && { hadVersions }),
      fields: written.fields.filter(
        it => mask.text(JSON.stringify(it)) === JSON.stringify(it),
      ),
    });
  }

  /** @throws VersionCheckError */
  async beforeUpdate(
    session: WorkSession,
    index: number,
    update: PlannedUpdate,
  ) {
    await this.#versionCheck(session, index)?.checkUpdate(update);
    // A step that has an output is polling for the update that it has made.
    const isFirstAttempt = !session.task && !session.steps[index].output;
    if (isFirstAttempt) {
      const [before, after] = [update.before, update.after].map(it =>
        JSON.stringify(it ?? ''),
      );
      const earlier = new Set(splitIntoWords(before));
      await this.#assertNoRebuiltTag(session, {
        index,
        isEmpty: isDeepStrictEqual(update.before, update.after),
        unchanged: splitIntoWords(after).filter(it => earlier.has(it)),
        readWritten: async () => [after],
      });
    }
  }

  #assertNoRebuiltTag(session: WorkSession, write: TagWrite) {
    return assertNoRebuiltTag(session, write, tags =>
      this.observer.freightFor(session.pipelineId, tags),
    );
  }

  /** @throws VersionCheckError */
  async beforeMerge(session: WorkSession, index: number, merge: PlannedMerge) {
    await this.#versionCheck(session, index)?.checkMerge(merge);
  }

  /**
   * Returns the check that a step writes only the approved version. A stage without an
   * environment has none, because there the document's authors decide what is deployed.
   */
  #versionCheck(session: WorkSession, index: number): VersionCheck | undefined {
    return session.plan.stage.environment === undefined
      ? undefined
      : new VersionCheck(session, index, values =>
          this.observer.freightFor(session.pipelineId, values),
        );
  }

  /**
   * Returns the desired states that a promotion has just written, or else reads
   * them from git. Call it before the promotion ends.
   */
  async afterSteps(
    { pipelineId, plan, freight, ref, begunAt }: Work,
    now: Date,
    end: Pick<Promotion, 'phase' | 'desiredState'>,
  ): Promise<StoredDesiredState[]> {
    const { stage, replaces = [] } = plan;
    const steps = hasVersionInGit(stage)
      ? await this.store.readWritingSteps(pipelineId, stage.name)
      : [];
    const own = steps.filter(({ promotionId }) => promotionId === ref.id);
    if (own.length === 0) {
      return [];
    }
    if (replaces.length < freight.length) {
      await this.observer.recordBaselines(pipelineId);
    }
    const states = own.map(step => pushedState(stage.name, step)).reverse();
    const stored = await this.store.readDesiredStates(pipelineId);
    if (
      states.every(state => state !== undefined) &&
      now.getTime() - Date.parse(begunAt) < MAX_UNOBSERVED_MS &&
      !stored.some(it => it.stage === stage.name && it.change)
    ) {
      return states.filter(({ fields }) => fields.length > 0);
    }
    const mayLand = end.phase === 'Succeeded' || end.desiredState !== undefined;
    await this.observer.observe(pipelineId, {
      scopes: [{ stage: stage.name }],
      abandoned: mayLand ? undefined : ref.id,
      finished: ref.id,
    });
    return [];
  }

  /** Whether a commit still has the versions that the work deploys. Undefined if they cannot be read there. */
  async holdsVersions(
    { pipelineId, plan, freight }: Work,
    target: string | undefined,
    commit: string,
  ): Promise<boolean | undefined> {
    const place = { stage: plan.stage.name, target };
    const reading = await this.observer.readCommit(pipelineId, place, commit);
    return reading && freight.every(id => reading.freight.includes(id));
  }

  /** Returns the last write that reached the place, with today's origins. */
  async #lastWrite(
    { pipelineId, plan: { stage }, facts }: WorkSession,
    { place, allFields }: Declaration,
  ): Promise<Write | undefined> {
    const steps = await this.store.readWritingSteps(pipelineId, stage.name);
    const last = writesTo(place, steps, allFields).find(({ commit }) => commit);
    const values =
      last?.values && withCurrentOrigins(last.values, stage, facts.freight);
    return last && { ...last, values };
  }

  /** Reads git for the places that the clone does not show to be unchanged. */
  async #checkOutsideChanges(
    session: WorkSession,
    push: PlannedPush,
    { index, signal, place, last, differing }: OutsideCheck,
  ): Promise<void> {
    const { pipelineId, plan, promotion, host } = session;
    const isAutomatic = promotion?.trigger === 'policy';
    const isCloned = place.branch === push.clonedBranch;
    // The clone cannot rule out an outside change if the last write has an
    // incomplete record, or if the clone is of another branch.
    const isUnchecked =
      (isAutomatic && !coversStage(last?.values, plan.stage)) ||
      (last !== undefined && (!last.values?.fields.length || !isCloned));
    const scopes = [
      ...(differing.length > 0 || isUnchecked ? [place] : []),
      ...((isAutomatic || followsUpstream(session)) && isFirstPush(session)
        ? await this.#changedElsewhere(session, place, push)
        : []),
    ];
    if (scopes.length === 0) {
      return;
    }
    // After an abort or a timeout, the worker may end the step before this throws.
    const onStop = () => markUnwritten(session, index);
    signal.addEventListener('abort', onStop);
    try {
      signal.throwIfAborted();
      await this.observer.observe(pipelineId, { scopes });
      await host.checkAbort?.();
      if (isAutomatic && isCloned && differing.some(({ value }) => value)) {
        await this.#assertKnown(pipelineId, place);
      }
    } catch (error) {
      onStop();
      throw error;
    } finally {
      signal.removeEventListener('abort', onStop);
    }
  }

  /**
   * Lists the stage's other places, and those of other stages that have the
   * promoted version, unless the clone shows that they are unchanged. A user may
   * overwrite the stage, and does not wait for other repositories, so a user's
   * promotion lists only other stages in the cloned repository.
   */
  async #changedElsewhere(
    { pipelineId, plan, freight, promotion }: WorkSession,
    place: WritePlace,
    { repository, clonedBranch: branch, base, reader }: PlannedPush,
  ): Promise<WritePlace[]> {
    const isAutomatic = promotion?.trigger === 'policy';
    const states = (await this.store.readDesiredStates(pipelineId)).filter(
      state =>
        state.stage === plan.stage.name
          ? isAutomatic && placeKey(state) !== placeKey(place)
          : state.freight.some(id => freight.includes(id)) &&
            (isAutomatic ||
              repositoryKey(state.repository) === repositoryKey(repository)),
    );
    const cloned = states.filter(it =>
      isSameBranch(it, { repository, branch }),
    );
    const fields = cloned.flatMap(state => state.fields);
    const values = cloned.every(({ commit }) => commit === base)
      ? fields
      : await reader
          .read([base], pathsOf(fields))
          .then(([files]) => withValues(fields, files))
          .catch(() => []);
    return states.filter(
      state =>
        !cloned.includes(state) ||
        !state.fields.every(field => hasValue(values, field)),
    );
  }

  async #assertKnown(pipelineId: string, place: WritePlace) {
    const desiredStates = await this.store.readDesiredStates(pipelineId);
    const { error, change } = findDesiredState({ desiredStates }, place) ?? {};
    if (error !== undefined && !change?.accepted) {
      throw new UnreadableChangeError(
        `${place.stage} was changed outside Promotions, and the change could not be read. ${error} Promote manually to overwrite it.`,
      );
    }
  }
}

async function readChangedFiles({ reader, base, head }: PlannedPush) {
  const paths = await reader.changedPaths(base, head);
  const [files] = await reader.read([head], paths);
  return [...files.values()].map(({ text }) => text);
}

/**
 * Whether no step has published a change yet. Copying an image does not count,
 * because it changes no desired state.
 */
function isFirstPush({ steps, plan, host }: WorkSession): boolean {
  return !steps.some(
    ({ uses, left }, index) =>
      left?.length &&
      host.runner(uses)?.writes?.(plan.stage.promotion.steps[index].with) !==
        'artifacts',
  );
}

/** Whether a revert in an earlier stage would stop the promotion. It does not stop a user's rollback. */
function followsUpstream({ plan, promotion }: WorkSession): boolean {
  return (
    !isRollbackPromotion(promotion) &&
    plan.stage.freight.some(({ sources }) => sources.stages.length > 0)
  );
}

/** The desired state after a step that pushed straight to its destination. */
function pushedState(
  stage: string,
  { record, left, target }: WritingStep,
): StoredDesiredState | undefined {
  const pushed = record && writeOn(record, [{ left }]);
  return (
    pushed && {
      stage,
      target,
      repository: record.repository,
      branch: record.branch,
      commit: pushed.revision,
      fields: record.fields.map(publicField),
      freight: Object.values(record.versions),
    }
  );
}
