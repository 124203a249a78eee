import { hash } from 'node:crypto';
import { ConfiguredRules } from '../../engine/administration/rules';
import { currentBuild } from '../../lib/build';
import { Core } from './core';

/** Identifies the inputs of a pass that only a restart can change. */
export function digestRules({ config, registry, services }: Core): string {
  const rules: Record<
    Exclude<keyof ConfiguredRules, 'replacesStored' | 'upSince'>,
    unknown
  > = {
    policies: config.policies,
    freezes: config.freezes,
    environments: config.environments,
    misspelledKeys: config.misspelledKeys,
    misplacedPolicies: config.misplacedPolicies,
    reservedEnvironments: config.reservedEnvironments,
    overrides: config.overrides,
    releases: config.releases,
    contacts: config.contacts,
    pausedSince: config.pausedSince,
    // Their other fields contain credentials.
    grants: config.grants.map(it => [
      it.name,
      it.environments,
      it.repositories.map(({ url, paths }) => [url, paths]),
    ]),
    chat: config.chat.map(it => [it.name, it.environments]),
  };
  const selectors = services.config
    .getOptionalConfigArray('promotions.grants')
    ?.map(grant => grant.getOptional('entities'));
  const modules = [
    ...registry.steps.keys(),
    ...registry.conditionSources.keys(),
  ];
  return hash(
    'sha256',
    JSON.stringify([currentBuild(), rules, selectors, modules.sort()]),
  );
}
