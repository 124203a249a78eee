import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  findDesiredState,
  isSameBranch,
  placeKey,
  StoredDesiredState,
  writeOn,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  PlannedMerge,
  PlannedPush,
  PlannedUpdate,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { Store } from '../../database/Store';
import { WritingStep } from '../../database/promotions/versionFields';
import { Work } from '../../engine/work/work';
import { messageOf } from '../../lib/messageOf';
import { Mask } from '../secrets/Mask';
import type { WorkSession } from '../session/session';
import { declaredPushes } from './declaredPushes';
import { DesiredStateObserver } from './DesiredStateObserver';
import { pushesToGit } from './destinations';
import { hasValue, pathsOf, withValues } from './fieldValues';
import { MovedItemError } from './namedFields';
import { publicField } from './PlaceReader';
import { recordWrite } from './recordWrite';
import { VersionCheck } from './VersionCheck';
import { coversStage, withCurrentOrigins, writesTo } from './writes';

/** After a longer promotion, git is read again before the promotion ends. */
const MAX_UNOBSERVED_MS = 30_000;

/** A push would overwrite an outside change whose content is unknown. */
export class UnreadableChangeError extends Error {}

type GuardStore = Pick<
  Store,
  'readDesiredStates' | 'readWritingSteps' | 'savePushRecord'
>;

/**
 * Connects promotions with the desired state. A promotion to a stage that is as
 * Promotions left it makes no request of its own: the clone has the answer.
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
   * that is stored first, which makes the engine abort an automatic promotion.
   *
   * @throws Halt if the promotion is aborted, UnreadableChangeError or
   * VersionCheckError
   */
  async beforePush(
    session: WorkSession,
    { index, mask }: { index: number; mask: Mask },
    push: PlannedPush,
  ): Promise<void> {
    const { pipelineId, plan, facts, host, promotion } = session;
    const { stage } = plan;
    const { target } = session.steps[index];
    const pushes = declaredPushes(
      uses => host.runner(uses),
      stage,
      stage.promotion.steps,
      facts,
    ).filter(each => each.target === target);
    const own = pushes.find(({ step }) => step === index);
    const place = {
      stage: stage.name,
      target,
      repository: push.repository,
      branch: own?.isProposal
        ? own.destination?.branch ?? push.clonedBranch
        : push.branch,
    };
    const check = this.#versionCheck(session, index);
    if (session.task) {
      await check?.checkPush(push, { branch: place.branch });
      return;
    }
    const steps = await this.store.readWritingSteps(pipelineId, stage.name);
    const declared = pushes.flatMap(({ fields }) => fields);
    const last = writesTo(place, steps, declared).find(({ commit }) => commit);
    const previous =
      last?.values && withCurrentOrigins(last.values, stage, facts.freight);
    const staleOrigins = await check?.checkPush(push, {
      branch: place.branch,
      isOnlyPush: pushes.length === 1,
      undeclaredPaths: pathsOf(
        (declared.length === 0 && previous?.fields) || [],
      ),
    });
    const members = facts.freight.filter(({ id }) =>
      session.freight.includes(id),
    );
    const written = await recordWrite({
      ...push,
      members,
      declared: own?.fields ?? [],
      previous,
    }).catch(error => {
      host.halt.throwIfAborted();
      host.logger.warn(
        `Failed to read the version fields: ${messageOf(error)}`,
      );
    });
    if (!written) {
      return;
    }
    const { before, versions, refusal } = written;
    if (refusal) {
      throw new MovedItemError(refusal);
    }
    const fields = written.fields.map(field => {
      const { origin = members[0].origin } = field;
      return members.some(it => it.origin === origin)
        ? { ...field, ineffective: staleOrigins?.includes(origin) || undefined }
        : field;
    });
    const isAutomatic = promotion?.trigger === 'policy';
    const isCloned = place.branch === push.clonedBranch;
    const differing = before.filter(
      it => !hasValue(previous?.fields ?? [], it),
    );
    // The clone is no proof if the records are incomplete, or about another branch.
    const isUnchecked =
      (isAutomatic && !coversStage(previous, stage)) ||
      (last !== undefined && (!previous?.fields.length || !isCloned));
    // A copied image is no push: it changes no desired state.
    const isFirstPush = !session.steps.some(
      ({ uses, left }, at) =>
        left?.length &&
        host.runner(uses)?.writes?.(stage.promotion.steps[at].with) !==
          'artifacts',
    );
    const scopes = [
      ...(differing.length > 0 || isUnchecked ? [place] : []),
      ...(isAutomatic && isFirstPush
        ? await this.#changedElsewhere(session, place, push)
        : []),
    ];
    if (scopes.length > 0) {
      // An abort must show that this step has changed nothing.
      const step = session.steps[index];
      session.steps[index] = { ...step, left: step.left ?? [] };
      await this.observer.observe(pipelineId, { scopes });
      await host.checkAbort?.();
      if (isAutomatic && isCloned && differing.some(({ value }) => value)) {
        await this.#assertKnown(pipelineId, place);
      }
      session.steps[index] = step;
    }
    await host.beforeEffect();
    await this.store.savePushRecord(session.ref.id, index, {
      repository: place.repository,
      branch: place.branch,
      versions,
      fields: fields.filter(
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
  }

  /** @throws VersionCheckError */
  async beforeMerge(session: WorkSession, index: number, merge: PlannedMerge) {
    await this.#versionCheck(session, index)?.checkMerge(merge);
  }

  /** Outside environments, the document's authors decide what is deployed. */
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
    const steps = pushesToGit(stage)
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
    });
    return [];
  }

  /** Whether a commit still has the versions that the work deploys. */
  async holdsVersions(
    { pipelineId, plan, freight }: Work,
    target: string | undefined,
    commit: string,
  ): Promise<boolean> {
    const place = { stage: plan.stage.name, target };
    const reading = await this.observer.readCommit(pipelineId, place, commit);
    return freight.every(id => reading?.freight.includes(id) ?? true);
  }

  /**
   * Lists the stage's other places, and those of other stages that have the
   * promoted version, unless the clone shows that they are unchanged.
   */
  async #changedElsewhere(
    { pipelineId, plan, freight }: WorkSession,
    place: WritePlace,
    { repository, clonedBranch: branch, base, reader }: PlannedPush,
  ): Promise<WritePlace[]> {
    const states = (await this.store.readDesiredStates(pipelineId)).filter(
      state =>
        state.stage === plan.stage.name
          ? placeKey(state) !== placeKey(place)
          : state.freight.some(id => freight.includes(id)),
    );
    const cloned = states.filter(it =>
      isSameBranch(it, { repository, branch }),
    );
    const fields = cloned.flatMap(state => state.fields);
    const values = await reader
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
