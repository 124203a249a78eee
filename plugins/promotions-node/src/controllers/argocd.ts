import { DeploymentEvent } from '@promotions/backstage-plugin-promotions-common';

/** What an Application says, whether it is sent, polled or watched. @public */
export interface ArgoCdFacts {
  /** Of the last operation. */
  phase?: string | null;
  sync?: string | null;
  health?: string | null;
  revision?: string | null;
  revisions?: string[] | null;
  images?: string[] | null;
}

/**
 * A sync that went through is a deployment once the application is healthy;
 * one without an operation is judged by its state alone.
 *
 * @public
 */
export function argoCdPhase({
  phase,
  sync,
  health,
}: ArgoCdFacts): DeploymentEvent['phase'] | undefined {
  if (phase === 'Failed' || phase === 'Error') {
    return 'Failed';
  }
  if (phase === 'Running' || phase === 'Terminating') {
    return 'Started';
  }
  if (phase !== 'Succeeded' && sync !== 'Synced') {
    return undefined;
  }
  switch (health) {
    case 'Healthy':
      return 'Succeeded';
    case 'Degraded':
    case 'Missing':
      return 'Failed';
    default:
      return 'Started';
  }
}

const OF_SOURCE = /^revisions\.(\d{1,2})$/;
const OF_IMAGE = /^image:(.+)$/;

/**
 * What `revisionFrom` selects. Argo CD lists the images of all pods, also of
 * those that are about to end, so that an image may have two for a while.
 *
 * @public
 */
export function argoCdRevisions(
  facts: ArgoCdFacts,
  from: string,
): { found: string[]; image?: string } {
  const [, image] = OF_IMAGE.exec(from) ?? [];
  if (image) {
    const found = (facts.images ?? [])
      .map(parseImage)
      .flatMap(({ repository, version }) =>
        repository === image && version ? [version] : [],
      );
    return { found, image };
  }
  const [, source] = OF_SOURCE.exec(from) ?? [];
  const revisions = facts.revisions ?? [];
  const revision = source
    ? revisions[Number(source)]
    : facts.revision || revisions[0];
  return { found: revision ? [revision] : [] };
}

/** `registry:5000/name:tag@digest`, where tag and digest may be missing. */
function parseImage(image: string): { repository: string; version?: string } {
  const [reference, digest] = image.split('@');
  const [, repository, tag] = /^(.*?)(?::([^:/]+))?$/.exec(reference) ?? [];
  return {
    repository: repository ?? reference,
    version: [tag, digest].filter(Boolean).join('@') || undefined,
  };
}
