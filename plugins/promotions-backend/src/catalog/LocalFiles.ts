import {
  UrlReaderService,
  UrlReaderServiceReadUrlOptions,
  UrlReaderServiceReadUrlResponse,
} from '@backstage/backend-plugin-api';
import { NotFoundError, NotModifiedError } from '@backstage/errors';
import { createReadStream } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

/**
 * Reads `file:` URLs from disk, which Backstage's URL reader does not support,
 * and delegates all other URLs to it.
 */
export class LocalFiles implements Pick<UrlReaderService, 'readUrl'> {
  constructor(private readonly reader: Pick<UrlReaderService, 'readUrl'>) {}

  async readUrl(
    url: string,
    options?: UrlReaderServiceReadUrlOptions,
  ): Promise<UrlReaderServiceReadUrlResponse> {
    if (!url.startsWith('file:')) {
      return this.reader.readUrl(url, options);
    }
    const path = fileURLToPath(url);
    const { mtimeMs, size } = await stat(path).catch(({ code }) => {
      // Do not expose the local path to users.
      throw code === 'ENOENT'
        ? new NotFoundError('File not found.')
        : new Error(String(code));
    });
    const etag = `${mtimeMs}-${size}`;
    if (options?.etag === etag) {
      throw new NotModifiedError();
    }
    return {
      buffer: () => readFile(path),
      stream: () => createReadStream(path),
      etag,
    };
  }
}
