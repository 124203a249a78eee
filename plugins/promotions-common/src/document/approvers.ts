import { normalizeRef } from '../lib/normalizeRef';
import { didYouMean, formatValue } from '../lib/suggest';

/** The approver keyword that refers to the entity's owner. */
const OWNER = 'owner';

/**
 * Matches `kind:namespace/name` loosely, since catalogs define their own name
 * rules.
 */
const REF = /^(?:([^\s:/]+):)?(?:([^\s:/]+)\/)?([^\s:/]+)$/;
const MAX_LENGTH = 200;

/**
 * Normalizes an approver to the full, lowercase entity reference of a user or
 * group. `owner` is returned unchanged.
 *
 * @throws Error with a user-facing message if the reference is invalid
 */
export function normalizeApprover(text: string): string {
  if (text === OWNER) {
    return OWNER;
  }
  const [matched, kind, namespace = 'default', name] =
    (text.length <= MAX_LENGTH && REF.exec(text)) || [];
  if (matched === undefined) {
    throw new Error(
      `${formatValue(
        text,
      )} is not a user or group reference. Use a reference such as \`group:default/release\`, or \`owner\` for the entity's owner.`,
    );
  }
  const full = normalizeRef(`${namespace}/${name}`);
  if (kind === undefined) {
    throw new Error(
      `${formatValue(text)} must specify whether it is a user or a group.${
        didYouMean(text, [OWNER]) ||
        ` Use ${formatValue(`group:${full}`)} or ${formatValue(
          `user:${full}`,
        )}.`
      }`,
    );
  }
  if (!['user', 'group'].includes(normalizeRef(kind))) {
    throw new Error(
      `${formatValue(
        text,
      )} is not a user or group. Use a reference such as \`group:default/release\`, or \`owner\` for the entity's owner.`,
    );
  }
  return `${normalizeRef(kind)}:${full}`;
}
