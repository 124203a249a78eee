import { Outbound } from '../outbound';

/** The manifest that a tag points to. */
export interface TagTarget {
  digest: string;
  /** Set if it is an index that lists the expected digest. */
  listsExpected?: boolean;
}

export interface TaggedImage {
  repository: string;
  tag: string;
  /** The digest that the tag is expected to point to. */
  digest: string;
}

/** Implemented by the freight source `image`. */
export interface TagLookup {
  /**
   * @returns undefined only if the registry states that it has no such tag
   * @throws Error if the registry cannot be read, or refuses the request
   * @throws TerminalError if the repository is invalid or not granted
   */
  lookUpTag(
    image: TaggedImage,
    context: { outbound: Outbound; signal: AbortSignal },
  ): Promise<TagTarget | undefined>;
  /**
   * Returns the digest of the image or chart that has a tag or digest.
   *
   * @returns undefined only if the registry states that it has none
   * @throws TerminalError if the repository is not granted, or access is denied
   * @throws Error if the registry does not say for another reason
   */
  resolveDigest(
    manifest: { repository: string; reference: string },
    context: { outbound: Outbound; signal: AbortSignal },
  ): Promise<string | undefined>;
}
