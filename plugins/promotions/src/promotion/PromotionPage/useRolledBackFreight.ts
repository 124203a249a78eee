import { useEffect, useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  Freight,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { rolledBackBy } from '../../model/rollback';

export interface RolledBackFreight {
  id: string;
  /** Undefined while loading or if loading fails. */
  freight?: Freight;
}

/**
 * Returns the freight that a promotion rolls back. Freight that never became
 * current is not part of the promotion's details, and is fetched.
 */
export function useRolledBackFreight(
  promotion: PromotionDetails,
): RolledBackFreight[] {
  const api = useApi(promotionsApiRef);
  const { pipelineId, replaces } = promotion;
  const [fetched, setFetched] = useState<Freight[]>([]);
  const ids = promotion.returnedFrom ?? rolledBackBy(promotion);
  const all = ids.map(id => ({
    id,
    freight: [...replaces, ...fetched].find(known => known.id === id),
  }));
  const missing = all.find(({ freight }) => !freight)?.id;
  useEffect(() => {
    if (missing) {
      api.getFreight(pipelineId, missing).then(
        found => setFetched(known => [...known, found]),
        // The page falls back to the ID.
        () => undefined,
      );
    }
  }, [api, pipelineId, missing]);
  return all;
}
