import { LoggerService } from '@backstage/backend-plugin-api';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { FleetStore } from '../../database/fleet/FleetStore';
import { FleetStage } from '../../database/fleet/types';
import { readSnapshotIfDeclared } from '../../engine/changePipeline';
import { ScopedPipeline } from './FleetScope';
import { withoutSetup } from './rounds';
import { createSuggestionProjector, ProjectedSuggestion } from './suggestion';
import { PipelineAccess } from '../../engine/PipelineAccess';

interface Evaluation {
  /** The revisions of the pipeline, and of those that it depends on. */
  revisions: string;
  stages: Array<ProjectedSuggestion & { name: string }>;
}

/**
 * Re-evaluates the suggestions that can change while their row stays the same:
 * with time, or with another pipeline. Each result is cached until it changes again.
 */
export class CurrentSuggestions {
  /** Keyed by pipeline ID. */
  readonly #evaluations = new Cache<Evaluation>();

  constructor(
    private readonly access: PipelineAccess,
    private readonly store: FleetStore,
    private readonly logger: LoggerService,
  ) {}

  /** A pipeline that cannot be read keeps its stored suggestions. */
  async apply(all: ScopedPipeline[], now: Date): Promise<ScopedPipeline[]> {
    const isOutdated = (stage: FleetStage) =>
      stage.relatedEntities !== undefined || hasExpired(stage, now);
    const outdated = all.filter(it => it.stages.some(isOutdated));
    if (outdated.length === 0) {
      return all;
    }
    // Read before the snapshots, so that no result is older than its revisions.
    const revisions = await this.store.listRevisions(
      outdated.flatMap(listInputs),
    );
    const current = new Map<ScopedPipeline, ScopedPipeline>();
    for (const pipeline of outdated) {
      const inputs = listInputs(pipeline);
      const own = revisions.filter(it => inputs.includes(it.entity_ref));
      try {
        const found = await this.#find(pipeline.id, JSON.stringify(own), now);
        const stages = pipeline.stages.map(stage => ({
          ...stage,
          ...found.stages.find(it => it.name === stage.name),
        }));
        current.set(pipeline, { ...pipeline, stages });
      } catch (error) {
        this.logger.warn(
          `Failed to update the next versions of ${pipeline.entityRef}`,
          error as Error,
        );
      }
    }
    return all.map(it => current.get(it) ?? it);
  }

  async #find(id: string, revisions: string, now: Date): Promise<Evaluation> {
    const cached = this.#evaluations.get(id);
    if (
      cached?.revisions === revisions &&
      !cached.stages.some(it => hasExpired(it, now))
    ) {
      return cached;
    }
    const snapshot = await readSnapshotIfDeclared(
      withoutSetup(this.access),
      id,
      { partial: true, forDisplay: true },
    );
    const evaluation: Evaluation = { revisions, stages: [] };
    if (snapshot) {
      const project = createSuggestionProjector(snapshot, now);
      evaluation.stages = snapshot.pipeline.stages.map(stage => ({
        name: stage.name,
        ...project(stage),
      }));
    }
    this.#evaluations.set(id, evaluation);
    return evaluation;
  }
}

function hasExpired({ nextValidUntil }: ProjectedSuggestion, now: Date) {
  return nextValidUntil !== undefined && nextValidUntil <= now.toISOString();
}

/** Returns the entities whose pipelines decide the suggestions. */
function listInputs({ entityRef, stages }: ScopedPipeline): string[] {
  return [entityRef, ...stages.flatMap(it => it.relatedEntities ?? [])];
}
