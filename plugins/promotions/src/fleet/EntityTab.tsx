import { lazy, Suspense } from 'react';
import { Progress } from '@backstage/core-components';
import { useEntity } from '@backstage/plugin-catalog-react';
import { isPromotionsAvailable } from '../pipeline/HasPipelinePicker/hasPipeline';
import { PromotionsTab } from '../pipeline/PromotionsTab';

/** Loaded on demand, so that a component's tab does not wait for the matrix. */
const SystemTab = lazy(() =>
  import('./SystemTab').then(m => ({ default: m.SystemTab })),
);

/** The Promotions tab of an entity. A System has its trains, below any pipeline of its own. */
export function EntityTab() {
  const { entity } = useEntity();
  if (entity.kind !== 'System') {
    return <PromotionsTab />;
  }
  const hasOwnPipeline = isPromotionsAvailable(entity);
  return (
    <>
      {hasOwnPipeline && <PromotionsTab />}
      <Suspense fallback={<Progress />}>
        <SystemTab entity={entity} hasOwnPipeline={hasOwnPipeline} />
      </Suspense>
    </>
  );
}
