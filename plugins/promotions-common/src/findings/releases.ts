import { promotionOfRun } from '../execution/lifecycle';
import { isAwaitedByStep } from '../execution/steps/phase';
import { Condition, Promotion, StageRun } from '../model';
import { isRollbackPromotion } from '../rules/rollbackMarks';
import { isOpenPullRequest, StageFacts } from './stageFacts';

/** A promotion, or the runs that it started. A set is one release. */
export interface Release extends Pick<StageRun, 'problem'> {
  subject: { freight: string[]; promotionId?: string; runId?: string };
  /** The same for a promotion and the first round of its runs. */
  key: string;
  since: string;
  isRollback: boolean;
  /** Whether only its tasks run again. */
  isRerun?: boolean;
  /** The run that owns the tasks. Absent until the steps have ended. */
  run?: StageFacts['runs'][number];
}

export function releaseOf(promotion: Promotion): Release {
  const { id, freight, problem, startedAt, createdAt } = promotion;
  return {
    subject: { freight, promotionId: id },
    key: `${id}/${startedAt ? 1 : 0}`,
    since: startedAt ?? createdAt,
    isRollback: isRollbackPromotion(promotion),
    problem,
  };
}

/** Returns the stall of a release, which may be unhealthy as well. */
export function stallOf(problem: Release['problem']): Release['problem'] {
  return problem?.kind === 'stalled' ? problem : problem?.stall;
}

/** Most checks need them, in every stage of every pass. */
const cache = new WeakMap<StageFacts, Release[]>();

/** Returns the releases of the current freight, newest first. */
export function currentReleases(facts: StageFacts): Release[] {
  const releases = cache.get(facts) ?? groupRuns(facts);
  cache.set(facts, releases);
  return releases;
}

function groupRuns({ runs, lastSuccess }: StageFacts): Release[] {
  const idOf = (run: StageRun) => promotionOfRun(run) ?? run.id;
  return runs
    .filter(run => runs.find(it => idOf(it) === idOf(run)) === run)
    .map(run => {
      const promotionId = promotionOfRun(run);
      const promotion =
        lastSuccess?.id === promotionId ? lastSuccess : undefined;
      const isRerun = run.round > 1 && !run.redeployment;
      return {
        subject: {
          freight: runs
            .filter(it => idOf(it) === idOf(run))
            .map(({ freight }) => freight),
          promotionId,
          runId: run.id,
        },
        key: `${idOf(run)}/${run.round}`,
        since:
          (isRerun ? run.verifyingSince : promotion?.startedAt) ??
          run.startedAt,
        isRollback: isRollbackPromotion(promotion),
        isRerun,
        problem: run.problem,
        run,
      };
    });
}

/** Returns the releases that have started and not ended, newest first. */
export function openReleases(facts: StageFacts): Release[] {
  return [
    ...(facts.promotion ? [releaseOf(facts.promotion)] : []),
    ...currentReleases(facts).filter(it => it.run?.state === 'Progressing'),
  ];
}

/** Returns the open pull requests that a release waits for. */
export function awaitedPullRequests(
  facts: StageFacts,
  release: Release,
): Condition[] {
  const { run, since } = release;
  if (!run) {
    return facts.conditions.filter(it => isAwaitedByStep(it, since));
  }
  return run.deploy === 'Progressing' ? leftOpen(facts, release) : [];
}

/** Returns the pull requests that have outlived the promotion of a release. */
export function leftOpen(
  { conditions, promotion }: StageFacts,
  { subject }: Release,
): Condition[] {
  return conditions.filter(
    it =>
      isOpenPullRequest(it) &&
      !promotion &&
      subject.freight.some(id => id === (it.freight ?? id)),
  );
}

/** Returns the release that may be changing what the targets run right now. */
export function rollout(facts: StageFacts): Release | undefined {
  return openReleases(facts).find(
    release =>
      (!release.run || release.run.deploy === 'Progressing') &&
      awaitedPullRequests(facts, release).length === 0,
  );
}
