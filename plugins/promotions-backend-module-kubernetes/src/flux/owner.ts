import { posix } from 'node:path';
import { Clusters } from '../cluster';
import { isReconciling } from './attempts';
import {
  BlockedLink,
  describeActivity,
  findDeploymentBlocker,
  findLag,
  findSourceBlocker,
  findSuspension,
} from './blockers';
import { ignoreTerminal, Link, readOwner, readSources } from './chain';
import { ChainContext, listVersionFields, ReconcileContext } from './context';
import { FluxObject, hasExternalValues, hasVariables } from './objects';
import { ReconcileProgress } from './progress';
import {
  PromotedCheck,
  repositoryCheckOf,
  sourceCheckOf,
  withOriginIn,
} from './promoted';
import { reconcileInOrder } from './requests';
import { currentReading } from './state';

/** Whether the version may reach a Kustomization through its `spec`, instead of its files. */
export function isSetByOwner(
  object: FluxObject,
  context: ChainContext,
): boolean {
  const fields = listVersionFields(context);
  // A variable in a ConfigMap never counts as one of its own files, even under its `path`. Flux
  // substitutes variables before it applies the ConfigMap, so the new value needs another run.
  const isOwn = ({ path, key = [] }: (typeof fields)[number]) =>
    !(hasExternalValues(object) && key[0] === 'data') &&
    !posix.relative(`/${object.spec?.path ?? ''}`, `/${path}`).startsWith('..');
  return hasVariables(object) && (fields.length === 0 || !fields.every(isOwn));
}

/**
 * Waits until the Kustomization that applies the edited object has applied the
 * promoted commit, and then sets `ownerCommit`.
 */
export async function awaitOwner(
  clusters: Clusters,
  context: ReconcileContext,
  edited: Link,
  progress: ReconcileProgress,
): Promise<BlockedLink | undefined> {
  if (context.config.revision !== undefined || !context.left?.length) {
    return undefined;
  }
  const link = await readOwner(clusters, context, edited.object).catch(
    ignoreTerminal,
  );
  const sources = link ? await readSources(clusters, context, link) : [];
  const findMissing = repositoryCheckOf(sources, context);
  if (!link || !findMissing) {
    return undefined;
  }
  const source = sources.at(-1);
  const lag = await findOwnerLag(link, source, findMissing);
  if (!lag) {
    // Called without revisions, the check reports the promoted commit as
    // missing, and so returns it.
    progress.ownerCommit = await findMissing();
    return undefined;
  }
  const blocker =
    findSuspension(link) ??
    (isReconciling(link.object)
      ? describeActivity(link)
      : await findDeploymentBlocker(
          'Kustomization',
          link,
          { findMissing, source },
          context,
        )) ??
    lag;
  if (!context.config.source || blocker.action === 'fail') {
    return { link, ...blocker };
  }
  progress.owner ??= { reconciled: [] };
  // The Kustomization reacts to a new artifact by itself. Without write access, so do its sources.
  const blocked = await reconcileInOrder(sources, context, progress.owner, it =>
    findSourceBlocker(
      it,
      context,
      it === source ? findMissing : sourceCheckOf(it, context),
    ),
  ).catch(ignoreTerminal);
  return blocked ?? { link, ...blocker, pollMs: undefined };
}

/**
 * Waits until the owner has applied the promoted commit, whether or not it is healthy.
 * Its health may depend on reconciliations that the step has yet to request.
 */
function findOwnerLag(
  { object }: Link,
  source: Link | undefined,
  findMissing: PromotedCheck,
) {
  const {
    meaning,
    reason,
    isChecking,
    applied = {},
  } = currentReading('Kustomization', object) ?? {};
  // A rollback gives the source the digest that was last applied, so an equal digest does not
  // prove that Flux has applied the rollback. Rely on it only if the last attempt was applied.
  return isChecking ||
    meaning === 'succeeded' ||
    meaning === 'unhealthy' ||
    reason === 'PruneFailed'
    ? findLag(
        { ...applied, revision: object.status?.lastAttemptedRevision },
        withOriginIn(source, findMissing),
      )
    : findLag(applied, findMissing);
}
