import { UrlReaderService } from '@backstage/backend-plugin-api';
import {
  DocumentError,
  DocumentReach,
  DocumentRegistry,
  ParsedPipelines,
} from '@promotions/backstage-plugin-promotions-common';
import {
  parsePipelineDocumentInSlices,
  sentence,
  withExcerpts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { createHash } from 'node:crypto';
import { Environments } from '../outbound/environments/Environments';
import { runInSlices } from '../lib/timeSlices';
import { HostPauses } from './HostPauses';
import { readDocument, ReadResult } from './readDocument';
import { displayUrlOf, DocumentReference } from './references';

export interface DocumentFilesOptions {
  reader: Pick<UrlReaderService, 'readUrl'>;
  registry: DocumentRegistry;
  /** Returns the resources that the entity's pipelines may access. */
  reachFor(entity: Record<string, unknown>): DocumentReach;
  environments?: () => Promise<Environments>;
  maxBytes: number;
  timeoutMs: number;
}

/** A pipeline file to read, with the entity that references it. */
export interface FileRequest {
  entityRef: string;
  entity: Record<string, unknown>;
  reference: DocumentReference;
  /**
   * Names of the entity's pipelines in other files, mapped to their location.
   */
  takenNames: ReadonlyMap<string, string>;
  /** Whether the stored pipelines match the file as it was last read. */
  stored: boolean;
}

/** The result of reading and parsing a file. */
export type FileContent =
  /** With `errors`, the host is failing and the stored document stays in use. */
  | { kind: 'unchanged'; errors?: DocumentError[] }
  | { kind: 'broken'; errors: DocumentError[] }
  | {
      kind: 'good';
      pipelines: NonNullable<ParsedPipelines['pipelines']>;
      text: string;
      etag?: string;
    };

/**
 * The last result for a file. Cached per process, because the registry and the
 * configuration only change with a restart.
 */
interface CachedFile {
  /** Hash of all inputs to the result other than the text. */
  contextHash: string;
  etag?: string;
  textHash: string;
  /** Absent if the file was valid. */
  errors?: DocumentError[];
}

/** Reads and parses pipeline files, skipping those that are unchanged. */
export class DocumentFiles {
  /** Keyed by entity ref, then by file reference. */
  readonly #cache = new Map<string, Map<string, CachedFile>>();

  constructor(
    private readonly options: DocumentFilesOptions,
    private readonly pauses: HostPauses,
  ) {}

  async read(request: FileRequest): Promise<FileContent> {
    const { entityRef, entity, reference, takenNames, stored } = request;
    const { registry, reachFor, maxBytes } = this.options;
    if (reference.url === undefined) {
      return broken(reference.error ?? 'The reference cannot be resolved.');
    }
    const files = this.#cache.get(entityRef) ?? new Map();
    const contextHash = hash(JSON.stringify([entity, [...takenNames]]));
    const before: CachedFile | undefined = files.get(reference.ref);
    const cached = before?.contextHash === contextHash ? before : undefined;
    const name = displayUrlOf(reference) ?? reference.ref;
    const result = await this.#fetch(reference.url, {
      name,
      etag: stored && !cached?.errors ? cached?.etag : undefined,
    });
    if (result.kind === 'rateLimited') {
      // The next read parses the file, because the entity may have changed.
      files.delete(reference.ref);
      return stored
        ? { kind: 'unchanged' }
        : broken(
            `Failed to read ${name}: rate limit exceeded. Retrying later.`,
            { transient: true },
          );
    }
    if (result.kind === 'failed' && result.isOutage && stored) {
      files.delete(reference.ref);
      const cause = sentence(result.error.message);
      const message = `${cause} The last valid document stays in use.`;
      return { kind: 'unchanged', errors: [{ ...result.error, message }] };
    }
    if (result.kind !== 'read') {
      return result.kind === 'failed'
        ? { kind: 'broken', errors: [result.error] }
        : result;
    }
    const { text, etag } = result;
    const textHash = hash(text);
    if (cached?.errors && cached.textHash === textHash) {
      return { kind: 'broken', errors: cached.errors };
    }
    const declared = await this.options.environments?.();
    const parsed = await runInSlices(
      parsePipelineDocumentInSlices(text, registry, {
        maxBytes,
        reach: reachFor(entity),
        takenNames,
        ...(declared && {
          environments: declared.names(),
        }),
      }),
    );
    const { pipelines, errors } = withSourceLines(parsed, text);
    files.set(reference.ref, {
      contextHash,
      etag,
      textHash,
      errors,
    });
    this.#cache.set(entityRef, files);
    return errors
      ? { kind: 'broken', errors }
      : { kind: 'good', pipelines, text, etag };
  }

  /** Whether all files were valid when last read, and no change is known. */
  async areUnchanged(
    entityRef: string,
    references: DocumentReference[],
  ): Promise<boolean> {
    for (const reference of references) {
      const { ref, url } = reference;
      const cached = this.#cache.get(entityRef)?.get(ref);
      if (!cached || cached.errors || url === undefined) {
        return false;
      }
      const { etag, textHash } = cached;
      const name = displayUrlOf(reference) ?? ref;
      const result = await this.#fetch(url, { name, etag });
      const isSame =
        result.kind === 'rateLimited' ||
        result.kind === 'unchanged' ||
        (result.kind === 'read' && hash(result.text) === textHash);
      if (!isSame) {
        return false;
      }
    }
    return true;
  }

  /** Evicts the entity's files from the cache, other than those in `except`. */
  evict(entityRef: string, except: DocumentReference[] = []) {
    const files = this.#cache.get(entityRef);
    for (const ref of files?.keys() ?? []) {
      if (!except.some(reference => reference.ref === ref)) {
        files?.delete(ref);
      }
    }
    if (!files?.size) {
      this.#cache.delete(entityRef);
    }
  }

  async #fetch(
    url: string,
    file: { name: string; etag?: string },
  ): Promise<ReadResult> {
    const { reader, maxBytes, timeoutMs } = this.options;
    if (this.pauses.isPaused(url)) {
      return { kind: 'rateLimited' };
    }
    const result = await readDocument(reader, url, {
      ...file,
      maxBytes,
      timeoutMs,
    });
    if (result.kind === 'rateLimited') {
      this.pauses.pause(url);
    } else if (!this.pauses.isPaused(url)) {
      this.pauses.resume(url);
    }
    return result;
  }
}

/**
 * Adds source lines to the errors, but only if the file declares a Promotions `apiVersion`. An
 * annotation can refer to any file that the integrations can read, and errors must not reveal it.
 */
function withSourceLines(
  parsed: ParsedPipelines,
  text: string,
): ParsedPipelines {
  return parsed.errors && /^apiVersion:\s*['"]?promotions\//m.test(text)
    ? { errors: withExcerpts(parsed.errors, text) }
    : parsed;
}

function broken(
  message: string,
  more?: Pick<DocumentError, 'transient'>,
): FileContent {
  const error = { path: '', line: 0, column: 0, message, ...more };
  return { kind: 'broken', errors: [error] };
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('base64');
}
