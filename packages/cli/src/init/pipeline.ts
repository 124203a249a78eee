import { PipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import {
  registryUrl,
  strategySteps,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { groupBy } from '../generate/lists';
import { Needs } from '../generate/Needs';
import { Checkout } from './checkout';
import { Artifact } from './chooseArtifact';
import { DeployingObject } from './deployingObject';
import { editsOf, lockedFiles, otherRepositories } from './edits';
import { Stage } from './stages';
import { ORIGIN, subscription } from './subscription';

/** The keys of a strategy that stand for a step. */
const STRATEGY_KEYS: Record<string, string | undefined> = {
  'kustomize-set-image': 'kustomize',
  'yaml-update': 'update',
};

export interface PipelineStage extends Stage {
  branch: string;
  object?: DeployingObject;
  isProduction: boolean;
}

export interface Draft {
  name: string;
  checkout: Checkout;
  artifact: Artifact;
  stages: PipelineStage[];
  /** Whether production is changed through a pull request. */
  pullRequest?: boolean;
}

export function pipelineDocument(
  draft: Draft,
  guess: (text: string) => void,
): PipelineDocument {
  const { name, checkout, stages } = draft;
  const ranks = groupBy(stages, ({ rank }) => `${rank}`);
  const usesStrategy = stages.some(it => !promotionOf(it, draft).steps);
  const defaults = {
    strategy: 'commit' as const,
    repository: checkout.url,
    branch: checkout.branch === 'main' ? undefined : checkout.branch,
  };
  return {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      ...subscription(draft, guess),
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
export function addRepositories(
  { checkout, artifact, stages }: Draft,
  needs: Needs,
) {
  const { repository, chart } = artifact;
  const url =
    chart && !repository.startsWith('oci:')
      ? repository
      : registryUrl(
          chart ? repository.replace(/\/?$/, `/${chart}`) : repository,
        );
  const paths = stages
    .flatMap(({ fields }) => fields)
    .flatMap(field => [field.file, ...lockedFiles(field, checkout.files)]);
  needs.add({ type: 'repository', url: checkout.url, paths });
  needs.add({ type: 'repository', url });
  for (const copy of stages.flatMap(it => otherRepositories(it, artifact))) {
    needs.add({
      type: 'repository',
      url: registryUrl(copy),
      registryPush: true,
    });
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

/** Uses a strategy if one edit is enough, and otherwise lists the steps. */
function promotionOf(stage: PipelineStage, draft: Draft) {
  const { checkout, artifact, pullRequest } = draft;
  const { branch, object, isProduction } = stage;
  const strategy =
    pullRequest && isProduction ? ('pull-request' as const) : undefined;
  const copies = otherRepositories(stage, artifact).map(to => ({
    uses: 'oci-copy',
    with: { from: artifact.repository, to },
  }));
  const edits = editsOf(stage, draft);
  const key = STRATEGY_KEYS[edits[0].uses];
  // `update` chooses its step by the file's extension, which can mislead.
  const isSame = (shorthand: object) =>
    strategySteps({ strategy: 'commit', ...shorthand })[1].uses ===
    edits[0].uses;
  const isSingle = edits.length === 1 && copies.length === 0;
  if (key && isSingle && isSame({ [key]: edits[0].with })) {
    return {
      strategy,
      branch: branch === checkout.branch ? undefined : branch,
      [key]: edits[0].with,
      ...object?.keys,
    };
  }
  const [clone, ...rest] = strategySteps({
    strategy: strategy ?? 'commit',
    repository: checkout.url,
    branch,
    // Keys without a value would hide the defaults.
    ...JSON.parse(JSON.stringify(object?.keys ?? {})),
  });
  return { steps: [...copies, clone, ...edits, ...rest] };
}
