import { conditionName } from '../../document/checkTypes';
import { MAX_RELEASE_AGE_MS } from '../../execution/lifecycle';
import {
  APPLIED,
  Failure,
  isApplyFailure,
  listReleases,
  Release,
} from '../../execution/releases';
import { own } from '../../lib/own';
import { formatList, instantName, personName } from '../../lib/sentences';
import { toMillis } from '../../lib/time/instant';
import { ChangeCommit, ChangeWriter, StageChange } from '../../model';
import { driftedTargets, outsideChangeIn } from '../../rules/desired';
import { commitOf, setNameIn } from '../../versions';
import { StageFacts } from '../stageFacts';
import {
  Arrival,
  CLOCK_SKEW_MS,
  History,
  isReleaseCommit,
  listHistories,
  usesGit,
} from './arrivals';
import { findPendingKey } from './queries';

const MAX_CHANGES = 12;
const DAY_MS = 24 * 60 * 60_000;

const WITH_RELEASE = 'Deployed together with a release.';

type Entry = StageChange & { after?: string };

const FAILURE_TITLES = {
  promotion: 'Promotion failed',
  deployment: 'Deployment failed',
  verification: 'Verification failed',
  tasks: 'Promotion task failed',
};

/** Lists the failures of a stage and the changes around them, newest first. */
export function listChanges(facts: StageFacts, failures: Failure[]) {
  const histories = listHistories(facts);
  const changes = listOtherEntries(facts, failures, histories);
  const begun = failures.flatMap(it => describeFailure(facts, it));
  const isFirst = (it: StageChange) =>
    it ===
    begun.find(
      ({ title, target }) => title === it.title && target === it.target,
    );
  return {
    changes: [...begun.filter(isFirst), ...changes.slice(0, MAX_CHANGES)]
      .sort(newestFirst)
      .map(({ after: _after, ...change }: Entry) => change),
    gaps: listGaps(facts, histories, changes.length),
  };
}

/** Names the last change, or says for how long there had been none. */
export function describeLastChange(
  facts: StageFacts,
  failures: Failure[],
  { since }: Failure,
): string | undefined {
  const entries = listOtherEntries(facts, failures, listHistories(facts));
  const [last] = entries;
  if (!last) {
    return undefined;
  }
  const quietMs = toMillis(since) - toMillis(last.at ?? since);
  if (quietMs <= MAX_RELEASE_AGE_MS) {
    // The last change came at an unknown time before Promotions began to watch.
    if (last.kind === 'firstSighting') {
      return undefined;
    }
    const other = entries.find(
      it => it !== last && it.at === last.at && it.detail === WITH_RELEASE,
    );
    const also = other && `, with ${nameChange({ ...other, at: undefined })}`;
    return `Last change: ${nameChange(last)}${also ?? ''}.`;
  }
  const days = Math.floor(quietMs / DAY_MS);
  return `No change for ${days} ${days > 1 ? 'days' : 'day'}.`;
}

/** Such as `'Raise the pool size' by Ben, deployed at 2026-01-12 14:01 UTC`. */
export function nameChange({ kind, title, by, event, at }: StageChange) {
  const name =
    kind === 'commit' ? `'${title}'` : title[0].toLowerCase() + title.slice(1);
  const author = by
    ? ` by ${personName(by).replace(/^policy:/, 'policy ')}`
    : '';
  const verb = event === 'released' ? '' : `, ${event}`;
  return `${name}${author}${at ? `${verb} at ${instantName(at)}` : ''}`;
}

/** Describes an arrival by its commits, newest first, or else as a change in the cluster. */
export function describeArrival(arrival: Arrival): StageChange[] {
  const { at, to, by, writer, effect, commits = [] } = arrival;
  if (commits.length > 0) {
    return commits.map(it => describeCommit(it, at)).reverse();
  }
  const revisions = formatList(to.map(it => commitOf(it)?.slice(0, 8) ?? it));
  const entry = { at, event: 'deployed' as const };
  if (writer) {
    return [{ ...entry, ...describeWriter(writer) }];
  }
  const title = revisions ? `Sync of ${revisions}` : 'Change of resources';
  const detail =
    effect === 'unknown' ? 'It may not have changed anything.' : undefined;
  return [{ ...entry, kind: 'cluster', title, detail, by }];
}

