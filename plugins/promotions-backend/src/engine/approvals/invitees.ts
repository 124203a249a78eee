import { ConfiguredRules } from '../administration/rules';
import { Environments } from '../../outbound/environments/Environments';

/**
 * Returns the users and groups to invite to an approval without `from` if the
 * owners of the component are known to lack the permission to promote. That is
 * the case in an environment that the recommended policy reserves.
 */
export function listSubstituteApprovers(
  { reservedEnvironments = [], contacts }: ConfiguredRules,
  environments: Environments,
  environmentName: string | undefined,
): string[] {
  const environment = environments.find(environmentName);
  return environment &&
    reservedEnvironments.some(name => environments.find(name) === environment)
    ? [...environment.owners, ...(contacts?.promote ?? [])]
    : [];
}
