import { HealthCheck } from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';
import { Application } from './application';
import { SyncContext } from './context';
import { expectationsOf } from './promoted';
import { SourceUpdate } from './update';

const MAX_TYPE_NAME_LENGTH = 48;
const MAX_REVISION_LENGTH = 200;

/** The check that holds verification back until the synced revisions are healthy. */
export function healthCheckOf(
  application: Application,
  synced: string[],
  context: SyncContext,
): HealthCheck {
  const { cluster, namespace } = context.config;
  const { name, annotations } = application.metadata;
  const revisions = expectationsOf(application, context).flatMap(
    ({ sources }) => sources.flatMap(({ index }) => synced[index] ?? []),
  );
  const sources = storableUpdates(context);
  const { targets } = context.stage;
  const target =
    context.target ??
    targets.find(one => one.name === annotations?.['promotions.target']);
  // Applications in different clusters often have the same name.
  const suffix = digest([cluster, namespace, name].join('/')).slice(0, 6);
  return {
    type: `ArgoCD.${name.slice(0, MAX_TYPE_NAME_LENGTH)}.${suffix}`,
    uses: 'argocd',
    with: {
      cluster,
      namespace,
      name,
      promoted: {
        revisions,
        sources,
        ...(revisions.length === 0 &&
          context.config.sources && { reportAs: updateRevision(context) }),
      },
    },
    target: target?.name,
    blocking: true,
  };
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

function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
