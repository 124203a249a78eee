/*
 * One replica: a Backstage backend with the unmodified plugin, started by the
 * fault suite. Hooks in the database driver, HTTP and git inject faults at
 * exact points of its work.
 */
// Must be imported before any module that captures `Date`.
import { cacheBudget } from '@promotions/backstage-plugin-promotions-node/internal';
import './clock';
import './release';
import { createBackend } from '@backstage/backend-defaults';
import { quickRootLogger } from '@promotions/testkit/logger';
import { hookDatabase } from './databaseHook';
import { GitHook, hookRequests } from './effectHooks';
import { FaultPlan, FaultPoints } from './FaultPoints';
import { observeLiveHeap } from './liveHeap';

const {
  FAULTS_REPLICA: replica = '',
  FAULTS_EFFECTS_HOST: effectsHost = '',
  FAULTS_ARMED: armedFromStart,
  FAULTS_CACHE_SHARE: cacheShare,
  FAULTS_GITHUB: hasGithub,
} = process.env;

const points = new FaultPoints(replica);
if (armedFromStart) {
  points.arm(JSON.parse(armedFromStart));
}
const git = new GitHook(points);
hookDatabase(points);
hookRequests(points, replica, effectsHost);
git.install();

/** IPC messages from the suite. */
export type ToReplica =
  { kind: 'arm'; armed?: FaultPlan } | { kind: 'pushArrived' };

/** IPC messages to the suite. */
export type FromReplica =
  | { kind: 'ready'; plugin: string }
  | { kind: 'armed' }
  | { kind: 'heap'; bytes: number };

function send(message: FromReplica) {
  process.send?.(message);
}

process.on('message', (message: ToReplica) => {
  if (message.kind === 'arm') {
    points.arm(message.armed);
    send({ kind: 'armed' });
  } else {
    git.pushArrived();
  }
});
observeLiveHeap(bytes => send({ kind: 'heap', bytes }));
// Exit when the suite's process is gone.
process.on('disconnect', () => process.exit(1));

async function start() {
  if (cacheShare) {
    cacheBudget.bytes *= Number(cacheShare);
  }
  const backend = createBackend();
  backend.add(quickRootLogger);
  backend.add(import('@backstage/plugin-catalog-backend'));
  backend.add(import('@promotions/backstage-plugin-promotions-backend'));
  backend.add(
    import('@promotions/backstage-plugin-promotions-backend-module-git'),
  );
  if (hasGithub) {
    backend.add(
      import('@promotions/backstage-plugin-promotions-backend-module-github'),
    );
  }
  await backend.start();
  const plugin =
    require.resolve('@promotions/backstage-plugin-promotions-backend');
  send({ kind: 'ready', plugin });
}

start().catch(error => {
  process.stderr.write(`${error.stack}\n`);
  process.exit(1);
});
