import { presentPhase, targetStatesOf } from '../../execution/lifecycle';
import { runningOn } from '../../execution/lifecycle/targetReports';
import { PipelineSnapshot, Promotion, Stage, StageRun } from '../../model';
import { snapshotIndex } from '../../rules/decision/SnapshotIndex';
import { currentSets } from '../../versions/sets';
import { isRunOf } from '../context';
import { leadingRun } from '../runsTogether';

/** A release in progress: a running promotion, or the runs of a set. */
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
}

export function openReleases(
  snapshot: PipelineSnapshot,
  stage: Stage,
): OpenRelease[] {
  const promotions = snapshotIndex(snapshot).promotions(stage.name);
  const running = promotions
    .filter(({ phase }) => phase === 'Running')
    .map(promotion => {
      const { freight, progress, problem } = promotion;
      const startedAt = promotion.startedAt ?? promotion.createdAt;
      const times = { startedAt, phaseStartedAt: startedAt };
      return {
        stage,
        freight,
        progress,
        problem,
        promotion,
        runs: [],
        ...times,
      };
    });
  const open = snapshot.runs.filter(({ state }) => state === 'Progressing');
  const followed = currentSets(snapshot.current, stage).flatMap(set => {
    const runs = open.filter(run => set.some(entry => isRunOf(run, entry)));
    if (runs.length === 0) {
      return [];
    }
    const lead = leadingRun(snapshot, runs[0]);
    const promotion = promotions.find(({ id }) => id === lead.promotionId);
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
  return [...running, ...followed];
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
