import {
  Promotion,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  formatList,
  NewTimelineEntry,
  personName,
  promotionName,
  supersededBy,
  versionIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isBlockedApproval } from '../planner/pass/approvers';
import { StoredState } from '../database/snapshots/difference';
import { Alert } from '../database/types/outboxMessages';

/**
 * The kinds of request that a notification can contain. Each is the prefix of
 * an incident's key, as in `approval/<freight>/<gate>`.
 */
const REQUEST_KINDS = [
  'approval',
  'needsOverride',
  'requestOutdated',
  'requestUnattainable',
  'waitingForMerge',
  'mergeBlocked',
  'canaryPaused',
] as const;

type RequestKind = (typeof REQUEST_KINDS)[number];

interface OpenRequest {
  kind: RequestKind;
  stage: string;
  /** Absent for a rollout in a stage without a known version. */
  freight?: string;
  /** Only an approval is about one member. The others are about the set of `freight`. */
  members: string[];
  since: string;
}

interface Outcome {
  /** A sentence without its period. */
  title: string;
  /** The user who decided. */
  by?: string;
  reason?: string;
}

/**
 * Returns the key that links the notifications of a request to the outcome that
 * resolves them. Undefined if the kind is not one of `REQUEST_KINDS`.
 */
export function findRequestEnd(kind: string, freight = ''): string | undefined {
  return REQUEST_KINDS.some(it => it === kind)
    ? `${kind}/${freight}`
    : undefined;
}

/** Creates a message for each request that a change has closed. */
export function listRequestOutcomes(
  before: StoredState,
  after: StoredState,
  now: Date,
): Alert[] {
  const wasOpen = listOpenRequests(before);
  const stillOpen = listOpenRequests(after);
  const opened = [...stillOpen].flatMap(([id, it]) =>
    wasOpen.has(id) ? [] : it,
  );
  return [...wasOpen].flatMap(([id, request]) => {
    const { kind, stage, freight } = request;
    // One rejection decides the request, even if other requirements still wait.
    const isRejected =
      kind === 'approval' && findEntry(after, request, 'gate.rejected');
    if (stillOpen.has(id) && !isRejected) {
      return [];
    }
    const {
      title,
      by,
      reason = '',
    } = findOutcome(before, after, request, opened);
    return {
      at: now.toISOString(),
      kind: 'request.closed',
      actor: by ?? ENGINE_ACTOR,
      stage,
      freight,
      message: reason,
      resolves: {
        ends: [findRequestEnd(kind, freight)!],
        message: `${title}.`,
      },
    };
  });
}

/**
 * Reads the requests from the incidents, which only a pass writes, so that each
 * end shows in exactly one change. All approvals of a version are one request.
 */
function listOpenRequests({ incidents = [], waits }: StoredState) {
  const requests = new Map<string, OpenRequest>();
  for (const incident of incidents) {
    const { key, stage, startedAt, freight: members } = incident;
    const kind = REQUEST_KINDS.find(it => key.startsWith(`${it}/`));
    const [freight] = members;
    if (kind && !isBlockedApproval(incident, waits)) {
      const request = { kind, stage, freight, members, since: startedAt };
      requests.set(`${stage}/${kind}/${freight}`, request);
    }
  }
  return requests;
}

function findOutcome(
  before: StoredState,
  after: StoredState,
  request: OpenRequest,
  opened: OpenRequest[],
): Outcome {
  const { kind, stage, freight, members } = request;
  // A rollout can pause without a promotion, and can be resumed in Argo CD.
  if (kind === 'canaryPaused' || freight === undefined) {
    return { title: `The rollout in ${stage} no longer waits for a person` };
  }
  const asking = before.promotions.find(
    it => it.stage === stage && it.freight.includes(freight) && !it.finishedAt,
  );
  const promotion = after.promotions.find(it => it.id === asking?.id);
  const version = versionIn(before, freight);
  // An approval is about one member of a set.
  const subject =
    promotion?.freight.length === members.length
      ? `The ${promotionName(before, promotion)}`
      : `The promotion of ${version} to ${stage}`;
  const pullRequest = `The pull request of ${version} for ${stage}`;
  const decision =
    kind === 'waitingForMerge'
      ? findMerge(after, request, pullRequest)
      : findDecision(after, request, subject);
  const cause = promotion
    ? findAbort(promotion, subject)
    : findSuccessor(after, request, opened, subject);
  const title = {
    approval: `${subject} no longer waits for approval`,
    needsOverride: `${subject} no longer waits for an override`,
    requestOutdated: `${subject} no longer waits for confirmation`,
    requestUnattainable: `${subject} no longer has a requirement that cannot be met`,
    waitingForMerge: `${pullRequest} is no longer ready to merge`,
    mergeBlocked: `${pullRequest} no longer waits for its stage to be restored`,
  }[kind];
  const reason =
    promotion?.progress?.mergeBlockers?.at(0)?.message ?? promotion?.message;
  return decision ?? cause ?? { title, reason };
}

