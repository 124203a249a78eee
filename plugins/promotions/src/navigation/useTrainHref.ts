import { useRouteRef } from '@backstage/frontend-plugin-api';
import { trainRouteRef } from '../routes';

/** Returns a function that builds the URL of a train's page, or undefined if the app disables the page. */
export function useTrainHref(): (trainId: string) => string | undefined {
  const route = useRouteRef(trainRouteRef);
  return id => route?.({ id });
}
