import { isDeepStrictEqual } from 'node:util';
import { findMissing } from '../gitops/promoted';
import {
  Application,
  isRunning,
  OperationState,
  Revisions,
  revisionsOf,
  Sources,
  sourcesOf,
} from './application';
import { SyncContext } from './context';
import { expectationsOf } from './promoted';
import { ApplicationRequest } from './requests';
import { hasUpdates } from './update';

type Sync = Revisions & Sources;

/** Whether a sync contains a certain version. */
type VersionTest = (sync: Sync) => Promise<boolean>;

/** Returns the request that stops the current operation, unless it is stopping. */
export function termination({
  status,
}: Application): ApplicationRequest | undefined {
  const state = status?.operationState;
  return state?.phase === 'Terminating' && !isBlockedByWindow(state)
    ? undefined
    : { kind: 'terminate' };
}

/**
 * Whether the operation is waiting for a sync window and has applied nothing. Argo CD
 * does not terminate such an operation, and it blocks manual syncs until it is removed.
 */
export function isBlockedByWindow(state: OperationState | undefined) {
  return (
    state?.message?.includes('blocked by sync window') &&
    !state.syncResult?.resources?.length
  );
}

/** Whether the current operation, from any initiator, deploys the step's version. */
export function isSyncingPromoted(
  application: Application,
  context: SyncContext,
): Promise<boolean> {
  return isSyncing(application, promotedTest(application, context));
}

/** Whether the current operation deploys the version that a rollback replaces. */
export async function isSyncingReplaced(
  application: Application,
  context: SyncContext,
): Promise<boolean> {
  const replaced = (await context.replacedRevisions?.()) ?? [];
  if (replaced.length === 0) {
    return false;
  }
  const config = { ...context.config, revision: undefined, sources: undefined };
  // The step changes the sources only after the operation has ended. Until then, a
  // sync of the Application's current sources is a sync of the replaced version.
  const hasReplaced: VersionTest =
    context.config.sources && replaced.some(({ repository }) => !repository)
      ? async sync =>
          isDeepStrictEqual(sourcesOf(sync), sourcesOf(application.spec))
      : promotedTest(application, { ...context, config, left: replaced });
  // The rollback's commit has the replaced commit in its history, so exclude a
  // sync of the rollback itself.
  return (
    (await isSyncing(application, hasReplaced)) &&
    !(await promotedTest(application, context)(currentSync(application)))
  );
}

async function isSyncing(
  application: Application,
  hasVersion: VersionTest,
): Promise<boolean> {
  const request = application.operation?.sync;
  if (!request || request.dryRun || request.resources?.length) {
    return false;
  }
  const sync = currentSync(application);
  const last = application.status?.history?.at(-1);
  // Once the version is synced, the sync of a later commit is another change.
  return (
    (await hasVersion(sync)) &&
    (!last ||
      isDeepStrictEqual(revisionsOf(last), revisionsOf(sync)) ||
      !(await hasVersion(last)))
  );
}

/** A request can omit its revisions, which Argo CD then resolves. */
function currentSync({ operation, status }: Application): Sync {
  const state = status?.operationState;
  return (isRunning(state) && state?.syncResult) || operation?.sync || {};
}

function promotedTest(
  application: Application,
  context: SyncContext,
): VersionTest {
  const { revision, sources: updates } = context.config;
  // `revision: false` turns off a check, but the pushed commit is still the version.
  const config = { ...context.config, revision: revision || undefined };
  const expectations = expectationsOf(application, { ...context, config });
  const { drySHA = '', hydratedSHA } =
    application.status?.sourceHydrator?.lastSuccessfulOperation ?? {};
  return async sync =>
    (expectations.length > 0 || updates !== undefined) &&
    hasUpdates(sourcesOf(sync), updates ?? []) &&
    !(await findMissing(
      expectations,
      revisionsOf(sync).map(item => (item === hydratedSHA ? drySHA : item)),
      context.commitsIn,
    ));
}
