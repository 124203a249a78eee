import {
  Freight,
  Stage,
  freightMatchesRevision,
} from '@promotions/backstage-plugin-promotions-common';
import {
  commitOf,
  desiredStatesOf,
  GIT_STEP,
  isSameRepository,
  outsideLikeness,
  PipelineSnapshot,
  PromotedRevision,
  requireFreight,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  DeployedSource,
  SeenDeployment,
} from '@promotions/backstage-plugin-promotions-node';
import {
  promotedRevisionsFor,
  resolveRevision,
} from '../../planner/pass/deployments/resolveRevision';

/**
 * Selects the sources that identify the deployed version, at most one for each
 * origin. Promoted charts and what promotions wrote come first, because the
 * version of an unrelated chart can equal that of an image.
 */
export function promotedSources(
  snapshot: PipelineSnapshot,
  place: { stage: Stage; target: string },
  { sources = [], revisions }: Pick<SeenDeployment, 'sources' | 'revisions'>,
): string[] {
  const published = promotedRevisionsFor(snapshot, place);
  const exact = ({ revision }: PromotedRevision) =>
    sources.find(item => outsideLikeness(revision, item.revision) > 0);
  if (revisions.length === 0) {
    return published.flatMap(item => exact(item)?.revision ?? []).slice(0, 1);
  }
  requireFreight(snapshot, { revisions: sources.map(it => it.revision) });
  // An external stage has no promotions, but its document can name the repository.
  const declared = place.stage.external
    ? desiredStatesOf(snapshot, place.stage.name).flatMap(
        state => inRepository(sources, state) ?? [],
      )
    : [];
  const written = place.stage.freight.flatMap(({ origin }) => {
    const freight = snapshot.freight.filter(item => item.origin === origin);
    return (
      sources.find(source => isChartOfOne(freight, source)) ??
      published
        .filter(item => freight.some(({ id }) => id === item.freight))
        .flatMap(item => exact(item) ?? inRepository(sources, item) ?? [])
        .concat(declared)
        .slice(0, 1)
    );
  });
  if (written.length > 0) {
    return [...new Set(written.map(({ revision }) => revision))];
  }
  const meaning = (kind: string) =>
    sources.find(
      item => resolveRevision(snapshot, place, item.revision).kind === kind,
    );
  // Older notifications name no repository, and no revision is recorded before
  // the first push.
  const pushes = place.stage.promotion.steps.some(
    ({ uses }) => uses === GIT_STEP.push,
  );
  const pushed = sources
    .filter(({ revision }) => commitOf(revision))
    .find(({ repository }) =>
      published.length === 0
        ? pushes
        : !repository && published.some(item => item.repository),
    );
  const source = pushed ?? meaning('freight') ?? meaning('open');
  return [(source ?? sources[0]).revision];
}

/**
 * Whether the source's revision is the chart version of exactly one freight. A promotion
 * may push a commit that only sets this chart version in a parent application.
 */
function isChartOfOne(freight: Freight[], { revision }: DeployedSource) {
  const having = freight.filter(({ artifacts }) =>
    freightMatchesRevision(
      { artifacts: artifacts.filter(({ kind }) => kind === 'chart') },
      revision,
    ),
  );
  return having.length === 1;
}

function inRepository(
  sources: DeployedSource[],
  { repository }: Pick<PromotedRevision, 'repository'>,
) {
  return sources.find(
    item =>
      repository &&
      item.repository &&
      commitOf(item.revision) &&
      isSameRepository(item.repository, repository),
  );
}
