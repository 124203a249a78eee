import {
  presentPhase,
  promotionOfRun,
  targetStatesOf,
} from '../../execution/lifecycle';
import { runningOn } from '../../execution/lifecycle/targetReports';
import {
  PipelineSnapshot,
  Promotion,
  Requirement,
  Stage,
  StageRun,
} from '../../model';
import { snapshotIndex } from '../../rules/decision/SnapshotIndex';
import { currentSets } from '../../versions/sets';
import { isRunOf } from '../../execution/lifecycle/isRunOf';
import { isOpen } from '../gates';
import { leadingRun } from '../runsTogether';
import { Watched } from '../watched';

/** Requirements that wait for another system, and so notify nobody themselves. */
const EXTERNAL_KINDS = ['check', 'condition', 'expression'];

/** A release in progress: a promotion, or the runs of a set. */
export interface OpenRelease extends Pick<StageRun, 'progress' | 'problem'> {
  stage: Stage;
  freight: string[];
  /** When its promotion started, or else when its freight entered the stage. */
  startedAt: string;
  /** When its steps started, or its run. */
  phaseStartedAt: string;
  promotion?: Promotion;
  /** The leading run first. Empty while the promotion runs. */
  runs: StageRun[];
  /** Set for a pending promotion: the requirement that keeps it from starting. */
  obstacle?: Requirement;
}

export function openReleases(
  snapshot: PipelineSnapshot,
  stage: Stage,
  watched: readonly Watched[],
): OpenRelease[] {
  const promotions = snapshotIndex(snapshot).promotions(stage.name);
  const releaseOf = (promotion: Promotion): OpenRelease => {
    const { freight, progress, problem } = promotion;
    const startedAt = promotion.startedAt ?? promotion.createdAt;
    const times = { startedAt, phaseStartedAt: startedAt };
    return { stage, freight, progress, problem, promotion, runs: [], ...times };
  };
  const running = promotions.filter(({ phase }) => phase === 'Running');
  const blocked = promotions
    .filter(({ phase }) => phase === 'Pending' && running.length === 0)
    .map(it => ({ ...releaseOf(it), obstacle: obstacleOf(it, watched) }))
    .filter(({ obstacle }) => obstacle);
  const open = snapshot.runs.filter(({ state }) => state === 'Progressing');
  const followed = currentSets(snapshot.current, stage).flatMap(set => {
    const runs = open.filter(run => set.some(entry => isRunOf(run, entry)));
    if (runs.length === 0) {
      return [];
    }
    const lead = leadingRun(snapshot, runs[0]);
    const promotion = promotions.find(({ id }) => id === promotionOfRun(lead));
    return {
      stage,
      freight: runs.map(({ freight }) => freight),
      progress: lead.progress,
      problem: lead.problem,
      startedAt: promotion?.startedAt ?? lead.startedAt,
      phaseStartedAt: lead.startedAt,
      runs: [lead, ...runs.filter(run => run !== lead)],
    };
  });
  return [...running.map(releaseOf), ...followed, ...blocked];
}

/** Returns nothing while the request also waits for a person, a time or a stage. */
function obstacleOf(
  { stage, freight }: Promotion,
  watched: readonly Watched[],
) {
  const open = watched
    .filter(it => it.stage.name === stage && freight.includes(it.freight.id))
    .flatMap(({ decision }) => decision.requirements.filter(isOpen));
  return open.every(
    ({ kind, until }) => EXTERNAL_KINDS.includes(kind) && !until,
  )
    ? open.at(0)
    : undefined;
}

/** Names the targets that have deployed all freight of the release. */
export function arrivedTargets(
  snapshot: PipelineSnapshot,
  { stage, freight }: OpenRelease,
): string[] {
  const originOf = (id: string) => snapshotIndex(snapshot).freight(id)?.origin;
  return targetStatesOf(stage, snapshot.targets)
    .filter(state => freight.every(id => runningOn(state, originOf(id)) === id))
    .map(({ target }) => target);
}

export function isDeploying({ runs: [run] }: OpenRelease): boolean {
  return run !== undefined && presentPhase(run) === 'deploy';
}
