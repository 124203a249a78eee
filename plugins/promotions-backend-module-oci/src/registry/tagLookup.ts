import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  HostError,
  Registries,
  TagLookup,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isDigest } from './manifests';
import { openRepository } from './openRepository';
import { readReference } from './reference';

export function tagLookup(registries: Registries): TagLookup {
  return {
    async lookUpTag(image, context) {
      const { address, tag } =
        readReference(`${image.repository}:${image.tag}`) ?? {};
      if (!address || !tag) {
        throw new TerminalError('Its name is invalid.');
      }
      const { repository } = await openRepository(registries, address, context);
      const digest = await repository.resolveTag(tag);
      if (!digest || digest === image.digest) {
        return digest ? { digest } : undefined;
      }
      // A failure here must not hide that the digests differ.
      const manifest = await repository.manifest(digest).catch(() => undefined);
      const listed = manifest?.content.manifests ?? [];
      const listsExpected = listed.some(it => it.digest === image.digest);
      return { digest, listsExpected };
    },
    async resolveDigest({ repository: name, reference }, context) {
      const separator = isDigest(reference) ? '@' : ':';
      const { address } = readReference(name + separator + reference) ?? {};
      if (!address) {
        throw new TerminalError('Its name is invalid.');
      }
      const { repository } = await openRepository(registries, address, context);
      return repository.resolveTag(reference).catch(error => {
        throw isDenied(error) ? new TerminalError(error.message) : error;
      });
    },
  };
}

function isDenied(error: unknown): boolean {
  return (
    error instanceof HostError &&
    (error.httpStatus === 401 || error.httpStatus === 403)
  );
}
