import {
  ENGINE_ACTOR,
  entityName,
  formatList,
  NotificationKind,
  personName,
  withCause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { memberId, StoredTrain } from '../../database/types';
import {
  listApprovers,
  pendingApproval,
} from '../../engine/approvals/pendingApproval';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { asPlainText } from '../../integrations/notifications/escape';
import { trainLink } from '../../integrations/notifications/links';
import { fitTitle } from '../../integrations/notifications/texts';
import { mapMembers } from './mapMembers';
import { MemberRecord, TrainRecord } from './readTrain';
import { Alert } from '../../database/types/outboxMessages';

interface Notice {
  kind: NotificationKind;
  to: string[];
  except?: string[];
  title: string;
  description: string;
  severity: 'low' | 'normal' | 'high';
}

const NOTHING: NonNullable<StoredTrain['notified']> = {
  approvals: [],
  stops: [],
  isStopped: false,
};

/**
 * Returns the notifications that a train's state calls for: one request to all approvers,
 * one to the requester for each stop, and one at the end. Store `notified` with them.
 */
export async function planNotices(
  access: PipelineAccess,
  record: TrainRecord,
): Promise<{ alerts: Alert[]; notified?: StoredTrain['notified'] }> {
  const { train, members, assessment } = record;
  const { notified = NOTHING, id, undoOf } = train;
  const at = access.now().toISOString();
  const fields = {
    at,
    actor: ENGINE_ACTOR,
    stage: train.members[0].stage,
    message: '',
  };
  const request = `train/${id}`;
  const alerts: Alert[] = [];
  const send = (notice: Notice) => {
    if (notice.to.length === 0) {
      return;
    }
    const end = notice.kind === 'approval-wanted' ? request : undefined;
    alerts.push({
      ...fields,
      kind: 'train.notice',
      data: {
        kind: notice.kind,
        notification: toNotification(train, notice),
        end,
      },
    });
  };

  const unapproved = undoOf
    ? []
    : members.filter(
        it => !it.leftOut && it.promotion?.request?.state === 'needsApproval',
      );
  const approvalKey = ({ promotion }: MemberRecord) =>
    `${promotion!.id} ${promotion!.request!.since}`;
  const unnotified = unapproved.filter(
    it => !notified.approvals.includes(approvalKey(it)),
  );
  if (unnotified.length > 0) {
    send(await buildApprovalNotice(access, train, unnotified));
  } else if (unapproved.length === 0 && notified.approvals.length > 0) {
    const resolves = {
      ends: [request],
      message: `The train “${train.title}” no longer waits for approval.`,
    };
    alerts.push({ ...fields, kind: 'request.closed', resolves });
  }

  const isStopped = assessment.state === 'stopped';
  const stops = isStopped
    ? assessment.waitsFor.map(index => stopKey(members[index]))
    : [];
  // A rerun keeps its promotion, and so its key. Forget that, so that another failure is notified.
  const running = members
    .filter((_, index) => assessment.members[index].state === 'running')
    .map(stopKey);
  const newStops = stops.filter(it => !notified.stops.includes(it));
  if (newStops.length > 0 && !notified.isStopped) {
    send(await describeStop(access, record));
  }
  if (assessment.next?.kind === 'close') {
    send(await describeEnd(access, record));
  }
  return {
    alerts,
    notified: {
      approvals: unapproved.map(approvalKey),
      stops: [
        ...notified.stops.filter(it => !running.includes(it)),
        ...newStops,
      ],
      isStopped,
    },
  };
}

/**
 * Identifies a stop of the train, so that it is notified once. A check that keeps
 * failing and recovering has the same key.
 */
function stopKey(member: MemberRecord): string {
  return [memberId(member), member.promotion?.id, member.doubt?.kind].join(' ');
}

async function buildApprovalNotice(
  access: PipelineAccess,
  train: StoredTrain,
  members: MemberRecord[],
): Promise<Notice> {
  const found = await mapMembers(
    members,
    async ({ pipelineId, stage, freight }) => {
      const { entityRef } = (await access.store.getPipeline(pipelineId))!;
      const approvals = await Promise.all(
        freight.map(id => pendingApproval(access, pipelineId, stage, id)),
      );
      return approvals.flatMap(it =>
        it ? { to: listApprovers(it, entityRef), except: it.except } : [],
      );
    },
  );
  const all = found.flat();
  return {
    kind: 'approval-wanted',
    to: all.flatMap(it => it.to),
    except: all
      .at(0)
      ?.except.filter(
        ref =>
          ref.startsWith('user:') && all.every(it => it.except.includes(ref)),
      ),
    title: `The train “${train.title}” needs approval for ${train.environment}.`,
    // An approver may not be allowed to view every member, so this names none.
    description: `${withCause(`Requested by ${personName(train.requestedBy)}`, train.reason)} Review its members on the train's page.`,
    severity: 'normal',
  };
}

async function describeStop(
  access: PipelineAccess,
  record: TrainRecord,
): Promise<Notice> {
  const { train, members, assessment } = record;
  const names = await nameMembers(access, record, assessment.waitsFor);
  const [first] = assessment.waitsFor;
  // A request's message can name a stage that the requester may not view.
  const message =
    members[first].promotion?.phase === 'Pending'
      ? undefined
      : assessment.members[first].message;
  return {
    kind: 'stage-failed',
    to: await listRecipients(access, train),
    title: `The train “${train.title}” has stopped.`,
    description: [
      names && withCause(`It stopped at ${names}`, message),
      'Later waves wait. Open the train to choose what happens next.',
    ]
      .filter(Boolean)
      .join(' '),
    severity: 'high',
  };
}

async function describeEnd(
  access: PipelineAccess,
  record: TrainRecord,
): Promise<Notice> {
  const { train, assessment } = record;
  const hasFailed = assessment.members.some(it => it.state === 'failed');
  const { title, environment, undoOf } = train;
  const original = undoOf
    ? await access.store.getTrain({ id: undoOf })
    : undefined;
  return {
    kind: 'promotion-ended',
    to: [
      ...(await listRecipients(access, train)),
      ...(original ? await listRecipients(access, original) : []),
    ],
    title: undoOf
      ? `“${title}” ${hasFailed ? 'is incomplete' : 'has succeeded'}.`
      : `The train “${title}” was released to ${environment}.`,
    // Its requester may not be allowed to view every member.
    description:
      hasFailed || assessment.members.some(it => it.state === 'leftOut')
        ? `Some members were not ${undoOf ? 'rolled back' : 'released'}.`
        : '',
    severity: hasFailed ? 'high' : 'low',
  };
}

/** A service cannot be notified, so the owners of the System or of the first component stand in. */
async function listRecipients(
  { store }: PipelineAccess,
  { requestedBy, system, members }: StoredTrain,
) {
  return [
    isUser(requestedBy)
      ? requestedBy
      : (system ?? (await store.getPipeline(members[0].pipelineId))!.entityRef),
  ];
}

/** Only the requester is known to be allowed to view every member. */
async function nameMembers(
  { store }: PipelineAccess,
  { train, members }: TrainRecord,
  indexes: number[],
) {
  const summaries = await mapMembers(
    isUser(train.requestedBy) ? indexes : [],
    index => store.getPipeline(members[index].pipelineId),
  );
  return (
    formatList([
      ...new Set(summaries.flatMap(it => (it ? entityName(it.entityRef) : []))),
    ]) || undefined
  );
}

function isUser(ref: string): boolean {
  return ref.startsWith('user:');
}

function toNotification(
  { id }: StoredTrain,
  { kind, to, except = [], title, description, severity }: Notice,
) {
  return {
    recipients: {
      type: 'entity' as const,
      entityRef: [...new Set(to)].filter(ref => !except.includes(ref)),
      ...(except.length > 0 && { excludeEntityRef: except }),
    },
    payload: {
      title: fitTitle(title),
      description: asPlainText(description),
      link: trainLink(id),
      severity,
      topic: kind,
      // The end of a train replaces the notification of its stop.
      scope: `${kind === 'approval-wanted' ? kind : 'train'}:${id}`,
    },
  };
}
