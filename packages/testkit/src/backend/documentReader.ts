import { UrlReaderService } from '@backstage/backend-plugin-api';
import { NotFoundError, NotImplementedError } from '@backstage/errors';
import { Readable } from 'node:stream';

/** The URL has no port, so replicas and restarted backends see the same source. */
export const documentUrlOf = (component: string) =>
  `https://git.example.com/${component}/promotions.yaml`;

const unsupported = async () => {
  throw new NotImplementedError('The test reader reads only single files.');
};

/** Reads pipeline documents from memory, by component name. */
export function documentReader(
  documents: Record<string, string>,
  urlOf = documentUrlOf,
): UrlReaderService {
  return {
    async readUrl(url) {
      const name = Object.keys(documents).find(
        component => urlOf(component) === url,
      );
      if (name === undefined) {
        throw new NotFoundError(`No document at ${url}`);
      }
      const bytes = Buffer.from(documents[name]);
      return { buffer: async () => bytes, stream: () => Readable.from(bytes) };
    },
    readTree: unsupported,
    search: unsupported,
  };
}
