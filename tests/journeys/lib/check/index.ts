import { STAGES } from '../manifests';
import { World } from '../World';
import { checkBackend } from './backend';
import { checkChanges, checkInbox, checkPullRequests } from './changes';
import { Comparison, StepRecord } from './Comparison';
import {
  checkDownTargets,
  checkFirstFinding,
  checkNotifiedFindings,
} from './findings';
import { checkChangeLog, checkNotifications, checkOutcomes } from './history';
import { checkCommitSearch, checkVersionSearch } from './search';
import { checkBoard, checkStatus, checkTarget, checkWhy } from './stages';

export type { ExpectedStage } from './Comparison';

const CHECKS = [
  checkTarget,
  checkBoard,
  checkStatus,
  checkWhy,
  checkFirstFinding,
  checkDownTargets,
  checkVersionSearch,
  checkCommitSearch,
  checkChanges,
  checkInbox,
  checkPullRequests,
  checkChangeLog,
  checkOutcomes,
  checkNotifications,
  checkNotifiedFindings,
  checkBackend,
];

/** Compares git and the target with every answer of the product, and returns the differences. */
export async function check(world: World, step: StepRecord): Promise<string[]> {
  const { client, pipelineId, service, git, target } = world;
  const board = await client.getBoard(pipelineId);
  const stages = await Promise.all(
    STAGES.map(async name => {
      const { image, replicas } = await target.workload(name);
      return {
        name,
        inGit: service.versionOf((await git.render(name)).image),
        runs: service.versionOf(image),
        hasPods: replicas > 0,
        expected: step.expected[name],
        view: board.stages.find(stage => stage.name === name)!,
      };
    }),
  );
  const comparison = new Comparison(world, step, board, stages);
  for (const checkOne of CHECKS) {
    await checkOne(comparison);
  }
  return comparison.problems;
}
