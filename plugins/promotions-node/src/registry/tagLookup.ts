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
   * Whether the registry has an image or chart with a tag or digest.
   *
   * @throws any error if the registry does not say
   */
  hasManifest(
    manifest: { repository: string; reference: string },
    context: { outbound: Outbound; signal: AbortSignal },
  ): Promise<boolean>;
}
