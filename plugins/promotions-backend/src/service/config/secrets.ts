import { z } from 'zod';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';

/** Names must be usable in an expression as `secrets.<name>`. */
const NAME_PATTERN = /^[A-Za-z][A-Za-z0-9_]*$/;
const MIN_LENGTH = 8;

export const secretName = z
  .string()
  .max(100)
  .regex(
    NAME_PATTERN,
    'must contain only letters, digits and `_`, and start with a letter',
  );

/** Error messages name the key but never include the value. */
export const secrets = z
  .record(z.string(), z.string())
  .superRefine((values, context) => {
    for (const [name, value] of Object.entries(values)) {
      const message =
        secretName.safeParse(name).error?.issues[0].message ??
        validateValue(value);
      if (message) {
        context.addIssue({ code: 'custom', path: [name], message });
      }
    }
  });

/** Values are masked wherever they appear, so they must be unambiguous. */
function validateValue(value: string): string | undefined {
  if (value.length < MIN_LENGTH) {
    return `must be at least ${MIN_LENGTH} characters long`;
  }
  if (value.trim() !== value) {
    return 'must not start or end with whitespace';
  }
  return Buffer.from(value, 'utf8').toString('utf8') === value
    ? undefined
    : 'must be valid Unicode text';
}

/** @throws InputError if a grant references an unknown secret */
export function withKnownSecrets<T extends { secrets: string[] }>(
  grants: T[],
  configured: ReadonlyMap<string, string>,
): T[] {
  grants.forEach(({ secrets: names }, index) =>
    assertKnown(names, configured, `promotions.grants[${index}].secrets`),
  );
  return grants;
}

/** @throws InputError if an environment owns an unknown secret */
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
  path: string,
) {
  const position = names.findIndex(name => !configured.has(name));
  if (position >= 0) {
    throw ConfigError.at(
      `${path}[${position}]`,
      `secret ${names[position]} not found in promotions.secrets`,
    );
  }
}
