import { Address } from '../registry/address';
import { Build, Builds } from '../registry/Builds';
import { Session } from '../registry/Session';
import { listTags } from '../registry/tags';
import { Selection } from './config';

/** Builds by tag, in a registry or in the index of a chart repository. */
export interface Shelf {
  tags(): Promise<string[]>;
  /** @param known - is not downloaded again if the tag still stands for it */
  build(tag: string, known?: Build): Promise<Build | undefined>;
}

export interface Tagged extends Build {
  tag: string;
}

/** What is stored between two looks. */
export interface Progress {
  /** The last that became freight. */
  newest?: Tagged;
  /** Short hashes of the tags that were read. */
  seen?: string;
  /** Tags that may count later, and are read again; in the order of finding. */
  unfinished?: string[];
  /** The newest so far, while tags are still unread. */
  waiting?: Tagged[];
}

/** What one way of selecting has found. */
export interface Selected extends Omit<Progress, 'newest'> {
  /** Oldest first. */
  builds: Tagged[];
  message?: string;
  /** There were more than the limit. */
  isCut?: boolean;
}

export function registryShelf(session: Session, { api }: Address): Shelf {
  const builds = new Builds(session, api);
  return {
    tags: () => listTags(session, api),
    async build(tag, known) {
      const digest = await builds.digestOf(tag);
      if (!digest) {
        return undefined;
      }
      return digest === known?.digest ? known : builds.read(digest);
    },
  };
}

/** Why what a tag stands for does not count, as a sentence. */
export function flawOf(
  tag: string,
  build: Build | undefined,
  { kind, platforms }: Selection,
): string | undefined {
  if (!build) {
    return `The registry does not have the tag ${tag}, lacks a part of it, or withholds it by a policy.`;
  }
  if (build.kind !== kind) {
    return `The tag ${tag} is no ${kind}, or one in a format that is not read.`;
  }
  const missing = platforms.filter(
    wanted => !build.platforms.some(has => `${has}/`.startsWith(`${wanted}/`)),
  );
  return missing.length > 0
    ? `The tag ${tag} has no image for ${missing.join(', ')}.`
    : undefined;
}