/** Lists everything but the failures, each once. */
function listOtherEntries(
  facts: StageFacts,
  failures: Failure[],
  histories: History[],
): Entry[] {
  const releases = listReleases(facts).filter(({ landing }) => landing);
  const pendingKey = findPendingKey(facts, failures) ?? '';
  const { commits: pending = [] } =
    own(facts.changeReading?.details ?? {}, pendingKey) ?? {};
  const all = [
    ...releases.map(it => describeRelease(facts, it, histories)),
    ...histories.flatMap(it => describeHistory(facts, it)),
    ...pending.map(it => describeCommit(it, undefined)).reverse(),
    ...describeOtherVersions(facts, releases),
  ];
  const keyOf = ({ promotionId, commit, title, at }: StageChange) =>
    promotionId ?? commit ?? `${title} ${at}`;
  return all
    .filter(it => !isReleaseCommit(facts, it.commit))
    .filter(it => it === all.find(other => keyOf(other) === keyOf(it)))
    .sort(newestFirst);
}

/** Sorts newest first. A change without a time comes first, as its target's latest report. */
function newestFirst(a: Entry, b: Entry): number {
  const timeOf = ({ at, after }: Entry) =>
    at
      ? Math.max(toMillis(at), after ? toMillis(after) + 1 : 0)
      : Number.MAX_SAFE_INTEGER;
  return timeOf(b) - timeOf(a);
}

function describeRelease(
  facts: StageFacts,
  { promotion, subject, isRollback, isFirstSighting, landing }: Release,
  histories: History[],
): StageChange {
  const name = setNameIn(facts, subject.freight);
  const { external } =
    facts.current.find(it => it.freight === subject.freight[0]) ?? {};
  if (isFirstSighting) {
    const title = `First seen running ${name}`;
    return { kind: 'firstSighting', at: landing!.at, event: 'began', title };
  }
  const arrival = histories
    .flatMap(it => it.arrivals)
    .find(({ commits = [] }) =>
      commits.some(it => it.writer && it.writer.promotionId === promotion?.id),
    );
  return {
    kind: isRollback ? 'rollback' : 'release',
    at: arrival?.at ?? landing!.at,
    event: arrival?.at ? 'deployed' : 'released',
    title: isRollback ? `Rollback to ${name}` : `Release of ${name}`,
    by: promotion?.requestedBy ?? external?.commit?.author,
    promotionId: promotion?.id,
  };
}

/** A commit without a time of deployment still came after the change before it. */
function describeHistory(
  facts: StageFacts,
  { arrivals, target, url }: History,
) {
  return arrivals
    .map((arrival, n) => ({ arrival, after: arrivals[n - 1]?.at }))
    .filter(
      ({ arrival: { effect, commits = [] } }) =>
        effect !== 'none' && (effect !== 'release' || commits.length > 0),
    )
    .reverse()
    .flatMap(({ arrival, after }) =>
      describeArrival(arrival).map(it => ({
        ...it,
        ...(after && !arrival.at && { after }),
        ...(it.kind === 'cluster' && {
          url,
          target: facts.targets.length > 1 ? target : undefined,
        }),
        ...(arrival.effect === 'release' &&
          it.kind !== 'release' && {
            detail: WITH_RELEASE,
          }),
      })),
    );
}

function describeCommit(
  { commit, subject, author, committedAt, url, writer }: ChangeCommit,
  deployedAt: string | undefined,
): StageChange {
  return {
    kind: 'commit',
    at: deployedAt ?? committedAt,
    event: deployedAt ? 'deployed' : 'committed',
    title: subject,
    by: author,
    commit,
    url,
    ...(writer && {
      ...describeWriter(writer),
      detail: subject,
      by: undefined,
    }),
    ...(writer?.isOwn && { title: 'Earlier release' }),
  };
}

