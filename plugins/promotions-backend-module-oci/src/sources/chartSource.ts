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
import { tagOfVersion } from '../registry/manifests';
import { loadChartIndex } from './chartIndex';
import { chartConfig } from './config';
import { discover } from './discover';
import { registryIndex, BuildIndex } from './BuildIndex';

/** The freight source `chart`. */
export function createChartSource(registries: Registries): FreightSource {
  const source = createFreightSource({
    uses: 'chart',
    description:
      'Watches a Helm chart in an OCI registry or a chart repository',
    schema: chartConfig,
    needs: config => ({
      repositories: [urlOf(config), ...(config.source ? [config.source] : [])],
    }),
    async discover({ config, ...context }) {
      const { chart } = config;
      const session = await registries.open(urlOf(config), context);
      const buildIndex = chart
        ? await loadChartIndex(session, urlOf(config), chart)
        : byVersion(registryIndex(session, addressOf(config.repository)));
      const repository = chart
        ? config.repository
        : `oci://${withoutScheme(config.repository)}`;
      const kind = 'chart';
      const name =
        config.name ?? chart ?? defaultArtifactName({ kind, repository });
      return discover(
        buildIndex,
        { ...config, kind, select: 'semver', platforms: [] },
        context,
        {
          base: { name, repository },
          artifactOf: ({ tag }) => ({ kind, name, repository, version: tag }),
        },
      );
    },
  });
  return withSharedSystem(registryName, source);
}

function urlOf({ repository, chart }: { repository: string; chart?: string }) {
  return chart
    ? repository.replace(/\/(index\.yaml)?$/, '')
    : addressOf(repository).url;
}

function byVersion(buildIndex: BuildIndex): BuildIndex {
  return {
    tags: async () =>
      (await buildIndex.tags()).map(tag => tag.replaceAll('_', '+')),
    digest: version => buildIndex.digest(tagOfVersion(version)),
    build: (version, previous) =>
      buildIndex.build(tagOfVersion(version), previous),
  };
}
