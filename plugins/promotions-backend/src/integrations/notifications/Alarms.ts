import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { sentence } from '@promotions/backstage-plugin-promotions-common/internal';
import { Alarm } from '../../database/outbox/alarms';
import { Store } from '../../database/Store';
import { Audience } from './Audience';
import { asPlainText } from './escape';
import { findAlarmEnd } from './kinds';
import { sendToAll } from './sendToAll';
import { fitTitle } from './texts';

type Recipients = Extract<
  NotificationSendOptions['recipients'],
  { type: 'entity' }
>;

/** The end of problems or of a request, as an outbox message reports it. */
export interface Ending extends Pick<Alarm, 'pipelineId' | 'stage' | 'at'> {
  ends: string[];
  message: string;
  title?: string;
  /** How the titles of the pipeline's notifications begin. */
  titlePrefix?: string;
  /** Present if it ends a request. */
  outcome?: { reason: string };
}

/** Stores who was notified of a problem or a request, and notifies the same recipients of its end. */
export class Alarms {
  constructor(
    private readonly store: Pick<
      Store,
      'saveAlarm' | 'listAlarms' | 'deleteAlarm' | 'listUnsent'
    >,
    private readonly audiences: Audience[],
  ) {}

  async raise(audience: Audience, alarm: Omit<Alarm, 'audience'>) {
    const { pipelineId, notification } = alarm;
    const replaced = (await this.store.listAlarms(pipelineId)).find(
      it =>
        it.audience === audience.id &&
        it.notification.payload.scope === notification.payload.scope,
    );
    await audience.send(notification);
    const [earlier, added] = [replaced ?? alarm, alarm].map(recipientsOf);
    await this.#save(
      { ...alarm, audience: audience.id },
      {
        to: [...earlier.to, ...added.to],
        except: added.except.filter(ref => earlier.except.includes(ref)),
      },
    );
  }

  /** Sends a success in place of the alarm that it ends, so that its recipient hears it once. */
  async succeed(
    audience: Audience,
    ending: Ending,
    notification: NotificationSendOptions,
  ) {
    const [user] = recipientsOf({ notification }).to;
    const ended = await this.#listEnded(audience, ending);
    const alarm = ended.find(it => recipientsOf(it).to.includes(user));
    const { scope } = (alarm?.notification ?? notification).payload;
    await audience.send({
      ...notification,
      payload: { ...notification.payload, scope },
    });
    if (!audience.isInbox) {
      await this.#delete(ended);
    } else if (alarm) {
      const { to, except } = recipientsOf(alarm);
      await this.#save(alarm, {
        to: to.filter(ref => ref !== user),
        except: [...except, user],
      });
    }
  }

  /** @throws if it must be repeated, because an earlier alarm may still arrive */
  async resolve(ending: Ending) {
    const unsent = await this.store.listUnsent(ending.pipelineId, ending.at);
    await sendToAll(this.audiences, new Set(), async audience => {
      const ended = await this.#listEnded(audience, ending);
      // An inbox has an entry to replace for each alarm. A chat needs one message.
      for (const group of audience.isInbox ? ended.map(it => [it]) : [ended]) {
        if (group.some(it => recipientsOf(it).to.length > 0)) {
          await audience.send(toResolved(group[0], ending));
        }
        await this.#delete(group);
      }
    });
    if (
      unsent.some(
        it =>
          (it.stage ?? '') === ending.stage &&
          ending.ends.includes(findAlarmEnd(it) ?? ''),
      )
    ) {
      throw new Error('An earlier alarm has not been sent yet.');
    }
  }

  async #listEnded({ id }: Audience, { pipelineId, stage, ends, at }: Ending) {
    return (await this.store.listAlarms(pipelineId)).filter(
      it =>
        it.audience === id &&
        it.stage === stage &&
        ends.includes(it.end) &&
        it.at <= at,
    );
  }

  #save(alarm: Alarm, { to, except }: ReturnType<typeof recipientsOf>) {
    const recipients: Recipients = {
      type: 'entity',
      entityRef: [...new Set(to)],
      ...(except.length > 0 && { excludeEntityRef: except }),
    };
    return this.store.saveAlarm({
      ...alarm,
      notification: { ...alarm.notification, recipients },
    });
  }

  async #delete(alarms: Alarm[]) {
    await Promise.all(alarms.map(it => this.store.deleteAlarm(it)));
  }
}

function recipientsOf({ notification }: Pick<Alarm, 'notification'>) {
  const { entityRef, excludeEntityRef = [] } =
    notification.recipients as Recipients;
  return { to: [entityRef].flat(), except: [excludeEntityRef].flat() };
}

/**
 * Has the present state as its title, so that it cannot be taken for the alarm.
 * An all-clear keeps the topic and the severity, by which users and email
 * processors filter. The outcome of a request needs no attention.
 *
 * An `icon` would have no effect: Backstage keeps that of the entry that it replaces.
 */
function toResolved(
  { notification: { recipients, payload } }: Alarm,
  { message, title = message, titlePrefix = '', outcome }: Ending,
): NotificationSendOptions {
  const state = asPlainText(message);
  // Alarms about an outage of a shared system have no pipeline prefix in their title.
  const prefix = payload.title.startsWith(titlePrefix) ? titlePrefix : '';
  const earlier = payload.title.slice(prefix.length);
  const changes = outcome
    ? {
        title: fitTitle(prefix + state),
        description: [
          outcome.reason && sentence(asPlainText(outcome.reason)),
          `The request was: ${earlier}`,
        ]
          .filter(Boolean)
          .join(' '),
        severity: 'low' as const,
      }
    : {
        title: fitTitle(`[Resolved] ${prefix}${asPlainText(title)}`),
        description: `${state} The alarm was: ${earlier}`,
      };
  return { recipients, payload: { ...payload, ...changes } };
}
