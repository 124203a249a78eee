import {
  StepContext,
  StepResult,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { ClusterError, Clusters } from '../cluster';
import {
  assertConsent,
  controllerText,
  notFound,
  ObjectPlace,
} from '../watch/objects';
import {
  Application,
  APPLICATIONS,
  hasFailed,
  Initiated,
  isRunning,
  revisionsOf,
} from './application';

type Context = StepContext<ObjectPlace & { prune?: boolean }>;
type Result = StepResult<{ revisions: string[] }>;

const ASK_AGAIN_MS = 2_000;
const TRIES = 5;

/**
 * Has the Application synced once, however often and wherever this is run.
 *
 * @param specOf - what is to change; it is written together with the request
 */
export function sync(
  clusters: Clusters,
  context: Context,
  specOf?: (application: Application) => Application['spec'],
): Promise<Result> {
  const { config } = context;
  return withApplication(clusters, context, async (application, patch) => {
    if (!application || application.metadata.deletionTimestamp) {
      throw new TerminalError(notFound('Application', config).message);
    }
    assertConsent('Application', application, context);
    const spec = specOf?.(application);
    const progress = progressOf(application, context);
    if (progress) {
      return progress;
    }
    const { automated, syncOptions, retry } =
      application.spec?.syncPolicy ?? {};
    await patch({
      spec,
      operation: {
        initiatedBy: { username: initiator(context) },
        // Without a revision, Argo CD looks up the newest one past its cache.
        sync: { prune: config.prune ?? automated?.prune, syncOptions },
        retry,
      },
      status: { operationState: null },
    });
    return running(`Waiting for Argo CD to sync ${config.name}.`);
  });
}

/** Ends the step's own sync: one that waits for a sync window would deploy much later. */
export function stopSync(clusters: Clusters, context: Context): Promise<void> {
  return withApplication(clusters, context, async (application, patch) => {
    if (isOwn(application?.operation, context)) {
      await patch(
        isRunning(application?.status?.operationState)
          ? { status: { operationState: { phase: 'Terminating' } } }
          : { operation: null },
      );
    }
  });
}

/** Undefined where the sync is to be requested now. */
function progressOf(
  { operation, status = {} }: Application,
  context: Context,
): Result | undefined {
  const { name } = context.config;
  const state = status.operationState;
  const own = isOwn(state?.operation, context) ? state : undefined;
  const message = controllerText(own?.message);
  // Another sync may have followed before this step looked again.
  const done =
    own?.phase === 'Succeeded'
      ? { ...own.syncResult }
      : status.history?.find(entry => isOwn(entry, context));
  if (done) {
    const revisions = revisionsOf(done);
    return {
      status: 'Succeeded',
      message: `Synced ${name} to ${revisions.join(' and ')}.`,
      output: { revisions },
    };
  }
  if (hasFailed(own)) {
    return {
      status: 'Failed',
      terminal: true,
      message: `The sync of ${name} failed: ${message}`,
    };
  }
  if (isOwn(operation, context)) {
    return running(`Waiting for Argo CD to sync ${name}. ${message}`.trim());
  }
  return (
    operation && running(`Waiting for another operation on ${name} to end.`)
  );
}

/** What `use` patches is refused, and decided anew, if the Application has changed since. */
async function withApplication<T>(
  clusters: Clusters,
  context: Context,
  use: (
    application: Application | undefined,
    patch: (change: object) => Promise<unknown>,
  ) => Promise<T>,
): Promise<T> {
  const { name } = context.config;
  const cluster = await clusters.reach(context, context.config);
  for (let tries = 1; ; tries++) {
    const application = await cluster.get<Application>(APPLICATIONS, name);
    const metadata = { resourceVersion: application?.metadata.resourceVersion };
    try {
      return await use(application, change =>
        cluster.patch(APPLICATIONS, name, { ...change, metadata }),
      );
    } catch (error) {
      if (
        !(error instanceof ClusterError && error.status === 409) ||
        tries === TRIES
      ) {
        throw error;
      }
    }
  }
}

function initiator({ idempotencyKey }: Context): string {
  return `promotions/${idempotencyKey}`;
}

function isOwn(operation: Initiated | undefined, context: Context): boolean {
  return operation?.initiatedBy?.username === initiator(context);
}

function running(message: string): Result {
  return {
    status: 'Running',
    message,
    output: { revisions: [] },
    retryAfterMs: ASK_AGAIN_MS,
  };
}
