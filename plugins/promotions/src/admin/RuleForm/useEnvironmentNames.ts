import { useApi } from '@backstage/core-plugin-api';
import {
  environmentManagePermission,
  FleetChoices,
} from '@promotions/backstage-plugin-promotions-common';
import { useIsAllowed } from '../../data/useIsAllowed';
import { promotionsApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';

/**
 * Returns the environments that a rule can select, the likeliest first. A
 * policy also gets those that have no stage yet, if the user may read them.
 */
export function useEnvironmentNames(
  kind: 'freeze' | 'policy',
  choices: FleetChoices | undefined,
): string[] | undefined {
  const api = useApi(promotionsApiRef);
  const isAllowed = useIsAllowed();
  const allowed = isAllowed(environmentManagePermission);
  const declared = usePolling({
    key: '',
    enabled: kind === 'policy' && allowed,
    load: async () => (await api.listEnvironments()).items,
  });
  const used = choices?.environments.filter(
    ({ name }) => !choices.stagesWithoutEnvironment?.includes(name),
  );
  const upstreamFirst = declared.loading ? undefined : (declared.data ?? used);
  return upstreamFirst && [...upstreamFirst].reverse().map(({ name }) => name);
}
