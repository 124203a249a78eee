/*
 * Passes what the simulated controller and git show through the product's code
 * for probes. No other file of these tests calls that code.
 */
import {
  attributeFailure,
  isNews,
  withTimelyCommits,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { Condition } from '@promotions/backstage-plugin-promotions-common';
import { Reading } from './Backend';
import { Deployment } from './controller';
import { directoryOf } from './git';
import type { World } from './World';

/** Whether a probe reports the deployment, given what the target has stored. */
export function shouldReport(world: World, deployment: Deployment): boolean {
  const { backend, stage, truth } = world;
  const { commit, phase, applied } = deployment;
  const seen = { revision: commit, phase, applied };
  const target = backend.snapshot.targets.find(it => it.stage === stage);
  // Reports name the version, so that the engine need not resolve a commit.
  // A probe compares commits.
  const stored = target && { ...target, revision: truth.reportedCommit! };
  return isNews(seen, [seen], stored);
}

/** Returns the function that turns the controller's health into the stored condition. */
export async function interpretHealth(world: World, reading: Reading) {
  const { backend, stage, truth } = world;
  const sync = truth.syncs.findLast(({ from, to }) => from && from !== to);
  const lastChange = sync && {
    from: [{ revision: sync.from! }],
    to: [{ revision: sync.to }],
    at: sync.at,
    unchanged: sync.changedResources === false,
  };
  const { reason, message, diagnosis } = await attributeFailure(
    createMatcher(world),
    { pipelineId: backend.id, stage },
    { ...reading, lastChange },
    undefined,
  );
  return (condition: Condition, stored?: Condition): Condition =>
    withTimelyCommits(
      { ...condition, reason, message, diagnosis },
      stored,
      lastChange?.at,
    );
}

/** Replaces `RevisionMatcher`, which needs the database and a repository. */
function createMatcher(world: World): Parameters<typeof attributeFailure>[0] {
  const { backend, stage, truth } = world;
  const find = (hash: string) => truth.commits.find(it => it.hash === hash)!;
  const isPromoted = (hash: string) => (find(hash).writer ?? '') in truth.work;
  return {
    isCurrent: async (_, [{ revision }]) =>
      backend.snapshot.current.some(
        it =>
          it.stage === stage &&
          it.freight === truth.versions[find(revision).version],
      ),
    isPromoted: async (_, revisions) => revisions.some(isPromoted),
    // `search` is `findLaterCommits` or `findEarlierCommits`.
    findCommits: (search, _, { from, to }) =>
      search({
        git: world.git,
        after: from[0].revision,
        head: to[0].revision,
        paths: [directoryOf(stage)],
        isPromoted,
      }).catch(() => undefined),
  };
}
