import {
  ANNOTATION_LOCATION,
  DEFAULT_NAMESPACE,
  Entity,
} from '@backstage/catalog-model';
import { stringify } from 'yaml';

/** Returns the entry of `promotions.grants`, as YAML, that lets an entity's pipeline write the files. */
export function formatGrant(
  { kind, metadata }: Entity,
  { name, url, paths }: { name: string; url: string; paths: string[] },
): string {
  const entities = {
    kind,
    'metadata.namespace': metadata.namespace ?? DEFAULT_NAMESPACE,
    'metadata.name': metadata.name,
    // Excludes an entity of the same name that is registered from elsewhere.
    [`metadata.annotations.${ANNOTATION_LOCATION}`]:
      metadata.annotations?.[ANNOTATION_LOCATION],
  };
  const repositories = [{ url, paths }];
  return stringify([{ name, entities, repositories }], { lineWidth: 0 });
}
