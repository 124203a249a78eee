import {
  Promotion,
  PromotionRefusedError,
  ReleaseState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeUnreached,
  displayVersion,
  entityName,
  findAbortForRollback,
  isArtifactWait,
  isOpen,
  listCautions,
  listUnreachedTargets,
  isReleaseInProgress,
  setName,
  isRollbackPromotion,
  supersededBy,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { randomUUID } from 'node:crypto';
import {
  boardFreight,
  findStage,
  Session,
  versionArgument,
} from '../commands/session';
import { CliError } from '../exitCodes';
import { RequestError } from '../server/createFetch';
import { releaseText, runningStep } from './outcome';
import {
  confirmationRequired,
  blockingWarnings,
  finalRefusal,
  leastReleased,
  refusal,
} from './prospects';
import { readStage, VersionInStage } from './readStage';
import { goalFields, ReleaseOptions } from './ReleaseOptions';
import {
  chooseReleaseStep,
  endsWait,
  findFinalRefusal,
  isAdvised,
  ReleaseSituation,
  ReleaseStep,
  requestsOverride,
  undoesLaterPromotion,
  isObsolete,
} from './releaseStep';
import { warnOfLikelyFailure } from './likelyFailure';
import { warnOfOverwrite } from './overwrite';
import { announceSideEffects } from './sideEffects';

const POLL_INTERVAL_MS = 2000;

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
    this.summary = { stage: options.stage, promotionId: options.promotionId };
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
    const situation = await this.#readSituation();
    const step = chooseReleaseStep(situation);
    switch (step.kind) {
      case 'follow':
        this.summary.promotionId = step.promotionId;
        await this.#allowMissing(situation);
        return this.#follow(step.promotionId);
      case 'confirm':
        await this.#session.client.confirmRequest(step.promotionId);
        return this.#follow(step.promotionId);
      case 'resubmit':
        return this.#submit(situation);
      case 'create':
        return this.#submit(situation).catch(error => {
          // The stage can have changed since it was read, so decide once more.
          if (isFirstTry && isConflict(error)) {
            return this.#start(false);
          }
          throw error;
        });
      case 'rerun':
        return this.#rerun(step);
      case 'wait':
        await this.#allowMissing(situation);
        return { text: step.text };
      case 'passed':
        return { text: step.text, done: true };
      case 'released':
        this.summary.state = 'Succeeded';
        this.summary.promotionId = step.promotionId;
        return { text: step.text, done: true };
      default:
        this.summary.promotionId = step.promotionId;
        throw step.error;
    }
  }

  async #readSituation(): Promise<ReleaseSituation> {
    const options = this.#options;
    const views = await this.#read();
    const view = leastReleased(views);
    this.#mayRetry ??=
      view.explanation.status === 'Failed' && options.mode !== 'observe';
    const inProgress = await this.#existingPromotion(view);
    return { options, views, view, inProgress, mayRetry: this.#mayRetry };
  }

  /**
   * With `--force`, ends the wait for missing artifacts. That applies to all stages,
   * so call it only once the command can no longer be refused.
   */
  async #allowMissing({ options, views }: ReleaseSituation): Promise<void> {
    const { client, pipeline, progress } = this.#session;
    const waiting = views.filter(
      it => options.force && it.decision.requirements.some(isArtifactWait),
    );
    for (const { freight } of waiting) {
      const version = displayVersion(freight);
      await client
        .updateFreight(pipeline, freight.id, { allowMissing: true })
        .catch(error => {
          throw error instanceof RequestError && error.status === 403
            ? new CliError(
                'refused',
                `Allowing ${version} without its missing artifacts requires the permission promotions.freight.create. Push them, or ask a user who has it.`,
              )
            : error;
        });
      progress.note(
        `Warning: ${version} is now allowed without its missing artifacts, for all stages.`,
      );
    }
  }

  /** Finds a promotion of the version that is still in progress. */
  async #existingPromotion({
    board,
    stage,
    freight,
  }: VersionInStage): Promise<string | undefined> {
    const { client, pipeline } = this.#session;
    const open = [stage.promotion, ...stage.queue].find(
      promotion =>
        !promotion?.abortRequestedBy &&
        this.#options.members.every(({ id }) =>
          promotion?.freight.includes(id),
        ),
    );
    // If a value in the cluster overrides the promoted version, its run waits for
    // a deployment that never comes. Only another promotion ends that run.
    const isStuck =
      this.#options.mode === 'promote' &&
      isAdvised(this.#options, stage, ['removeOverride']);
    if (
      open ||
      this.#options.members.length > 1 ||
      isStuck ||
      undoesLaterPromotion(this.#options, stage)
    ) {
      return open?.id;
    }
    // The board has only the newest run, which can be of another origin.
    const query = { stage: stage.name, freight: freight.id, limit: 1 };
    const [run] = (await client.listRuns(pipeline, query)).items;
    // A run that has finished since the board was read counts too. The board does
    // not show its result yet, so the command would promote the version again.
    const isNew = run && (run.finishedAt ?? '') >= board.at;
    return run?.state === 'Progressing' || isNew ? run.promotionId : undefined;
  }

  async #rerun({
    run,
    phase,
  }: Extract<ReleaseStep, { kind: 'rerun' }>): Promise<Status> {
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
    const { stage } = this.#options;
    return { text: `Checking ${this.#version} again in ${stage}.` };
  }

  async #submit(situation: ReleaseSituation): Promise<Status> {
    const { client, pipeline, progress } = this.#session;
    const { mode } = this.#options;
    const { view, views } = situation;
    const warnings = views.flatMap(it => listCautions(it.decision));
    warnings.forEach(({ message }) => progress.note(`Warning: ${message}`));
    if (view.decision.verdict === 'Waiting' && mode !== 'rollback') {
      const ids = views.map(it => it.freight.id);
      await warnOfLikelyFailure(this.#session, view.stage, ids);
    }
    const body = toRequest(situation);
    try {
      await announceSideEffects(this.#session, view, body);
      const created = await client.createPromotion(pipeline, body, {
        idempotencyKey: randomUUID(),
      });
      this.summary.overwrites = created.decision.overwrites;
      warnOfOverwrite(this.#session, created);
      if (created.overriders) {
        const names = created.overriders.map(entityName).join(', ');
        progress.note(
          names
            ? `Override requested from ${names}.`
            : 'Override requested. No contact is configured, so no notification is sent.',
        );
      }
      this.summary.promotionId = created.promotion!.id;
      await this.#allowMissing(situation);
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
      // A failure to read the board must not fail a release that has succeeded.
      const note = await this.#describeUnreached(promotion).catch(() => '');
      return { text: `${text} ${note}`.trim(), done: true };
    }
    if (!isReleaseInProgress(state)) {
      const isOvertaken =
        state === 'Superseded' && !(await this.#yieldedToRollback(promotion));
      throw new CliError(
        isOvertaken ? 'superseded' : 'failed',
        `${text} ${message}`.trim(),
      );
    }
    if (promotion.planChange) {
      throw confirmationRequired(promotion.stage, promotion.planChange);
    }
    const detail =
      state === 'Waiting'
        ? await this.#whyPending(promotion)
        : (runningStep(promotion) ?? message);
    return { text: `${text} ${detail}`.trim() };
  }

  /**
   * Whether a rollback superseded the promotion. A CI job may tolerate that a newer
   * version superseded its own, but must fail if a rollback did.
   */
  async #yieldedToRollback(promotion: Promotion): Promise<boolean> {
    const id = supersededBy(promotion);
    return (
      !!id && isRollbackPromotion(await this.#session.client.getPromotion(id))
    );
  }

  /** Names the targets that a successful release did not wait for. */
  async #describeUnreached({ stage: name, freight }: Promotion) {
    const { client, pipeline } = this.#session;
    const stage = findStage(await client.getBoard(pipeline), name);
    const isCurrent = stage.current.some(it => freight.includes(it.freight));
    const targets = isCurrent ? listUnreachedTargets(stage.serving) : [];
    return targets.length > 0 ? `${describeUnreached(targets)}.` : '';
  }

  async #whyPending({ id, request, message = '' }: Promotion): Promise<string> {
    const views = await this.#read();
    const [{ board, stage }] = views;
    if (!stage.queue.some(pending => pending.id === id)) {
      return message;
    }
    // A rejection is final even for a request that asks for an override.
    const final =
      request?.state === 'rejected'
        ? views.map(finalRefusal).find(Boolean)
        : findFinalRefusal(this.#options, views);
    const obstacle = stage.queue.some(it => it.id === id && isObsolete(it))
      ? new CliError('refused', `The request can no longer start. ${message}`)
      : final;
    if (obstacle) {
      throw obstacle;
    }
    const open = views.flatMap(it => it.decision.requirements).filter(isOpen);
    const abort = findAbortForRollback(stage);
    // The suggested `abort` command names the running version. If the user runs it
    // late, it then cannot abort the rollback instead.
    const running = boardFreight(board).find(it => it.id === abort?.freight[0]);
    return [
      open.map(requirement => requirement.message).join(' ') || message,
      abort &&
        `${abort.text} Run: promotions abort ${this.#session.pipeline} ${
          stage.name
        } ${running ? versionArgument(running) : abort.freight[0]}`,
    ]
      .filter(Boolean)
      .join(' ');
  }

  /** Reads the situation of each member. */
  #read(): Promise<VersionInStage[]> {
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

function toRequest(situation: ReleaseSituation) {
  const { options, view, views } = situation;
  const { members, reason, plan, wait, request, force } = options;
  const { name, current, promotion, queue } = view.stage;
  const [freight, ...others] = members.map(({ id }) => id);
  const needsForce = views.some(it => blockingWarnings(it, true).length > 0);
  return {
    stage: name,
    freight,
    with: others.length > 0 ? others : undefined,
    reason,
    plan,
    ...goalFields(options),
    ...(options.sourceHead && { sourceHead: true }),
    request: wait || endsWait(situation) || request,
    requestOverride:
      views.some(it => requestsOverride(options, it)) || undefined,
    force: (force && needsForce) || undefined,
    outsideTrain: (force && view.stage.train !== undefined) || undefined,
    // If a policy has promoted the version in the meantime, the backend returns
    // that promotion.
    seen: [
      ...current.map(entry => entry.freight),
      ...[promotion, ...queue].flatMap(item => item?.freight ?? []),
    ],
  };
}
