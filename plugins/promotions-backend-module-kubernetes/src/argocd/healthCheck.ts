import { HealthCheck } from '@promotions/backstage-plugin-promotions-node';
import { blockingCheck } from '../gitops/healthCheck';
import { Application } from './application';
import { SyncContext } from './context';
import { expectationsOf } from './promoted';
import { SourceUpdate } from './update';
import { formatRevision, listFields } from './updatedFields';

/**
 * Builds the check that blocks verification until the synced revisions are
 * healthy.
 */
export function healthCheckOf(
  application: Application,
  synced: string[],
  context: SyncContext,
): HealthCheck {
  const { cluster, namespace } = context.config;
  const revisions = expectationsOf(application, context).flatMap(
    ({ sources }) => sources.flatMap(({ index }) => synced[index] ?? []),
  );
  return blockingCheck('argocd', application, context, {
    cluster,
    namespace,
    name: application.metadata.name,
    promoted: {
      revisions,
      sources: storableUpdates(context),
      ...(revisions.length === 0 &&
        context.config.sources && { reportAs: updateRevision(context) }),
    },
  });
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
    return others.targetRevision ?? others.images ? [others] : [];
  });
}
