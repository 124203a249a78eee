import { commitOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { isOutage } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  describeMissing,
  findMissing,
  IF_VERSION_CHANGED,
} from '../gitops/promoted';
import {
  Application,
  automationOf,
  revisionsOf,
  sourcesOf,
} from './application';
import { SyncContext } from './context';
import { expectationsOf } from './promoted';
import { hasUpdates } from './update';

/** A reason not to sync an Application now. */
export interface SyncBlocker {
  /**
   * `refresh`: the comparison may be outdated, so a few more may help. `retry`:
   * an outage prevented it, so it is repeated until the step times out.
   */
  action: 'wait' | 'refresh' | 'retry' | 'fail';
  message: string;
  waitingFor?: 'person';
}

/** The step's settings, or those of the Application's enabled automation. */
export function pruningOf(application: Application, { config }: SyncContext) {
  const policy = automationOf(application);
  return {
    prune: config.prune ?? policy?.prune ?? false,
    allowEmpty: config.allowEmpty ?? policy?.allowEmpty ?? false,
  };
}

/** Whether the step must inspect a fresh comparison before it syncs. */
export function needsInspection(
  application: Application,
  context: SyncContext,
): boolean {
  return (
    pruningOf(application, context).prune ||
    application.spec?.sourceHydrator !== undefined ||
    expectationsOf(application, context).length > 0
  );
}

export function emptyMessage(revisions: string[]): string {
  return `${revisions.join(
    ' and ',
  )} has no resources, so a sync will wipe out all resources. Fix the source, and promote again.`;
}

/** Checks the revisions that Argo CD compared last. */
export async function inspect(
  application: Application,
  context: SyncContext,
): Promise<SyncBlocker | undefined> {
  const { spec, status = {} } = application;
  const { sync, conditions, resources = [] } = status;
  const compared = revisionsOf(sync);
  const hydration = await inspectHydration(application, context);
  if (hydration) {
    return hydration;
  }
  if (sync?.status !== 'Synced' && sync?.status !== 'OutOfSync') {
    const error = conditions?.find(
      ({ type }) => type.endsWith('Error') && type !== 'SyncError',
    );
    return refresh(error?.message ?? 'Argo CD cannot compare it.');
  }
  if (!hasUpdates(sourcesOf(sync.comparedTo), context.config.sources ?? [])) {
    return refresh('Argo CD compared different sources than this step set.');
  }
  const revisions = spec?.sourceHydrator
    ? [status.sourceHydrator?.lastSuccessfulOperation?.drySHA ?? '']
    : compared;
  const missing = await findMissing(
    expectationsOf(application, context),
    revisions,
    context.commitsIn,
  );
  if (missing) {
    return refresh(
      `its source ${describeMissing(
        revisions.join(' and '),
        missing,
      )} ${IF_VERSION_CHANGED} Otherwise, set its targetRevision to the branch that the promotion pushes to.`,
    );
  }
  // Unlike in Argo CD's own check, hooks do not count as remaining resources.
  const managed = resources.filter(({ hook }) => !hook);
  const isEmpty = managed.length > 0 && managed.every(r => r.requiresPruning);
  return isEmpty && !pruningOf(application, context).allowEmpty
    ? { action: 'fail', message: emptyMessage(compared) }
    : undefined;
}

/** Checks the synced revisions, because the branch may have moved after its inspection. */
export async function describeWrongHead(
  application: Application,
  context: SyncContext,
  synced: string[],
): Promise<string | undefined> {
  const { metadata, spec, status } = application;
  const { drySHA = '', hydratedSHA } =
    status?.sourceHydrator?.lastSuccessfulOperation ?? {};
  // Argo CD names the dry commit only of its last hydration.
  if (spec?.sourceHydrator && synced[0] !== hydratedSHA) {
    return undefined;
  }
  const revisions = spec?.sourceHydrator ? [drySHA] : synced;
  const missing = await findMissing(
    expectationsOf(application, context),
    revisions,
    context.commitsIn,
  );
  return (
    missing &&
    `${metadata.name} was synced, but its source ${describeMissing(
      revisions.join(' and '),
      missing,
    )} ${IF_VERSION_CHANGED}`
  );
}

async function inspectHydration(
  { spec, status = {} }: Application,
  context: SyncContext,
): Promise<SyncBlocker | undefined> {
  if (!spec?.sourceHydrator) {
    return undefined;
  }
  const { drySource, hydrateTo } = spec.sourceHydrator;
  const { currentOperation, lastSuccessfulOperation } =
    status.sourceHydrator ?? {};
  if (currentOperation?.phase === 'Hydrating') {
    return { action: 'wait', message: 'It is being hydrated.' };
  }
  if (currentOperation?.phase !== 'Hydrated') {
    return refresh(currentOperation?.message ?? 'it has not been hydrated.');
  }
  const { hydratedSHA } = lastSuccessfulOperation ?? {};
  const [commit = ''] = revisionsOf(status.sync);
  if (!hydratedSHA || hydratedSHA === commit) {
    return undefined;
  }
  if (!hydrateTo) {
    return refresh(`its branch is not at the hydrated commit ${hydratedSHA}.`);
  }
  const isMerged =
    context.config.revision === false ||
    (commitOf(commit) &&
      (
        await context.commitsIn?.({
          repository: drySource.repoURL,
          commit,
          among: [hydratedSHA],
        })
      )?.length);
  return isMerged
    ? undefined
    : {
        action: 'wait',
        message: `The hydrated commit ${hydratedSHA} is not merged yet.`,
        waitingFor: 'person',
      };
}

function refresh(message: string): SyncBlocker {
  return { action: isOutage(message) ? 'retry' : 'refresh', message };
}
