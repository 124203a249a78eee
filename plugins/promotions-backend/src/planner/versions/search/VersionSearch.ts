import { InputError } from '@backstage/errors';
import {
  plainVersion,
  artifactTerms,
  fullImageName,
  hashTerm,
  hasRegistry,
  isSameImage,
  NONE,
  repositoryWords,
  term,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Artifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';

const MIN_HASH = 7;
const HASH = /^[0-9a-f]{7,128}$/;
const REQUEST = /^(?:(?:pr|mr) ?[#!]?|([\w./-]*)[#!])(\d+)$/;
const REQUEST_PAGE =
  /^(.+)\/(?:pulls?|merge_requests|pull-requests|pullrequest)\/(\d+)(?:\W|$)/;
const COMMIT_PAGE = /\/(?:commits?|tree)\/([0-9a-f]{7,64})(?:\W|$)/;
const TAG_PAGE = /\/(?:releases\/tag|-\/tags|-\/releases)\/([^?#]+)/;
const WITH_HASH = /^(?:(.+)@)?(?:sha\d+|blake3):(.*)$/;
const IMAGE = /^(.+?)(?::([\w][\w.-]*))?$/;

/** A parsed search query for finding freight across pipelines. */
export class VersionSearch {
  /** An artifact matches if it has one of these terms. */
  readonly terms: string[] = [];
  /** An artifact also matches if one of its terms has one of these prefixes. */
  readonly prefixes: string[] = [];
  /** The commit hash or digest in the text, possibly abbreviated. */
  hash?: string;

  /** @throws InputError if the text cannot identify a version */
  constructor(pasted: string) {
    const text = pasted
      .toLowerCase()
      .replace(/^\s*(?:- )?image:\s+/, '')
      .replace(/^[\s"'`(<]+|[\s"'`)>,.…]+$/g, '')
      .replace(/^(?:docker|docker-pullable|oci):\/\//, '');
    if (text === '') {
      throw new InputError(
        'Enter a version, commit, image, digest or change request.',
      );
    }
    if (/^https?:\/\//.test(text)) {
      this.#parseUrl(text);
    } else {
      this.#parseName(text);
    }
  }

  /** Returns the artifacts of the freight that match. */
  foundIn({ artifacts }: Pick<Freight, 'artifacts'>): Artifact[] {
    return artifacts.filter(artifact =>
      artifactTerms(artifact).some(
        own =>
          this.terms.includes(own) ||
          this.prefixes.some(prefix => own.startsWith(prefix)),
      ),
    );
  }

  finds(freight: Pick<Freight, 'artifacts'>): boolean {
    return this.foundIn(freight).length > 0;
  }

  /**
   * Returns a predicate for freight that matches, or that contains a matching
   * image from `all` under another name.
   */
  taints(
    all: ReadonlyArray<Pick<Freight, 'artifacts'>>,
  ): (freight: Pick<Freight, 'artifacts'>) => boolean {
    const images = all
      .flatMap(freight => this.foundIn(freight))
      .filter(artifact => artifact.kind === 'image');
    return freight =>
      this.finds(freight) ||
      freight.artifacts.some(
        own => own.kind === 'image' && images.some(it => isSameImage(it, own)),
      );
  }

  #parseUrl(url: string): void {
    const hash = (COMMIT_PAGE.exec(url) ??
      /sha256[:-]([0-9a-f]{64})/.exec(url))?.[1];
    const request = REQUEST_PAGE.exec(url);
    const tag = TAG_PAGE.exec(url)?.[1];
    if (hash) {
      this.#hash(hash);
    } else if (request) {
      this.#request(request);
    } else if (tag) {
      this.#version(tag.replaceAll('%2f', '/').replaceAll('%2b', '+'));
    } else {
      throw new InputError(
        'This URL is not for a commit, change request, tag or digest. Paste one of those, or an image name without https://.',
      );
    }
  }

  #parseName(text: string): void {
    this.#version(text);
    const request = REQUEST.exec(text);
    const [, pointer, hash] = WITH_HASH.exec(text) ?? [];
    const [, name = '', tag] = IMAGE.exec(pointer ?? text) ?? [];
    const image = hasRegistry(name) ? fullImageName(name) : name;
    if (request) {
      this.#request(request);
    } else if (hash !== undefined) {
      this.#hash(hash);
      // The tag is used only for images without a known digest.
      if (pointer && tag) {
        this.terms.push(term('image', image, tag, NONE));
      }
    } else {
      this.prefixes.push(term('image', image, ...(tag ? [tag] : [])));
      if (HASH.test(text)) {
        this.#hash(text);
      }
    }
  }

  #version(version: string): void {
    this.terms.push(term('version', plainVersion(version)));
  }

  #request([, repository = '', number]: string[]): void {
    this.prefixes.push(term('request', number, ...repositoryWords(repository)));
  }

  #hash(hash: string): void {
    if (!HASH.test(hash)) {
      throw new InputError(
        `A digest or commit needs at least ${MIN_HASH} characters of 0-9 and a-f.`,
      );
    }
    this.hash = hash;
    this.prefixes.push(hashTerm(hash));
    // Tags can contain abbreviated commit hashes.
    for (let end = MIN_HASH; end < Math.min(hash.length, 40); end++) {
      this.terms.push(hashTerm(hash.slice(0, end)));
    }
  }
}
