import {
  PipelineSnapshot,
  PromotedRevision,
  repositoryName,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  commitOf,
  leftFor,
  meaningOf,
  outsideLikeness,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  DeployedSource,
  SeenDeployment,
} from '@promotions/backstage-plugin-promotions-node';

/**
 * Selects the sources that identify the deployed version, at most one for each
 * origin. What promotions wrote comes first, because the version of an
 * unrelated chart can equal that of some freight.
 */
export function promotedSources(
  snapshot: PipelineSnapshot,
  place: { stage: Stage; target: string },
  { sources = [], revisions }: Pick<SeenDeployment, 'sources' | 'revisions'>,
): string[] {
  const left = leftFor(snapshot, place);
  const exact = ({ revision }: PromotedRevision) =>
    sources.find(one => outsideLikeness(revision, one.revision) > 0);
  if (revisions.length === 0) {
    return left.flatMap(one => exact(one)?.revision ?? []).slice(0, 1);
  }
  const originOf = (id: string) =>
    snapshot.freight.find(freight => freight.id === id)?.origin;
  const written = place.stage.freight.flatMap(({ origin }) =>
    left
      .filter(({ freight }) => originOf(freight) === origin)
      .flatMap(one => exact(one) ?? inRepository(sources, one) ?? [])
      .slice(0, 1),
  );
  if (written.length > 0) {
    return [...new Set(written.map(({ revision }) => revision))];
  }
  const meaning = (kind: string) =>
    sources.find(one => meaningOf(snapshot, place, one.revision).kind === kind);
  // The controller may read a mirror of the repository that steps push to.
  const mirrored = left.some(({ repository }) => repository)
    ? sources.find(({ revision }) => commitOf(revision))
    : undefined;
  const source = mirrored ?? meaning('freight') ?? meaning('open');
  return [(source ?? sources[0]).revision];
}

function inRepository(
  sources: DeployedSource[],
  { repository }: PromotedRevision,
) {
  const nameOf = (url: string) => repositoryName(url).toLowerCase();
  return sources.find(
    one =>
      repository &&
      one.repository &&
      commitOf(one.revision) &&
      nameOf(one.repository) === nameOf(repository),
  );
}