/**
 * Returns the outcome of a request that a newer version has superseded. Automatic promotion waits
 * for approval before it creates a promotion, and moves on to each newer version of the origin.
 */
function findSuccessor(
  after: StoredState,
  { kind, stage, freight }: OpenRequest,
  opened: OpenRequest[],
  subject: string,
): Outcome | undefined {
  const find = (id?: string) => after.freight.find(it => it.id === id);
  const own = find(freight);
  // A retracted version sorts as the oldest, so any other would wrongly count as its successor.
  if (!own || own.withdrawn) {
    return undefined;
  }
  const successor = opened
    .filter(it => it.kind === kind && it.stage === stage)
    .flatMap(it => find(it.freight) ?? [])
    .find(it => it.origin === own.origin && compareFreight(it, own) < 0);
  return (
    successor && {
      title: `${subject} was superseded by ${versionIn(after, successor.id)}`,
    }
  );
}

/** Finds the decision of a user that this change has recorded. */
function findDecision(
  after: StoredState,
  request: OpenRequest,
  subject: string,
): Outcome | undefined {
  const titles = {
    'gate.approved': `${subject} was approved`,
    'gate.rejected': `${subject} was rejected`,
    'freight.rejected': `${subject} was rejected`,
    'gate.overridden': `${subject} was granted an override`,
    'promotion.declined': `${subject} was declined`,
    ...(request.kind === 'requestOutdated' && {
      'promotion.confirmed': `${subject} was confirmed`,
    }),
  };
  for (const [kind, title] of Object.entries(titles)) {
    const entry = findEntry(after, request, kind);
    if (entry) {
      const earlier =
        kind === 'gate.approved' ? listApprovers(after, request) : [];
      const names = [...new Set([...earlier, entry.actor])].map(personName);
      return {
        title: `${title} by ${formatList(names)}`,
        by: entry.actor,
        reason: entry.message,
      };
    }
  }
  return undefined;
}

function findEntry(
  { appended }: StoredState,
  { stage, members }: OpenRequest,
  kind: string,
) {
  // A version can be rejected for all stages.
  return (appended?.timeline as NewTimelineEntry[] | undefined)?.find(
    it =>
      it.kind === kind &&
      members.some(id => id === it.freight) &&
      (it.stage ?? stage) === stage,
  );
}

function listApprovers(
  { approvals }: StoredState,
  { stage, freight, since }: OpenRequest,
): string[] {
  return approvals
    .filter(it => it.stage === stage && it.freight === freight)
    .filter(it => it.decision === 'approve' && it.at >= since)
    .map(it => it.by);
}

function findMerge(
  { conditions }: StoredState,
  { stage, since }: OpenRequest,
  subject: string,
): Outcome | undefined {
  // Each target has a condition, which may still be about an earlier release.
  const reasons = conditions
    .filter(it => it.type === 'PullRequestOpen' && it.stage === stage)
    .filter(it => it.observedAt >= since)
    .map(it => it.reason);
  if (reasons.includes('Closed')) {
    return { title: `${subject} was closed without a merge` };
  }
  return reasons.length > 0 && reasons.every(it => it === 'Merged')
    ? { title: `${subject} was merged` }
    : undefined;
}

function findAbort(promotion: Promotion, subject: string): Outcome | undefined {
  const { abortRequestedBy: by, startedAt, message: reason } = promotion;
  if (!by) {
    return undefined;
  }
  if (supersededBy(promotion)) {
    return { title: `${subject} was superseded`, reason };
  }
  const verb = startedAt ? 'aborted' : 'withdrawn';
  return by.startsWith('user:')
    ? { title: `${subject} was ${verb} by ${personName(by)}`, by }
    : { title: `${subject} was ${verb}`, reason };
}
