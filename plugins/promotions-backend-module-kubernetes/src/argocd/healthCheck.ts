import { controllerCheckType } from '@promotions/backstage-plugin-promotions-common/internal';
import { HealthCheck } from '@promotions/backstage-plugin-promotions-node';
import { blockingCheck } from '../gitops/healthCheck';
import { Application } from './application';
import { SyncContext } from './context';
import { expectationsOf } from './promoted';
import { SourceUpdate } from './update';
import { formatRevision, listFields } from './updatedFields';

/**
 * Builds the checks that block verification until the synced revisions are healthy. If the
 * step has a selector, they use it too, so that they cover the Applications that match later.
 */
export function buildHealthChecks(
  synced: Array<{ application: Application; revisions: string[] }>,
  context: SyncContext,
): HealthCheck[] {
  const { cluster, namespace, selector, sources } = context.config;
  const matches = synced.map(({ application, revisions }) => ({
    name: application.metadata.name,
    revisions: expectationsOf(application, context)
      .flatMap(it => it.sources)
      .flatMap(({ index }) => revisions[index] ?? []),
  }));
  const isUpdateOnly = sources && matches.some(it => !it.revisions.length);
  const promoted = {
    revisions: matches[0].revisions,
    sources: storableUpdates(context),
    ...(isUpdateOnly && { reportAs: updateRevision(context) }),
  };
  const named = synced.map(({ application }, n) => {
    const config = { cluster, namespace, name: application.metadata.name };
    return blockingCheck('argocd', application, context, {
      ...config,
      promoted: {
        ...promoted,
        revisions: matches[n].revisions,
        ...(selector && { isMember: true }),
      },
    });
  });
  if (!selector) {
    return named;
  }
  const isSplit = !context.target && context.stage.targets.length > 1;
  const targets = isSplit
    ? [...new Set(named.flatMap(it => it.target ?? []))]
    : [];
  const following = [...targets, isSplit ? undefined : named[0].target].map(
    target => ({
      ...named[0],
      type: controllerCheckType('argocd', {
        cluster,
        namespace,
        kind: [selector, target].join(),
        name: 'selector',
      }),
      with: {
        cluster,
        namespace,
        selector,
        promoted: { ...promoted, matches, targets },
      },
      target,
    }),
  );
  // Keep a non-blocking check for each Application, because requirements can name its condition.
  return [...following, ...named.map(it => ({ ...it, blocking: false }))];
}

/** Identifies the step's update as a revision. */
export function updateRevision(context: SyncContext): string {
  return formatRevision(listFields(storableUpdates(context)));
}

/** Health checks are stored, so they omit changes that contain a secret. */
function storableUpdates(context: SyncContext): SourceUpdate[] {
  const isPublic = (value: string) => context.withoutSecrets(value) === value;
  return (context.config.sources ?? []).flatMap(update => {
    const { parameters: all = {}, ...others } = update;
    const parameters = Object.fromEntries(
      Object.entries(all).filter(([, value]) => isPublic(value)),
    );
    if (Object.keys(parameters).length > 0) {
      return [{ ...others, parameters }];
    }
    return (others.targetRevision ?? others.images) ? [others] : [];
  });
}
