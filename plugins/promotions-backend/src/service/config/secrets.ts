import { InputError } from '@backstage/errors';
import { z } from 'zod';

/** What an expression can name: `secrets.<name>`. */
const NAME = /^[A-Za-z][A-Za-z0-9_]*$/;
const SHORTEST = 8;

/** The name of a secret. */
export const secretName = z
  .string()
  .max(100)
  .regex(
    NAME,
    'must contain only letters, digits and `_`, and start with a letter',
  );

/** Messages name the key, and never hold the value. */
export const secrets = z
  .record(z.string(), z.string())
  .superRefine((values, context) => {
    for (const [name, value] of Object.entries(values)) {
      const message =
        secretName.safeParse(name).error?.issues[0].message ?? problemOf(value);
      if (message) {
        context.addIssue({ code: 'custom', path: [name], message });
      }
    }
  });

/** Values are found again wherever they turn up, so they must be unmistakable. */
function problemOf(value: string): string | undefined {
  if (value.length < SHORTEST) {
    return `must be at least ${SHORTEST} characters long`;
  }
  if (value.trim() !== value) {
    return 'must not begin or end with white space';
  }
  return Buffer.from(value, 'utf8').toString('utf8') === value
    ? undefined
    : 'must be valid Unicode text';
}

/** @throws InputError when a grant names a secret that there is not */
export function withKnownSecrets<T extends { secrets: string[] }>(
  grants: T[],
  configured: ReadonlyMap<string, string>,
): T[] {
  grants.forEach(({ secrets: names }, index) =>
    assertKnown(names, configured, `promotions.grants[${index}].secrets`),
  );
  return grants;
}

/** @throws InputError when an environment owns a secret that there is not */
export function withOwnedSecrets<T extends { owns: { secrets: string[] } }>(
  environments: T[],
  configured: ReadonlyMap<string, string>,
): T[] {
  environments.forEach(({ owns }, index) =>
    assertKnown(
      owns.secrets,
      configured,
      `promotions.environments[${index}].owns.secrets`,
    ),
  );
  return environments;
}

function assertKnown(
  names: string[],
  configured: ReadonlyMap<string, string>,
  place: string,
) {
  const position = names.findIndex(name => !configured.has(name));
  if (position >= 0) {
    throw new InputError(
      `The configuration is wrong: ${place}[${position}]: there is no secret called ${names[position]} in promotions.secrets`,
    );
  }
}
