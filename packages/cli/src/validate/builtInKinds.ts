import { gitFactories } from '@promotions/backstage-plugin-promotions-backend-module-git/internal';
import { helmFactories } from '@promotions/backstage-plugin-promotions-backend-module-helm/internal';
import { kubernetesFactories } from '@promotions/backstage-plugin-promotions-backend-module-kubernetes/internal';
import { ociFactories } from '@promotions/backstage-plugin-promotions-backend-module-oci/internal';
import {
  builtInConditionSources,
  builtInSteps,
  commitStatusSource,
  engineSteps,
  serviceConditionSources,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { DocumentRegistry } from '@promotions/backstage-plugin-promotions-common';

/** Steps whose `problems` depend on the backend's forges or configuration. */
const CHECKED_BY_SERVER = new Set([
  'git-merge-pr',
  'git-open-pr',
  'git-wait-for-pr',
  'kubernetes-job',
]);

/**
 * Returns the steps and sources of the backend and of all its modules. They
 * can validate, but not run: the build removes their implementations.
 */
export function builtInKinds(): DocumentRegistry {
  const steps = [
    ...builtInSteps,
    ...withoutServices(engineSteps),
    ...[
      ...gitFactories.steps,
      ...helmFactories.steps,
      ...kubernetesFactories.steps,
      ...ociFactories.steps,
    ].map(withoutServices),
  ];
  return {
    steps: byName(
      steps.map(step =>
        CHECKED_BY_SERVER.has(step.uses)
          ? { ...step, problems: undefined }
          : step,
      ),
    ),
    conditionSources: byName([
      ...builtInConditionSources,
      ...withoutServices(serviceConditionSources),
      ...[
        commitStatusSource,
        ...gitFactories.conditionSources,
        ...kubernetesFactories.conditionSources,
        ...ociFactories.conditionSources,
      ].map(withoutServices),
    ]),
    freightSources: byName(
      [...gitFactories.freightSources, ...ociFactories.freightSources].map(
        withoutServices,
      ),
    ),
  };
}

/** Factories use their services only when a step runs. */
function withoutServices<T>(factory: (...services: never[]) => T): T {
  return factory(
    ...Array.from({ length: factory.length }, () => ({}) as never),
  );
}

function byName<T extends { uses: string }>(kinds: T[]): Map<string, T> {
  return new Map(kinds.map(kind => [kind.uses, kind]));
}
