import { digest } from '../gitops/healthCheck';
import { Source } from './application';
import { imageName, indexOf, SourceUpdate } from './update';

const MAX_REVISION_LENGTH = 200;

/** A `targetRevision`, image or Helm parameter that `argocd-update` sets. */
export interface UpdatedField {
  parameter?: string;
  value: string;
  /** The value in the given sources, if they have the field. */
  actual?: string;
}

export function listFields(
  updates: SourceUpdate[],
  sources: Source[] = [],
): UpdatedField[] {
  return updates.flatMap(update => {
    const { targetRevision, images = [], parameters = {} } = update;
    const source: Partial<Source> = sources[indexOf(sources, update)] ?? {};
    return [
      ...(targetRevision
        ? [{ value: targetRevision, actual: source.targetRevision }]
        : []),
      ...images.map(value => ({
        value,
        actual: source.kustomize?.images?.findLast(
          it => imageName(it) === imageName(value),
        ),
      })),
      ...Object.entries(parameters).map(([parameter, value]) => ({
        parameter,
        value,
        actual: source.helm?.parameters?.findLast(it => it.name === parameter)
          ?.value,
      })),
    ];
  });
}

/**
 * Identifies fields as a revision, such as `1.4.2` or `image.tag=1.4.2`.
 * Argo CD's own revision does not change with an image or a parameter.
 */
export function formatRevision(fields: UpdatedField[]): string {
  const revision = fields
    .map(({ parameter, value }) =>
      parameter ? `${parameter}=${value}` : value,
    )
    .join(', ')
    .replace(/\s+/g, ' ');
  return revision && revision.length <= MAX_REVISION_LENGTH
    ? revision
    : `update-${digest(revision).slice(0, 12)}`;
}

/**
 * Identifies the version that has replaced the promoted one. Ignores parameters
 * that did not name the version, because their new values may be secret.
 */
export function findOtherVersion(
  fields: UpdatedField[],
  versionNames: string[],
) {
  const isReplaced = ({ parameter, value, actual }: UpdatedField) =>
    actual !== value &&
    (!parameter || versionNames.some(name => value.includes(name)));
  const synced = fields.map(it =>
    isReplaced(it) ? { ...it, value: it.actual || '(unset)' } : it,
  );
  const first = synced.find(it => !fields.includes(it));
  return first && { revision: formatRevision(synced), version: first.value };
}
