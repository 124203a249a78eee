import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { ConditionSource } from '@promotions/backstage-plugin-promotions-node';
import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';
import { Registry } from '../../engine/registry';

/** An origin that watches a repository, or a condition if `stage` is set. */
export interface RepositoryWatch {
  pipelineId: string;
  stage?: string;
  key: string;
}

/** Index of the repositories that the sources of active pipelines need. */
export class WatchedRepositories {
  readonly #byPipeline = new Map<string, RepositoryWatch[]>();

  constructor(
    private readonly registry: Pick<
      Registry,
      'freightSources' | 'conditionSources'
    >,
  ) {}

  watch(pipelineId: string, { origins, stages }: Pipeline) {
    const { freightSources, conditionSources } = this.registry;
    this.#byPipeline.set(pipelineId, [
      ...origins
        .flatMap(origin => origin.subscriptions)
        .flatMap(({ uses, config }) => keysOf(freightSources.get(uses), config))
        .map(key => ({ pipelineId, key })),
      ...stages.flatMap(({ name: stage, conditions }) =>
        conditions
          .flatMap(({ uses, config }) =>
            keysOf(conditionSources.get(uses), config),
          )
          .map(key => ({ pipelineId, stage, key })),
      ),
    ]);
  }

  forget(pipelineId: string) {
    this.#byPipeline.delete(pipelineId);
  }

  of(key: string): RepositoryWatch[] {
    return [...this.#byPipeline.values()]
      .flat()
      .filter(item => item.key === key);
  }
}

function keysOf(
  source: Pick<ConditionSource, 'schema' | 'needs'> | undefined,
  config: unknown,
): string[] {
  const parsed = source?.schema.safeParse(config);
  const needs = parsed?.success ? source?.needs?.(parsed.data) : undefined;
  return (needs?.repositories ?? []).map(repositoryKey);
}
