import {
  PipelineName,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  GENERATED_REF,
  isMuted,
  promotionOfRun,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { PendingApproval } from '../../engine/approvals/pendingApproval';
import { Store } from '../../database/Store';
import { Alarms, Ending } from './Alarms';
import { Audience, MessageContext } from './Audience';
import {
  asksApprovers,
  endsDocumentAlarm,
  findAlarmEnd,
  findResolution,
  NotificationKind,
  notificationKind,
} from './kinds';
import { messageFor, titlePrefixOf } from './messages';
import { sendToAll, settleAll } from './sendToAll';
import { OutboxMessage } from '../../database/types/outboxMessages';

export interface NotifierOptions {
  audiences: Audience[];
  placeOf(
    pipelineId: string,
    stage?: string,
  ): Promise<MessageContext | undefined>;
  findStageContacts(
    pipelineId: string,
    place: { stage: string; environment?: string },
  ): Promise<string[] | undefined>;
  store: Store;
  /** Replaces the names of the users and groups that the pipeline or `facts` refer to. */
  withDisplayNames(
    pipelineId: string,
    text: string,
    facts: unknown,
  ): Promise<string>;
  findPendingApproval: (
    pipelineId: string,
    stage: string,
    freight: string,
  ) => Promise<PendingApproval | undefined>;
}

/** Sends notifications for findings and timeline entries. */
export class Notifier {
  readonly #kinds: ReadonlySet<NotificationKind>;

  readonly #alarms: Alarms;

  constructor(private readonly options: NotifierOptions) {
    this.#kinds = new Set(options.audiences.flatMap(({ kinds }) => kinds));
    this.#alarms = new Alarms(options.store, options.audiences);
  }

  /** Whether any audience subscribes to this kind of entry. */
  concerns(entry: OutboxMessage): boolean {
    const kind = notificationKind(entry);
    return (
      endsDocumentAlarm(entry) || (kind !== undefined && this.#kinds.has(kind))
    );
  }

  async notify(
    pipelineId: string,
    entry: OutboxMessage,
    reached: Set<string>,
  ): Promise<void> {
    const place = { pipelineId, stage: entry.stage ?? '', at: entry.at };
    const ending = await this.#findEnding(place, entry);
    const end = findAlarmEnd(entry);
    const delivery = await this.#prepare(pipelineId, entry, reached);
    const sending = sendToAll(delivery?.audiences ?? [], reached, audience => {
      const { notification } = delivery!;
      if (end) {
        return this.#alarms.raise(audience, { ...place, end, notification });
      }
      return ending
        ? this.#alarms.succeed(audience, ending, notification)
        : audience.send(notification);
    });
    // One audience that is down must not keep the news from the others.
    await Promise.allSettled([sending]);
    await settleAll([sending, ending && this.#alarms.resolve(ending)]);
  }

  async #findEnding(
    place: Pick<Ending, 'pipelineId' | 'stage' | 'at'>,
    entry: OutboxMessage,
  ): Promise<Ending | undefined> {
    const resolves = findResolution(entry);
    if (!resolves) {
      return undefined;
    }
    const { store, withDisplayNames } = this.options;
    const pipeline = await store.getPipeline(place.pipelineId);
    const withNames = (text: string) =>
      withDisplayNames(place.pipelineId, text, entry);
    return {
      ...place,
      ends: resolves.ends,
      message: await withNames(resolves.message),
      title: resolves.title,
      titlePrefix: pipeline && titlePrefixOf(pipeline),
      ...(entry.kind === 'request.closed' && {
        outcome: { reason: await withNames(entry.message) },
      }),
    };
  }

  /** Builds the notification of an entry, and selects its audiences. */
  async #prepare(
    pipelineId: string,
    entry: OutboxMessage,
    reached: Set<string>,
  ) {
    const kind = notificationKind(entry);
    const { store, audiences, placeOf } = this.options;
    if (entry.kind === 'system.unavailable') {
      const { notification, audiences: ids } = entry.data;
      return {
        notification,
        audiences: audiences.filter(it => ids.includes(it.id)),
      };
    }
    if (entry.kind === 'train.notice') {
      const selected = await this.#selectAudiences(
        pipelineId,
        entry,
        entry.data.kind,
        reached,
      );
      return { notification: entry.data.notification, audiences: selected };
    }
    const pipeline = kind && (await store.getPipeline(pipelineId));
    if (!pipeline || (await this.#isMuted(pipeline))) {
      return undefined;
    }
    const subject = await this.#loadSubject(pipeline, kind, entry);
    const message = messageFor({
      environmentOwners:
        kind === 'stage-unhealthy' || entry.kind === 'stage.released'
          ? (await placeOf(pipelineId, entry.stage))?.owners
          : undefined,
      contacts:
        entry.kind === 'stage.madeExternal'
          ? await this.options.findStageContacts(pipelineId, {
              stage: entry.stage!,
              environment: entry.data?.environment,
            })
          : undefined,
      kind,
      entry,
      pipeline,
      document: pipeline.document,
      ...subject,
    });
    if (!message) {
      return undefined;
    }
    message.payload.description = await this.options.withDisplayNames(
      pipelineId,
      message.payload.description ?? '',
      [entry, subject],
    );
    return {
      notification: message,
      audiences: await this.#selectAudiences(pipelineId, entry, kind, reached),
    };
  }

  async #selectAudiences(
    pipelineId: string,
    entry: OutboxMessage,
    kind: NotificationKind,
    reached: Set<string>,
  ) {
    const { audiences, placeOf } = this.options;
    const remaining = audiences.filter(
      ({ id, kinds }) => kinds.includes(kind) && !reached.has(id),
    );
    const context =
      remaining.some(({ follows }) => follows) &&
      (await placeOf(pipelineId, entry.stage));
    return remaining.filter(
      audience => !audience.follows || (context && audience.follows(context)),
    );
  }

  /**
   * Only a generated pipeline can be muted. Check the document's ref before the stored pipeline,
   * so that errors are notified when a team's first file replaces a generated pipeline.
   */
  async #isMuted({ id, document }: PipelineSummary): Promise<boolean> {
    if (document.ref !== GENERATED_REF) {
      return false;
    }
    const stored = await this.options.store.getPipelineDocument(id);
    return !stored?.pipeline || isMuted(stored.pipeline);
  }

  async #loadSubject(
    { id }: PipelineName,
    kind: NotificationKind,
    entry: OutboxMessage,
  ) {
    const { stage, freight, promotionId } = entry;
    const { store, findPendingApproval } = this.options;
    const found = freight && (await store.getFreight(id, freight));
    const promoted = promotionId
      ? await store.getPromotion(promotionId)
      : undefined;
    const promotion = promoted?.promotion;
    const followed =
      kind === 'promotion-ended' && promotion
        ? await store.readPromotionOutcomes(id, [promotion])
        : undefined;
    const run = promotion && followed?.get(promotion.id)?.run;
    // The success of an earlier promotion's run was already reported.
    const isReported =
      run?.state === 'Succeeded' && promotionOfRun(run) !== promotionId;
    const approval =
      asksApprovers(entry) && stage && freight
        ? await findPendingApproval(id, stage, freight)
        : undefined;
    const train = promotion?.trainId
      ? await store.getTrain({ id: promotion.trainId })
      : undefined;
    const ids = promotion?.freight;
    const members =
      ids && ids.length > 1
        ? await Promise.all(ids.map(each => store.getFreight(id, each)))
        : [found, ...(approval?.with ?? [])];
    return {
      members: members.flatMap(member => member || []),
      version: found ? displayVersion(found) : undefined,
      promotion,
      steps: promoted?.steps,
      run: isReported ? undefined : run,
      isRolledBack: Boolean(promotion && followed?.get(promotion.id)?.rollback),
      approval,
      trainRequester:
        train?.closed || train?.undoOf ? undefined : train?.requestedBy,
    };
  }
}
