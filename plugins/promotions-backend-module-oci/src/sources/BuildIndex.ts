import { LeftOut } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Address,
  listTags,
  Session,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { hash } from 'node:crypto';
import { Build, Builds } from '../registry/Builds';
import { Selection } from './config';

/**
 * Looks up builds by tag, in a registry or in the index of a chart repository.
 */
export interface BuildIndex {
  tags(): Promise<string[]>;
  /** Undefined if the tag is missing or blocked. */
  digest(tag: string): Promise<string | undefined>;
  /**
   * @param previous - returned without a download if the tag still points at it
   */
  build(tag: string, previous?: Build): Promise<Build | undefined>;
}

export interface TaggedBuild extends Build {
  tag: string;
}

/** The state stored between polls. */
export interface Progress {
  /** The last build that became freight. */
  newest?: TaggedBuild;
  /** Short hashes of the tags that were read. */
  seen?: string;
  /** Tags that may qualify later and are read again, in order of discovery. */
  unfinished?: string[];
  /** The newest builds so far, while some tags are still unread. */
  waiting?: TaggedBuild[];
  /** Tags that were read and do not qualify, oldest first. Selecting by time sets `kind`. */
  skipped?: Array<LeftOut & { kind?: 'unusable' | 'undated' | 'earlier' }>;
  /**
   * Message about a tag that was skipped because its build time is missing or
   * not later than the newest. Repeated until a poll finds a newer build.
   */
  undated?: string;
}

/** The input of a selection strategy. */
export interface SelectionInput extends Progress {
  /** Tags that now point at a build that the subscription has not returned. */
  moved: string[];
  /** The number of builds to return if there is no previous one. */
  firstLimit: number;
}

/** The result of a selection strategy. */
export interface Selected extends Omit<Progress, 'newest'> {
  /** Oldest first. */
  builds: TaggedBuild[];
  /** New builds that are lower than the previous newest, lowest first. */
  lower?: TaggedBuild[];
  message?: string;
  /** More builds were found than the limit allows. */
  isCut?: boolean;
}

export const shortHash = (tag: string) =>
  hash('sha256', tag, 'base64').slice(0, 8);

/** Parses {@link Progress.seen}. */
export const seenHashes = (seen = '') => new Set(seen.match(/.{8}/g));

export function registryIndex(session: Session, { api }: Address): BuildIndex {
  const builds = new Builds(session, api);
  // An index lasts for one poll, which then sees one digest per tag.
  const digests = new Map<string, string | undefined>();
  async function digestOf(tag: string) {
    if (!digests.has(tag)) {
      digests.set(tag, await builds.digestOf(tag));
    }
    return digests.get(tag);
  }
  return {
    tags: () => listTags(session, api),
    digest: digestOf,
    async build(tag, known) {
      const digest = await digestOf(tag);
      if (!digest) {
        return undefined;
      }
      return digest === known?.digest ? known : builds.read(digest);
    },
  };
}

/**
 * Explains why a tag's build does not qualify, as the rest of a sentence about
 * the tag. Returns undefined if it does.
 */
export function skipReasonOf(
  build: Build | undefined,
  { kind, platforms }: Selection,
): string | undefined {
  if (!build) {
    return 'is missing from the registry, incomplete, or blocked by a policy.';
  }
  if (build.kind !== kind) {
    return `is not a supported ${kind}.`;
  }
  const missing = platforms.filter(
    required =>
      !build.platforms.some(has => `${has}/`.startsWith(`${required}/`)),
  );
  return missing.length > 0
    ? `has no image for ${missing.join(', ')}.`
    : undefined;
}
