import { RuleReach } from '@promotions/backstage-plugin-promotions-common';
import {
  fleetEnvironment,
  RuledStage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ScopedPipeline } from '../scope';

/**
 * Counts the pipelines and stages that a rule applies to, and lists the first
 * few.
 */
export class Reach {
  stages = 0;
  #pipelines = 0;
  readonly #environments = new Set<string>();
  readonly #items: RuleReach['items'] = [];

  constructor(private readonly maxItems: number) {}

  /** Call once per pipeline. */
  add({ id, entityRef, name }: ScopedPipeline, stages: RuledStage[]): void {
    if (stages.length === 0) {
      return;
    }
    this.#pipelines++;
    this.stages += stages.length;
    stages.forEach(stage => this.#environments.add(fleetEnvironment(stage)));
    if (this.#items.length < this.maxItems) {
      this.#items.push({
        id,
        entityRef,
        name,
        stages: stages.map(stage => stage.name),
      });
    }
  }

  result(): RuleReach {
    return {
      pipelines: this.#pipelines,
      stages: this.stages,
      environments: [...this.#environments],
      items: this.#items,
    };
  }
}
