import { defaultArtifactName } from '@promotions/backstage-plugin-promotions-common';
import { withoutScheme } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createFreightSource,
  FreightSource,
} from '@promotions/backstage-plugin-promotions-node';
import {
  addressOf,
  Registries,
  registryName,
  withSharedSystem,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { tagLookup } from '../registry/tagLookup';
import { imageConfig } from './config';
import { discover } from './discover';
import { registryIndex } from './BuildIndex';

/** The freight source `image`. */
export function createImageSource(registries: Registries): FreightSource {
  const imageSource = createFreightSource({
    uses: 'image',
    description: 'Watches the images of a repository in an OCI registry',
    schema: imageConfig,
    needs: ({ repository, source }) => ({
      repositories: [addressOf(repository).url, ...(source ? [source] : [])],
    }),
    async discover({ config, ...context }) {
      const address = addressOf(config.repository);
      const buildIndex = registryIndex(
        await registries.open(address.url, context),
        address,
      );
      const image = {
        kind: 'image',
        repository: withoutScheme(config.repository),
      } as const;
      const name = config.name ?? defaultArtifactName(image);
      return discover(buildIndex, { ...config, kind: 'image' }, context, {
        base: { ...image, name },
        artifactOf: ({ tag, digest, version }) => ({
          ...image,
          name,
          tag,
          digest,
          version,
        }),
      });
    },
  });
  return withSharedSystem(registryName, {
    ...imageSource,
    ...tagLookup(registries),
  });
}
