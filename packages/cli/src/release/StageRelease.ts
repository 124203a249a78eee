import {
  Freight,
  Promotion,
  PromotionRefusedError,
  ReleaseState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  driftedTargets,
  entityName,
  failedPhase,
  findingsOf,
  isLiveRequest,
  isOpen,
  isReleaseInProgress,
  needsOverride,
  outsideChangeIn,
  promotionNoun,
  setName,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { randomUUID } from 'node:crypto';
import { Session } from '../commands/session';
import { CliError } from '../exitCodes';
import { RequestError } from '../server/createFetch';
import { releaseText, runningStep } from './outcome';
import {
  confirmationRequired,
  blockingWarnings,
  finalRefusal,
  hasPassed,
  leastReleased,
  refusal,
  supersededIn,
  upstreamDeadEnd,
} from './prospects';
import { explanationText, readStage, StageView } from './readStage';
import { announceSideEffects } from './sideEffects';

const POLL_INTERVAL_MS = 2000;

export interface ReleaseOptions {
  stage: string;
  /** One freight, or the members of a set. */
  members: Freight[];
  /** `observe` waits for a policy or a user to promote. */
  mode: 'promote' | 'rollback' | 'observe';
  /** Whether it is enough that the stage verified the version earlier. */
  isIntermediate?: boolean;
  wait?: boolean;
  request?: boolean;
  force?: boolean;
  /** False only deploys an older version. */
  mark?: boolean;
  reason?: string;
  /** The reviewed plan. Confirms a waiting request whose plan has changed. */
  plan?: string;
}

/** The message of the command if `done`, and otherwise the current state. */
interface Status {
  text: string;
  done?: boolean;
}

/**
 * Gets a version into one stage. It first looks for a promotion to join, so
 * that a repeated command and automatic promotion do not deploy twice.
 */
export class StageRelease {
  /** The stage's entry in the JSON output. */
  readonly summary: {
    stage: string;
    promotionId?: string;
    state?: ReleaseState;
    overwrites?: string;
  };
  readonly #session: Session;
  readonly #options: ReleaseOptions;
  readonly #version: string;
  /** Only a failure that is older than the command is retried, and only once. */
  #mayRetry?: boolean;

  constructor(session: Session, options: ReleaseOptions) {
    this.#session = session;
    this.#options = options;
    this.#version = setName(options.members);
    this.summary = { stage: options.stage };
  }

  /** Returns the final message. Throws a `CliError` unless it succeeds. */
  async run(): Promise<string> {
    const { io, progress, deadline } = this.#session;
    try {
      for (;;) {
        const { promotionId } = this.summary;
        const { text, done } = await (promotionId
          ? this.#follow(promotionId)
          : this.#start());
        if (done || !this.#options.wait) {
          return text;
        }
        if (io.now() >= deadline) {
          throw new CliError('timedOut', `Timed out. ${text}`);
        }
        progress.waiting(text);
        await io.sleep(Math.min(POLL_INTERVAL_MS, deadline - io.now()));
      }
    } catch (error) {
      throw this.#withRemainingWork(error);
    }
  }

  async #start(isFirstTry = true): Promise<Status> {
    const { mode, wait, request, force, mark, isIntermediate } = this.#options;
    const views = await this.#read();
    const view = leastReleased(views);
    const { stage, decision, explanation } = view;
    const hasFailed = explanation.status === 'Failed';
    this.#mayRetry ??= hasFailed && mode !== 'observe';
    const existing = await this.#existingPromotion(view);
    if (existing) {
      const pending = stage.queue.find(({ id }) => id === existing);
      const isObsolete = stage.obsolete?.includes(existing);
      // Repeating a request can confirm it, or take it over.
      const mayRenew =
        pending && !isLiveRequest(pending) && (request || isObsolete);
      const open = [stage.promotion, pending].find(it => it?.id === existing);
      // The backend explains why such a request cannot join.
      const hasOtherIntent =
        open?.rollback &&
        (mode === 'rollback' || mark === false) &&
        (open.rollback.from.length === 0) !== (mark === false);
      if (
        hasOtherIntent ||
        (pending && mode !== 'observe' && (this.#options.plan || mayRenew))
      ) {
        return this.#create(view, views);
      }
      const isWaiting =
        pending && decision.verdict !== 'Eligible' && !isObsolete;
      if (isWaiting && !wait && !request) {
        this.summary.promotionId = existing;
        throw refusal(view, decision, explanation.summary, mode === 'rollback');
      }
      return this.#follow(existing);
    }
    const settled = this.#settled(view);
    if (settled) {
      return settled;
    }
    const isChecked = mode !== 'rollback' && !force && mark !== false;
    const superseded =
      isChecked && views.map(it => supersededIn(it, stage)).find(Boolean);
    if (
      superseded &&
      (isIntermediate || mode === 'observe') &&
      views.every(hasPassed)
    ) {
      return { text: `${this.#version} has passed ${stage.name}.`, done: true };
    }
    if (hasFailed && !this.#mayRetry) {
      throw failure(view);
    }
    const needsUpstream = decision.requirements.some(
      requirement => requirement.kind === 'upstream' && isOpen(requirement),
    );
    const obstacle =
      superseded ||
      this.#finalRefusal(views) ||
      (wait && needsUpstream && upstreamDeadEnd(view, mode === 'observe'));
    if (obstacle) {
      throw obstacle;
    }
    // Policies skip such a version too.
    const isRollback = mode === 'rollback';
    const [warning] = views.flatMap(it => blockingWarnings(it, isRollback));
    if (warning && !force) {
      const hint = isRollback
        ? 'To roll back to it anyway, use rollback --force.'
        : 'To release it anyway, use promote --force.';
      throw new CliError('refused', `${warning.message} ${hint}`, { decision });
    }
    if (isChecked && this.#mayRetry && (await this.#rerun(view))) {
      return { text: `Checking ${this.#version} again in ${stage.name}.` };
    }
    // A request would stay pending if the version failed upstream.
    const isUpstream = explanation.causes.some(it => it.stage !== stage.name);
    if (mode === 'observe' || (wait && needsUpstream && isUpstream)) {
      return { text: explanation.summary };
    }
    const created = await this.#create(view, views).catch(error => {
      if (isFirstTry && isConflict(error)) {
        return undefined;
      }
      throw error;
    });
    // The stage can have changed since it was read.
    return created ?? this.#start(false);
  }

  /** Finds a promotion of the version that is still in progress. */
  async #existingPromotion({
    board,
    stage,
    freight,
  }: StageView): Promise<string | undefined> {
    const { client, pipeline } = this.#session;
    const open = [stage.promotion, ...stage.queue].find(promotion =>
      this.#options.members.every(({ id }) => promotion?.freight.includes(id)),
    );
    // A run whose version was overridden ends only with another promotion.
    const isStuck =
      this.#options.mode === 'promote' &&
      this.#isAdvised(stage, 'removeOverride');
    if (
      open ||
      this.#options.members.length > 1 ||
      isStuck ||
      this.#isRestoring(stage)
    ) {
      return open?.id;
    }
    // The board has only the newest run, which can be of another origin.
    const query = { stage: stage.name, freight: freight.id, limit: 1 };
    const [run] = (await client.listRuns(pipeline, query)).items;
    // A run that has finished since the board was read is missing from it.
    const isNew = run && (run.finishedAt ?? '') >= board.at;
    return run?.state === 'Progressing' || isNew ? run.promotionId : undefined;
  }

  /** Repeats failed tasks, which another promotion of the version would not do. */
  async #rerun({ stage }: StageView): Promise<boolean> {
    const run = this.#failedRun(stage);
    const phase = run && failedPhase(run);
    if (!phase || phase === 'deploy') {
      return false;
    }
    this.#mayRetry = false;
    const { client } = this.#session;
    await client.rerun(run.id, { phase }).catch(async error => {
      // Another caller, or a request whose response was lost, may have started it.
      const hasRestarted =
        isConflict(error) && (await client.getRun(run.id)).round > run.round;
      if (!hasRestarted) {
        throw error;
      }
    });
    this.summary.promotionId = run.promotionId;
    return true;
  }

  /** The stage's newest run can be of another origin. */
  #failedRun({ run }: StageView['stage']) {
    const isOwn = this.#options.members.some(({ id }) => id === run?.freight);
    return isOwn && run?.state === 'Failed' ? run : undefined;
  }

  /** Returns the status if the stage already runs the version. */
  #settled(view: StageView): Status | undefined {
    const { mode, force, members } = this.#options;
    const { stage, explanation } = view;
    const isCurrent = members.every(({ id }) =>
      stage.current.some(entry => entry.freight === id),
    );
    const needsRepair =
      this.#failedRun(stage) ||
      this.#isAdvised(
        stage,
        'redeploy',
        'restore',
        'removeOverride',
        'verifyAdopted',
      ) ||
      driftedTargets(stage).length > 0 ||
      outsideChangeIn(stage)?.change.ineffective ||
      members.some(
        ({ id }) => outsideChangeIn(stage)?.freight.includes(id) === false,
      ) ||
      this.#isRestoring(stage);
    const isRepeated = force && mode === 'promote';
    if (mode !== 'observe' && (isRepeated || needsRepair || !isCurrent)) {
      return undefined;
    }
    if (['Unhealthy', 'Drifted'].includes(explanation.status)) {
      throw failure(view);
    }
    if (explanation.status === 'InProgress') {
      return { text: explanation.summary };
    }
    if (explanation.status !== 'Released') {
      return undefined;
    }
    this.summary.state = 'Succeeded';
    this.summary.promotionId = stage.current.find(
      entry => entry.freight === view.freight.id,
    )?.promotionId;
    return { text: explanation.summary, done: true };
  }

  #isAdvised(stage: StageView['stage'], ...kinds: string[]): boolean {
    return findingsOf(stage)
      .flatMap(({ actions }) => actions)
      .some(
        ({ kind, freight }) =>
          kinds.includes(kind) &&
          this.#options.members.some(({ id }) => freight.includes(id)),
      );
  }

  /** Whether a rollback has to undo a promotion that came after the current one. */
  #isRestoring({ promotion, lastPromotion }: StageView['stage']): boolean {
    const latest = promotion ?? lastPromotion;
    return (
      this.#options.mode === 'rollback' &&
      !latest?.freight.includes(this.#options.members[0].id)
    );
  }

  async #create(view: StageView, views: StageView[]): Promise<Status> {
    const { client, pipeline, progress } = this.#session;
    const { mode, members, wait, request, force, mark, reason } = this.#options;
    const { name, current, promotion, queue } = view.stage;
    const [freight, ...others] = members.map(({ id }) => id);
    const isRollback = mode === 'rollback';
    const warnings = views.flatMap(it => it.decision.warnings ?? []);
    warnings.forEach(({ message }) => progress.note(`Warning: ${message}`));
    const body = {
      stage: name,
      freight,
      with: others.length > 0 ? others : undefined,
      reason,
      plan: this.#options.plan,
      request: wait || request,
      // Omitted unless needed, because an older backend rejects the field.
      requestOverride:
        views.some(it => this.#requestsOverride(it)) || undefined,
      force:
        (force && views.some(it => blockingWarnings(it, true).length > 0)) ||
        undefined,
      rollback: isRollback || (force || mark === false ? undefined : false),
      mark: mark === false ? mark : undefined,
      // Joins a promotion that a policy has finished in the meantime.
      seen: [
        ...current.map(entry => entry.freight),
        ...[promotion, ...queue].flatMap(item => item?.freight ?? []),
      ],
    };
    try {
      if (body.rollback !== false && mark !== false) {
        await announceSideEffects(this.#session, view, body);
      }
      const created = await client.createPromotion(pipeline, body, {
        idempotencyKey: randomUUID(),
      });
      const { overwrites } = created.decision;
      if (overwrites) {
        this.summary.overwrites = overwrites;
        const noun = promotionNoun(created.promotion);
        progress.note(`Warning: ${overwrites} This ${noun} overwrites it.`);
      }
      if (created.overriders) {
        const names = created.overriders.map(entityName).join(', ');
        progress.note(
          names
            ? `Override requested from ${names}.`
            : 'Override requested. No contact is configured, so no notification is sent.',
        );
      }
      return await this.#follow(created.promotion!.id);
    } catch (error) {
      throw error instanceof PromotionRefusedError
        ? refusal(view, error.decision, error.message, mode === 'rollback')
        : error;
    }
  }

  async #follow(promotionId: string): Promise<Status> {
    this.summary.promotionId = promotionId;
    const { client } = this.#session;
    const promotion = await client.getPromotion(promotionId);
    const { state = 'Waiting', message = '' } = promotion.outcome ?? {};
    this.summary.state = state;
    const text = releaseText(promotion, this.#version);
    if (state === 'Succeeded') {
      return { text, done: true };
    }
    if (!isReleaseInProgress(state)) {
      const outcome = state === 'Superseded' ? 'superseded' : 'failed';
      throw new CliError(outcome, `${text} ${message}`.trim());
    }
    if (promotion.planChange) {
      throw confirmationRequired(promotion.stage, promotion.planChange);
    }
    const detail =
      state === 'Waiting'
        ? await this.#whyPending(promotion)
        : runningStep(promotion) ?? message;
    return { text: `${text} ${detail}`.trim() };
  }

  async #whyPending({ id, request, message = '' }: Promotion): Promise<string> {
    const views = await this.#read();
    const [{ stage }] = views;
    if (!stage.queue.some(pending => pending.id === id)) {
      return message;
    }
    const obstacle = stage.obsolete?.includes(id)
      ? new CliError('refused', `The request can no longer start. ${message}`)
      : this.#finalRefusal(views, request?.state === 'rejected');
    if (obstacle) {
      throw obstacle;
    }
    const open = views.flatMap(it => it.decision.requirements).filter(isOpen);
    return open.map(requirement => requirement.message).join(' ') || message;
  }

  /** Whether a rollback or an advised repair with `--request` is blocked until it gets an override. */
  #requestsOverride({ decision, stage }: StageView): boolean {
    const { mode, request = false } = this.#options;
    const isBlocked = decision.verdict === 'Blocked' && needsOverride(decision);
    const isRepair =
      mode === 'rollback' ||
      this.#isAdvised(stage, 'redeploy', 'restore', 'keep');
    return isRepair && request && isBlocked;
  }

  #finalRefusal(views: StageView[], isRejected = false): CliError | undefined {
    return views
      .filter(view => isRejected || !this.#requestsOverride(view))
      .map(finalRefusal)
      .find(Boolean);
  }

  /** Reads the situation of each member. */
  #read(): Promise<StageView[]> {
    const { stage, members } = this.#options;
    return Promise.all(
      members.map(({ id }) => readStage(this.#session, stage, id)),
    );
  }

  /** Says that a promotion outlives the command. */
  #withRemainingWork(error: unknown): unknown {
    const { promotionId, state = 'Waiting' } = this.summary;
    if (!(error instanceof CliError) || !isReleaseInProgress(state)) {
      return error;
    }
    if (promotionId) {
      const verb = state === 'Waiting' ? 'is still pending' : 'keeps running';
      const noun = this.#options.mode === 'rollback' ? 'Rollback' : 'Promotion';
      error.message += ` ${noun} ${promotionId} ${verb} on the server.`;
    } else if (error.outcome === 'interrupted') {
      error.message += ' Promotions that have started keep running.';
    }
    return error;
  }
}

function isConflict(error: unknown): boolean {
  return error instanceof RequestError && error.status === 409;
}

function failure({ explanation }: StageView): CliError {
  return new CliError('failed', explanationText(explanation), { explanation });
}
