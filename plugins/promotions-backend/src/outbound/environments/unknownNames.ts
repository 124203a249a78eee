import { didYouMean } from '@promotions/backstage-plugin-promotions-common/engine';
import { Environments } from './Environments';

/** Returns a message for each name that refers to no environment. */
export function describeUnknownEnvironments(
  known: Environments,
  names: readonly string[],
): string[] {
  const declared = known.all.map(({ name }) => name);
  return names
    .filter(name => !known.find(name))
    .map(
      name =>
        `Unknown environment \`${name}\`.${
          didYouMean(name, declared) ||
          ` Correct the name, or add \`- name: ${name}\` to \`promotions.environments\`.`
        }`,
    );
}
