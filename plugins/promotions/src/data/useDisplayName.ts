import { useEffect, useState } from 'react';
import { useApiHolder } from '@backstage/core-plugin-api';
import {
  defaultEntityPresentation,
  entityPresentationApiRef,
} from '@backstage/plugin-catalog-react';
import { parseActor } from '../model/actors';

const CONTEXT = { defaultKind: 'user' };

/**
 * Returns a function, to call while rendering, that gives the catalog's display
 * name of an actor. It gives the user name until that has loaded.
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
      return (
        names[actor] ?? defaultEntityPresentation(actor, CONTEXT).primaryTitle
      );
    }
    const { snapshot, promise } = api.forEntity(actor, CONTEXT);
    loading.push(async () => {
      const { primaryTitle } = await promise;
      if (primaryTitle !== snapshot.primaryTitle) {
        setNames(all => ({ ...all, [actor]: primaryTitle }));
      }
    });
    return snapshot.primaryTitle;
  };
}
