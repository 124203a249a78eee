import { didYouMean } from '@promotions/backstage-plugin-promotions-common/internal';
import { Environments } from './Environments';

/** Returns a message for each name that refers to no environment. */
export function describeUnknownEnvironments(
  known: Environments,
  names: readonly string[],
): string[] {
  const declared = known.all.map(({ name }) => name);
  // Declaring the mistyped name would satisfy the check, and protect nothing.
  const advice =
    declared.length > 0
      ? ` Use one of: ${declared.map(name => `\`${name}\``).join(', ')}.`
      : ' Declare it in `promotions.environments`, with the files that it `owns`.';
  return names
    .filter(name => !known.find(name))
    .map(
      name =>
        `Unknown environment \`${name}\`.${didYouMean(name, declared) || advice}`,
    );
}
