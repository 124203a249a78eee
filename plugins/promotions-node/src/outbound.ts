import { ClusterPlace } from '@promotions/backstage-plugin-promotions-common';
import { Readable } from 'node:stream';

/**
 * Outbound access of a pipeline, enforced by the grants that match its entity.
 * See `promotions.grants` in the configuration.
 *
 * @public
 */
export interface Outbound {
  /**
   * Checks access to a repository and returns it with the grant's credentials,
   * if any.
   *
   * @param options - with `registryPush`, only grants with `allowRegistryPush`
   * apply
   * @throws TerminalError if no grant covers it or its address is blocked.
   */
  repository(
    url: string,
    options?: { registryPush?: boolean },
  ): Promise<GrantedRepository>;
  /**
   * A `fetch` restricted to granted hosts, with size and time limits. It never
   * follows a redirect to another host, and rejects link-local and loopback
   * addresses unless the grant lists them.
   *
   * @throws TerminalError if no grant covers the URL or its address is blocked.
   */
  fetch(url: string, options: OutboundRequest): Promise<OutboundResponse>;
  /**
   * Checks access to a Kubernetes cluster. Await it before any request, and
   * again with `write` before each change, because some tasks are read-only. If
   * the method is absent, no cluster is granted.
   *
   * @throws TerminalError if no grant covers the location, or another
   * environment owns it.
   */
  cluster?(place: ClusterPlace, options?: { write?: boolean }): Promise<void>;
}

/** @public */
export interface GrantedRepository {
  url: string;
  credentials?: {
    username: string;
    password: string;
    /** Set if the password must be sent as a bearer token, without the username. */
    scheme?: 'Bearer';
  };
  /**
   * The IP addresses that the host resolved to when it was checked. Connect
   * only to these, to prevent DNS rebinding. Absent if a proxy resolves the host.
   */
  addresses?: string[];
  /** Whether the grant lets steps merge pull requests past the branch rules. */
  allowBypass?: boolean;
  /**
   * Returns the reason why a branch or tag must not change these files: they
   * are outside the granted paths, or belong to an environment that the stage is
   * not part of. Returns undefined if the change is allowed. Call it before each
   * push and merge. Without `paths`, it checks for any file.
   */
  refusal?(change: {
    branch: string;
    paths?: readonly string[];
    /**
     * Set if a new branch or tag takes the files unchanged from an existing
     * commit. They need not be within the granted paths.
     */
    inherited?: boolean;
  }): string | undefined;
}

/** @public */
export interface OutboundRequest {
  method?: string;
  headers?: Record<string, string>;
  body?: string;
  /**
   * A body of exactly `size` bytes that is streamed, instead of `body`. Such a
   * request follows no redirect, and is not subject to the limit of concurrent
   * calls per host. If `content` is a response's `stream`, its chunks are freed
   * once they are sent, unless it already has a `data` listener.
   */
  upload?: { size: number; content: Readable };
  /**
   * Returns the body of a 200 response in `stream`. `maxBytes`, `timeoutMs` and
   * `signal` do not apply to it.
   */
  stream?: boolean;
  signal?: AbortSignal;
  /** Defaults to 10,000. */
  timeoutMs?: number;
  /** Maximum response size. Defaults to 1 MiB. */
  maxBytes?: number;
  /** Encoding of the response's `body`. Use `base64` for binary content. */
  encoding?: 'utf8' | 'base64';
  /**
   * Marks a request to the API of this repository's forge. The repository's
   * grant applies instead of a host grant, provided that the URL is under the
   * API URL of the repository's integration.
   */
  forge?: { repository: string };
  /**
   * Marks a `GET` or `HEAD` request for an image or chart repository. Its grant
   * applies instead of a host grant: to the registry and, over https, to its
   * parent domain and subdomains, which host token services. Redirects to
   * storage hosts are followed without credentials if they are public or
   * granted. The path is not checked, so never pass it unvalidated from a
   * document.
   *
   * `push` allows the other methods, if the grant has `allowRegistryPush`.
   * Check the repository's `refusal` first, with the tag as the branch.
   */
  registry?: { repository: string; push?: boolean };
}

/** @public */
export interface OutboundResponse {
  status: number;
  /** Header names are lowercase. */
  headers: Record<string, string>;
  body: string;
  /** The body, if requested as a stream. Read it to its end, or destroy it. */
  stream?: Readable;
}

/**
 * The resources that a step, probe or subscription will access, so that a
 * document can be rejected before it runs. Values with expressions are checked
 * once they are evaluated.
 *
 * @public
 */
export interface OutboundNeeds {
  repositories?: string[];
  /** URLs to fetch (`https://host:port/path`). */
  urls?: string[];
  /** Events service topics to publish to. */
  topics?: string[];
  /** Kubernetes resources to read or change. */
  clusters?: ClusterPlace[];
}
