import { isInVersionRange, readVersion } from '..';
import { ArtifactOrder } from '../../model';
import { compareText } from '../../lib/time/instant';
import { LeftOut } from './exclusions';
import { extractPart } from './extractPart';

/** The limit of `order.value` in an artifact. */
const MAX_PART_LENGTH = 256;

/** Selects and orders the tags of a git or image repository. */
export interface TagRule {
  regex?: string;
  extract?: string;
  /** How the extracted parts compare. */
  select: 'semver' | 'numeric' | 'lexical';
  /** Only with `semver`. */
  constraint?: string;
}

export interface RankedTag {
  tag: string;
  /** Ordering data to store on the artifact. Absent if the tag itself is the version. */
  order?: ArtifactOrder;
  /** Greater for a higher tag. */
  key: string;
}

/**
 * Returns the tags that satisfy the rule, lowest first, and why the others do
 * not.
 */
export function rankTags(
  tags: readonly string[],
  rule: TagRule,
): { ranked: RankedTag[]; leftOut: LeftOut[] } {
  const ranked: RankedTag[] = [];
  const leftOut: LeftOut[] = [];
  for (const tag of tags) {
    const result = rank(tag, rule);
    if (typeof result === 'string') {
      leftOut.push({ name: tag, reason: result });
    } else {
      ranked.push(result);
    }
  }
  ranked.sort((a, b) => compareText(a.key, b.key) || compareText(a.tag, b.tag));
  return { ranked, leftOut };
}

/** Returns the reason if the tag is left out. */
function rank(
  tag: string,
  { regex, extract, select, constraint = '*' }: TagRule,
): RankedTag | string {
  const part = regex === undefined ? tag : extractPart(tag, regex, extract);
  if (part === undefined) {
    return `The whole tag must match \`${regex}\`.`;
  }
  const subject = extract === undefined ? 'The tag' : 'The extracted part';
  if (part === '' || part.length > MAX_PART_LENGTH) {
    return `${subject} must have 1 to ${MAX_PART_LENGTH} characters.`;
  }
  if (select === 'lexical') {
    return { tag, order: { by: 'text', value: part }, key: part };
  }
  if (select === 'numeric') {
    const digits = /^0*(\d{1,99})$/.exec(part)?.[1];
    return digits === undefined
      ? `${subject} is not a whole number.`
      : {
          tag,
          order: { by: 'number', value: digits },
          key: `${digits.length}`.padStart(2, '0') + digits,
        };
  }
  const version = readVersion(part);
  if (!version) {
    return `${subject} is not a version. To order other tags, set \`regex\`, \`extract\` and \`select\`.`;
  }
  if (isInVersionRange(version, constraint)) {
    const order = { by: 'version', value: part } as const;
    return { tag, key: version.key, ...(extract !== undefined && { order }) };
  }
  return version.isPrerelease
    ? `Outside the constraint \`${constraint}\`. Pre-releases are included only if it names one, as in \`>=1.0.0-0\`.`
    : `Outside the constraint \`${constraint}\`.`;
}
