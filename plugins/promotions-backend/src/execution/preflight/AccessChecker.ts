import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  AccessProblem,
  matchingStages,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  Cache,
  estimateBytes,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { hash } from 'node:crypto';
import { Store } from '../../database/Store';
import { AccessSubject } from '../../engine/administration/rules';
import { Registry } from '../../engine/registry';
import { groupBy } from '../../lib/groupBy';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { Outbounds } from '../../outbound';
import { Environments } from '../../outbound/environments/Environments';
import {
  findInvalidRules,
  Restrictions,
} from '../../outbound/environments/invalidRules';
import {
  describeUnowned,
  findUnwritten,
  listUnownedDestinations,
  UnownedDestination,
} from './newDestinations';
import { listWrittenPlaces, WrittenPlace } from './writtenPlaces';

interface Options extends Pick<Registry, 'steps'> {
  outbounds: Pick<Outbounds, 'reachFor'>;
  store: Pick<Store, 'readWritingSteps'>;
  now(): Date;
}

/** What follows from a stage's document and the grants alone. */
interface StageWrites {
  places: WrittenPlace[];
  /** Why the grants do not allow one of the writes. */
  refusal?: string;
}

/**
 * Finds the gaps in the configuration that block a stage. Unlike the other setup
 * checks, these need no network, so every decision has their current result.
 */
export class AccessChecker {
  /** Keyed by a hash of the document and the entity. */
  readonly #writes = new Cache<StageWrites[]>();
  /** The destinations that a stage is known to have written. */
  readonly #written = new Cache<true>();

  constructor(private readonly options: Options) {}

  /** Returns the problems by stage name, at most one for each cause. */
  async check(
    subject: AccessSubject,
    rules: Restrictions,
    environments: Environments,
  ): Promise<Record<string, AccessProblem[]>> {
    const invalid = findInvalidRules(rules, environments, this.options.now());
    const writes = await this.listWrites(subject);
    const found: Array<[string, AccessProblem[]]> = [];
    for (const [index, stage] of subject.pipeline.stages.entries()) {
      const { places, refusal } = writes[index];
      const rule = invalid.find(
        ({ scope }) =>
          matchingStages(scope, subject.entity, [stage]).length > 0,
      );
      const unwritten = await this.#listUnwritten(
        subject,
        stage,
        listUnownedDestinations(subject, stage, places, {
          rules,
          environments,
        }),
      );
      const problems: AccessProblem[] = [];
      if (rule) {
        problems.push({ cause: 'rule', message: rule.message });
      }
      if (refusal) {
        problems.push({ cause: 'grant', message: refusal });
      }
      if (unwritten.length > 0) {
        const message = describeUnowned(subject, stage, unwritten);
        problems.push({ cause: 'destination', message });
      }
      if (problems.length > 0) {
        found.push([stage.name, problems]);
      }
    }
    return Object.fromEntries(found);
  }

  /** Lists the writes of each stage, in the order of the stages. */
  async listWrites(subject: AccessSubject): Promise<StageWrites[]> {
    const { pipelineId, entity, pipeline } = subject;
    const key = hash('sha256', JSON.stringify([pipelineId, entity, pipeline]));
    const cached = this.#writes.get(key);
    if (cached) {
      return cached;
    }
    const writes = await runInSlices(
      mapInSlices(pipeline.stages, stage => this.#findWrites(subject, stage)),
    );
    this.#writes.set(key, writes, estimateBytes(writes));
    return writes;
  }

  #findWrites(subject: AccessSubject, stage: Stage): StageWrites {
    const { steps, outbounds } = this.options;
    const places = listWrittenPlaces(uses => steps.get(uses), subject, stage);
    const reach = outbounds.reachFor(subject.entity, stage);
    const [refusal] = groupBy(places, it => it.repository).flatMap(group => {
      const [{ repository }] = group;
      const denied = group
        .flatMap(({ files }) => files)
        .filter(candidates =>
          candidates.every(path => reach.files?.(repository, [path])),
        )
        .map(([path]) => path);
      return reach.files?.(repository, [...new Set(denied)]) ?? [];
    });
    return { places, refusal };
  }

  async #listUnwritten(
    { pipelineId }: AccessSubject,
    stage: Stage,
    destinations: UnownedDestination[],
  ): Promise<UnownedDestination[]> {
    const key = JSON.stringify([pipelineId, stage.name, destinations]);
    if (destinations.length === 0 || this.#written.has(key)) {
      return [];
    }
    const steps = await this.options.store.readWritingSteps(
      pipelineId,
      stage.name,
    );
    const unwritten = destinations.flatMap(
      it => findUnwritten(it, steps) ?? [],
    );
    if (unwritten.length === 0) {
      this.#written.set(key, true);
    }
    return unwritten;
  }
}