function describeWriter(writer: ChangeWriter) {
  const { promotionId, isOwn, pipeline, entityRef, stage } = writer;
  return isOwn
    ? { kind: 'release', title: 'Release', promotionId }
    : {
        kind: 'promotion',
        title: `Promotion of ${pipeline} to ${stage}`,
        promotionId,
        entityRef,
      };
}

/** Describes the versions that were set without a promotion, in git or in the cluster. */
function describeOtherVersions(
  facts: StageFacts,
  releases: Release[],
): StageChange[] {
  const { change, freight = [], value } = outsideChangeIn(facts) ?? {};
  if (change) {
    const { commit, author: by, committedAt: at } = change;
    const title = `Set the version to ${value ?? setNameIn(facts, freight)}`;
    return [{ kind: 'commit', at, event: 'committed', title, by, commit }];
  }
  // A promotion that has failed partway can have brought the version.
  const partway = releases.flatMap(it => (it.run ? [] : it.subject.freight));
  return driftedTargets(facts)
    .filter(({ report }) => !partway.includes(report.freight ?? ''))
    .filter(({ report }) => !report.freight || report.expected)
    .map(({ name, report }) => ({
      kind: 'cluster',
      at: report.receivedAt,
      event: 'deployed',
      title: `Version set to ${
        report.freight
          ? setNameIn(facts, [report.freight])
          : (report.value ?? report.revision)
      } in the cluster`,
      target: facts.targets.length > 1 ? name : undefined,
      url: report.url,
    }));
}

function describeFailure(facts: StageFacts, failure: Failure): StageChange[] {
  const { cause, since, message, checks, release } = failure;
  const entry = { kind: 'failure', event: 'began' as const };
  if (cause !== 'health' && !isApplyFailure(failure)) {
    const { promotionId } = release.subject;
    const title = FAILURE_TITLES[cause];
    // The checks that have failed a deployment have their own entries.
    return cause === 'deployment' && failure.triggers.includes('health')
      ? []
      : [{ ...entry, at: since, title, detail: message, promotionId }];
  }
  return checks.flatMap(check => {
    const { type, target, condition, report, unhealthySince } = check;
    const common = {
      ...entry,
      detail: check.message,
      target: facts.targets.length > 1 ? target : undefined,
      url: condition?.url ?? report?.url,
    };
    if (type === APPLIED) {
      // Only a target's report says since when git cannot be applied.
      const at = condition ? undefined : check.since;
      return { ...common, at, title: 'Git cannot be applied' };
    }
    const name = `Check ${conditionName(type)}`;
    const waiting = {
      ...common,
      at: check.since,
      title: `${name} stopped passing`,
    };
    if (!unhealthySince) {
      return waiting;
    }
    // List becoming unhealthy separately from the earlier wait for pods to start,
    // because the rollback assessment counts from that time.
    const failed = { ...common, at: unhealthySince, title: `${name} failed` };
    const waited = toMillis(unhealthySince) - toMillis(check.since);
    return waited > CLOCK_SKEW_MS
      ? [failed, { ...waiting, detail: undefined, url: undefined }]
      : failed;
  });
}

function listGaps(facts: StageFacts, histories: History[], count: number) {
  const { name, changeReading } = facts;
  const arrivals = histories.flatMap(it => it.arrivals);
  const error = changeReading?.error;
  return [
    arrivals.length === 0 &&
      `No history of deployments is available for ${name}, so changes may be missing.`,
    arrivals.length > 0 &&
      !usesGit(facts) &&
      `Promotions reads no git repository for ${name}, so commits are missing.`,
    error && `Commits may be missing, because git cannot be read. ${error}`,
    !error &&
      arrivals.some(it => it.isUnread) &&
      'Commits have not been read yet.',
    (count > MAX_CHANGES || histories.some(it => it.isTruncated)) &&
      'Older changes are omitted.',
  ].filter(it => typeof it === 'string');
}
