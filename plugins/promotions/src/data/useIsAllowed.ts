import { useApi } from '@backstage/core-plugin-api';
import { promotionsApiRef } from '../api';
import { usePolling } from './usePolling';

/**
 * Returns a check of the permissions that apply to no pipeline or stage, which
 * is false until they have loaded. Backstage's `usePermission` would allow them
 * all if permissions are off, although the backend then applies the roles.
 */
export function useIsAllowed(): (permission: { name: string }) => boolean {
  const api = useApi(promotionsApiRef);
  const { data } = usePolling({
    key: 'permissions',
    load: () => api.listPermissions(),
  });
  return ({ name }) => data?.permissions.includes(name) ?? false;
}
