import { HealthCheck } from '@promotions/backstage-plugin-promotions-node';
import { blockingCheck, digest } from '../gitops/healthCheck';
import { Application } from './application';
import { SyncContext } from './context';
import { expectationsOf } from './promoted';
import { SourceUpdate } from './update';

const MAX_REVISION_LENGTH = 200;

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

/**
 * Identifies an update as a revision, such as `1.4.2` or `image.tag=1.4.2`.
 * Argo CD's own revision does not change with an image or a parameter.
 */
export function updateRevision(context: SyncContext): string {
  const revision = storableUpdates(context)
    .flatMap(({ targetRevision = [], images = [], parameters = {} }) =>
      [
        targetRevision,
        images,
        Object.entries(parameters).map(entry => entry.join('=')),
      ].flat(),
    )
    .join(', ')
    .replace(/\s+/g, ' ');
  return revision && revision.length <= MAX_REVISION_LENGTH
    ? revision
    : `update-${digest(revision).slice(0, 12)}`;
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
