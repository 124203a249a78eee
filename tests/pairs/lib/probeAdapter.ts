/*
 * Passes what the simulated controller and git show through the product's code
 * for probes. No other file of these tests calls that code.
 */
import {
  ChangeReader,
  isNews,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { MAX_APPLIED_CHANGES } from '@promotions/backstage-plugin-promotions-common/internal';
import { HistoryReader } from '@promotions/backstage-plugin-promotions-node/internal';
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

/** Adds the controller's history to its health. */
export function withHistory(
  { truth, stage }: World,
  reading: Reading,
): Reading {
  const changes = truth.syncs
    .filter(({ from, to }) => from !== to)
    .slice(-MAX_APPLIED_CHANGES)
    .map(({ from, to, ...sync }) => ({
      ...sync,
      from: from ? [from] : [],
      to: [to],
      paths: [directoryOf(stage)],
    }));
  return { ...reading, diagnosis: { ...reading.diagnosis, changes } };
}

/** Runs the product's reader on the simulated git. */
export function readChanges(world: World): Promise<void> {
  const { backend, stage, truth } = world;
  const { access, id } = backend;
  // Other pipelines exist only as the writers of commits.
  const lookups = {
    readWriter: async (writer: string) => ({
      id: writer,
      pipelineId: writer in truth.work ? id : 'billing',
      stage,
    }),
    getPipeline: async (name: string) => ({ name, entityRef: name }),
  };
  const store = new Proxy(access.store, {
    get: (real, name) => Reflect.get(name in lookups ? lookups : real, name),
  });
  const heads = new Map([['main', truth.commits.at(-1)!.hash]]);
  const reader = {
    signal: new AbortController().signal,
    query: (_pipeline: unknown, _place: unknown, run: (it: {}) => unknown) =>
      run({}),
    files: {
      branches: async () => ({ heads }),
      open: (_query: unknown, read: (git: HistoryReader) => unknown) =>
        read(world.git),
    },
  };
  return new ChangeReader({
    access: { ...access, store },
    reader: reader as never,
    forgeOf: () => undefined,
    logger: {
      debug: (message: string) => {
        throw new Error(message);
      },
    } as never,
  }).read(id, stage);
}
