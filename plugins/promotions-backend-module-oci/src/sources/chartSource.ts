import { defaultArtifactName } from '@promotions/backstage-plugin-promotions-common';
import {
  createFreightSource,
  FreightSource,
} from '@promotions/backstage-plugin-promotions-node';
import { addressOf, withoutScheme } from '../registry/address';
import { Registries } from '../registry/Registries';
import { indexShelf } from './chartIndex';
import { chartConfig } from './config';
import { discover } from './discover';
import { registryShelf, Shelf } from './Shelf';

/** The freight source `chart`. */
export function createChartSource(registries: Registries): FreightSource {
  return createFreightSource({
    uses: 'chart',
    description:
      'Watches a Helm chart in an OCI registry or a chart repository',
    schema: chartConfig,
    needs: config => ({
      repositories: [urlOf(config), ...(config.source ? [config.source] : [])],
    }),
    async discover({ config, cursor, ...context }) {
      const { chart } = config;
      const session = await registries.open(urlOf(config), context);
      const shelf = chart
        ? await indexShelf(session, urlOf(config), chart)
        : byVersion(registryShelf(session, addressOf(config.repository)));
      const repository = chart
        ? config.repository
        : `oci://${withoutScheme(config.repository)}`;
      const kind = 'chart';
      const name =
        config.name ?? chart ?? defaultArtifactName({ kind, repository });
      return discover(
        shelf,
        { ...config, kind, select: 'semver', platforms: [] },
        cursor,
        ({ tag }) => ({ kind, name, repository, version: tag }),
      );
    },
  });
}

function urlOf({ repository, chart }: { repository: string; chart?: string }) {
  return chart
    ? repository.replace(/\/(index\.yaml)?$/, '')
    : addressOf(repository).url;
}

/** Tags cannot contain the `+` of a version, so Helm replaces it with `_`. */
function byVersion(shelf: Shelf): Shelf {
  return {
    tags: async () => (await shelf.tags()).map(tag => tag.replaceAll('_', '+')),
    build: (version, known) => shelf.build(version.replaceAll('+', '_'), known),
  };
}
