import { useEffect, useState } from 'react';
import { useApiHolder } from '@backstage/core-plugin-api';
import {
  defaultEntityPresentation,
  entityPresentationApiRef,
} from '@backstage/plugin-catalog-react';
import { parseActor } from '../model/actors';
import { shortRef } from '../model/fleetFilter';

/**
 * Returns a function, to call while rendering, that gives the catalog's display
 * name of a user, group or other entity. It gives the entity's name until that
 * has loaded.
 */
export function useDisplayName(): (actor: string) => string {
  const api = useApiHolder().get(entityPresentationApiRef);
  const [names, setNames] = useState<Record<string, string>>({});
  const loading: Array<() => void> = [];
  useEffect(() => loading.forEach(storeName => storeName()));
  return actor => {
    if (parseActor(actor).kind !== 'entity') {
      return actor;
    }
    if (!api || names[actor]) {
      return names[actor] ?? defaultEntityPresentation(actor).primaryTitle;
    }
    const { snapshot, promise } = api.forEntity(actor);
    loading.push(async () => {
      // The promise resolves to nothing if the catalog fails.
      const { primaryTitle } = (await promise) ?? snapshot;
      if (primaryTitle !== snapshot.primaryTitle) {
        setNames(all => ({ ...all, [actor]: primaryTitle }));
      }
    });
    return snapshot.primaryTitle;
  };
}

/** Like `useDisplayName`, but also accepts the incomplete refs that a URL or a rule may contain. */
export function useEntityName(): (entityRef: string) => string {
  const displayName = useDisplayName();
  return ref =>
    parseActor(ref).kind === 'entity' ? displayName(ref) : shortRef(ref);
}
