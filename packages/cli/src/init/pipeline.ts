import { PipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import {
  registryUrl,
  strategySteps,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { objectKeys } from './deployingObject';
import { Draft, PipelineStage, Stage } from './model';
import {
  editsOf,
  lockedFiles,
  needsSteps,
  otherRepositories,
  toStrategyKey,
} from './edits';
import { isExternal } from './externalStages';
import { ORIGIN, subscription } from './subscription';

type Promotion = NonNullable<PipelineDocument['spec']['promotion']>;

export function pipelineDocument(draft: Draft): PipelineDocument {
  const { name, checkout, stages } = draft;
  const ranks = [...Map.groupBy(stages, ({ rank }) => `${rank}`).values()];
  const usesStrategy = stages.some(it => !promotionOf(it, draft).steps);
  const isInherited = stages
    .map(it => promotionOf(it, draft))
    .some(it => !it.steps && !it.strategy);
  const defaults = {
    strategy: isInherited ? ('commit' as const) : undefined,
    repository: checkout.url,
    branch: checkout.branch === 'main' ? undefined : checkout.branch,
  };
  return {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      ...subscription(draft),
      promotion: usesStrategy ? defaults : undefined,
      stages: ranks.flatMap((group, index) =>
        group.map(stage => ({
          name: stage.name,
          freight: upstream(group, ranks[index - 1]),
          promotion: promotionOf(stage, draft),
        })),
      ),
    },
  };
}

/** Adds the grants that the pipeline needs for git and its registry. */
export function addRepositories({ checkout, artifact, stages, needs }: Draft) {
  const { repository, chart } = artifact;
  const name = chart ? repository.replace(/\/?$/, `/${chart}`) : repository;
  const isIndex = chart && !repository.startsWith('oci:');
  const url = isIndex ? repository : registryUrl(name);
  const promoted = stages.filter(it => !isExternal(it));
  const paths = promoted
    .flatMap(({ fields }) => fields)
    .flatMap(field => [field.file, ...lockedFiles(field, checkout.files)]);
  needs.add({ type: 'repository', url: checkout.url, paths });
  needs.add({ type: 'repository', url });
  const copies = promoted.flatMap(it => otherRepositories(it, artifact));
  for (const copy of copies.map(it => registryUrl(it))) {
    needs.add({ type: 'repository', url: copy, registryPush: true });
  }
}

/** Without `freight`, a stage follows the one before it in the document. */
function upstream(group: Stage[], previous: Stage[] = []) {
  if (group.length === 1 && previous.length <= 1) {
    return undefined;
  }
  const stages = previous.map(({ name }) => name);
  const strategy = stages.length > 1 ? ('All' as const) : undefined;
  const sources =
    stages.length > 0
      ? { stages, availabilityStrategy: strategy }
      : { direct: true };
  return [{ origin: ORIGIN, sources }];
}

/** Uses a strategy if the stage is external or one edit is enough, and otherwise lists the steps. */
function promotionOf(stage: PipelineStage, draft: Draft): Promotion {
  const { checkout, artifact, pullRequest } = draft;
  const { branch, isProduction } = stage;
  const strategy =
    pullRequest && isProduction ? ('pull-request' as const) : undefined;
  if (isExternal(stage) || !needsSteps(stage, draft)) {
    const field = stage.markers[0]?.field ?? stage.fields[0];
    return {
      strategy: isExternal(stage) ? ('external' as const) : strategy,
      branch: branch === checkout.branch ? undefined : branch,
      ...toStrategyKey(field, stage, draft),
      ...objectKeys(stage),
    };
  }
  const copies = otherRepositories(stage, artifact).map(to => ({
    uses: 'oci-copy',
    with: { from: artifact.repository, to },
  }));
  const edits = editsOf(stage, draft);
  const [clone, ...rest] = strategySteps({
    strategy: strategy ?? 'commit',
    repository: checkout.url,
    branch,
    ...objectKeys(stage),
  });
  return { steps: [...copies, clone, ...edits, ...rest] };
}
