import { inheritedEnvironment } from '@promotions/backstage-plugin-promotions-node/internal';
import { join } from 'node:path';

/**
 * Only what is needed to locate programs. They make no connections, so they
 * need no proxy or TLS settings.
 */
const INHERITED = ['PATH', 'SystemRoot'];

/**
 * Builds the environment of a Helm or Kustomize process. Ignores system and user
 * configuration: plugins, repositories, registries and clusters, including the
 * one that the backend runs in.
 *
 * @param home - a private temporary directory
 */
export function isolatedEnvironment(home: string): Record<string, string> {
  return {
    LC_ALL: 'C',
    HOME: home,
    USERPROFILE: home,
    TMPDIR: home,
    TEMP: home,
    TMP: home,
    HELM_CACHE_HOME: join(home, 'cache'),
    HELM_CONFIG_HOME: join(home, 'config'),
    HELM_DATA_HOME: join(home, 'data'),
    HELM_PLUGINS: join(home, 'plugins'),
    HELM_NO_PLUGINS: '1',
    KUBECONFIG: join(home, 'kubeconfig'),
    ...inheritedEnvironment(INHERITED),
  };
}
