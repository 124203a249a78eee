import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import {
  ByKind,
  EntryFields,
  TimelineData,
  TimelineKind,
  TypedTimelineEntry,
  NotificationKind,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { FindingNotification, Resolution } from '../../planner/pass/incidents';

/**
 * The data fields that are copied from a timeline entry to its outbox message,
 * and so the only ones that a notification or an event can read. List only
 * fields of bounded size. During a rolling update, replicas of the previous
 * release read these messages too.
 */
const FORWARDED_FIELDS = {
  'promotion.created': ['rollbackOf'],
  'rollback.refused': ['members'],
  'stage.changedOutside': ['replaced', 'repeated', 'ineffective', 'paused'],
  'stage.failed': ['members', 'state'],
  'stage.madeExternal': ['environment'],
  'stage.released': ['restricted'],
  'step.notified': ['key', 'to', 'severity', 'set'],
  'step.published': ['topic', 'payload', 'idKey'],
} as const satisfies { [K in TimelineKind]?: Array<keyof TimelineData[K]> };

type Forwarded = typeof FORWARDED_FIELDS;

/** Every field is optional, because a stored message may lack it. */
type ForwardedData = {
  [K in TimelineKind]: K extends keyof Forwarded
    ? | Partial<
          Pick<TimelineData[K], Forwarded[K][number] & keyof TimelineData[K]>
        >
      | undefined
    : undefined;
};

/** The data of each kind of message that is not on the timeline. */
interface AlertData {
  finding: Omit<FindingNotification, 'stage'>;
  'problem.resolved': undefined;
  'release.succeeded': undefined;
  'release.superseded': undefined;
  /** Its `message` is the reason for the outcome. */
  'request.closed': undefined;
  // Nothing writes these five, but a stored outbox can have them.
  'approval.asked': undefined;
  'stage.drifted': undefined;
  'stage.rolledBack': undefined;
  'stage.stalled': undefined;
  'stage.unhealthy': undefined;
  /**
   * A rendered notification about a whole train. If it requests an action,
   * `end` is the key under which the outcome of that request resolves it.
   */
  'train.notice': {
    kind: NotificationKind;
    notification: NotificationSendOptions;
    end?: string;
  };
  /** A rendered notification, and the IDs of the audiences that receive it. */
  'system.unavailable': {
    notification: NotificationSendOptions;
    audiences: string[];
    system?: string;
  };
}

/** A message that only notifies users, and is not published as an event. */
export type Alert = EntryFields &
  ByKind<AlertData> & { resolves?: Omit<Resolution, 'stage'> };

/** A timeline entry with only its forwarded data. */
export type TimelineMessage = { id: string } & EntryFields &
  ByKind<ForwardedData>;

export type OutboxMessage = (TimelineMessage | ({ id: string } & Alert)) & {
  /** Set if its writer notifies problems as findings, in separate messages. */
  hasFindings?: true;
};

type MessageData = ForwardedData & AlertData;

/** Returns the message's data if the message has one of the kinds. */
export function dataOf<K extends keyof MessageData>(
  message: OutboxMessage,
  ...kinds: K[]
): MessageData[K] | undefined {
  return kinds.some(kind => kind === message.kind)
    ? (message.data as MessageData[K])
    : undefined;
}

export function toMessage(entry: TypedTimelineEntry): TimelineMessage {
  const table: Partial<Record<TimelineKind, readonly string[]>> =
    FORWARDED_FIELDS;
  const fields = Object.entries(entry.data ?? {}).filter(([field]) =>
    table[entry.kind]?.includes(field),
  );
  const data = fields.length > 0 ? Object.fromEntries(fields) : undefined;
  return { ...entry, data } as TimelineMessage;
}
