import { useReducer, useState } from 'react';
import { useApiHolder } from '@backstage/core-plugin-api';
import {
  defaultEntityPresentation,
  entityPresentationApiRef,
} from '@backstage/plugin-catalog-react';

const CONTEXT = { defaultKind: 'user' };

/**
 * Returns a function that gives the catalog's display name of a user, for
 * texts that cannot contain an `Actor`. It gives the user name until then.
 */
export function useDisplayName(): (entityRef: string) => string {
  const api = useApiHolder().get(entityPresentationApiRef);
  const [names] = useState(() => new Map<string, string>());
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  return ref => {
    if (!names.has(ref)) {
      const presentation = api?.forEntity(ref, CONTEXT);
      const first =
        presentation?.snapshot ?? defaultEntityPresentation(ref, CONTEXT);
      names.set(ref, first.primaryTitle);
      presentation?.promise.then(({ primaryTitle }) => {
        if (primaryTitle !== first.primaryTitle) {
          names.set(ref, primaryTitle);
          rerender();
        }
      });
    }
    return names.get(ref)!;
  };
}
