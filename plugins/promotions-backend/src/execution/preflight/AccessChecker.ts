import { Policy, Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  AccessProblem,
  isAccessProblem,
  matchingStages,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Cache,
  estimateBytes,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { hash } from 'node:crypto';
import { Store } from '../../database/Store';
import { AccessSubject } from '../../engine/administration/rules';
import { Registry } from '../../engine/registry';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { Outbounds } from '../../outbound';
import { Environments } from '../../outbound/environments/Environments';
import {
  findInvalidRules,
  listDetachedPolicies,
  Restrictions,
} from '../../outbound/environments/invalidRules';
import {
  describeUnowned,
  findUnwritten,
  findUndeclaredOwner,
  listUnownedDestinations,
  UnownedDestination,
} from './newDestinations';
import { listWrittenPlaces, WrittenPlace } from './writtenPlaces';

interface Options extends Pick<Registry, 'steps'> {
  outbounds: Pick<Outbounds, 'reachFor' | 'isNamedByGrant'>;
  store: Pick<
    Store,
    | 'readWritingSteps'
    | 'listEnvironmentPushes'
    | 'readDecisions'
    | 'listAppliedPolicies'
  >;
  now(): Date;
}

/** What follows from a stage's document and the grants alone. */
interface StageWrites {
  places: WrittenPlace[];
  /** Why the grants do not allow them, for each repository. */
  refusals: AccessProblem[];
}

/**
 * Finds the gaps in the configuration that block a stage. Unlike the other setup
 * checks, these need no network, so every decision has their current result.
 */
export class AccessChecker {
  /** Keyed by a hash of the document and the entity. */
  readonly #writes = new Cache<StageWrites[]>();
  /**
   * The last result of the check of a stage's unowned destinations. It is final
   * once the stage has written to all of them.
   */
  readonly #destinations = new Cache<{
    isFinal: boolean;
    revision?: number;
    problem?: AccessProblem;
  }>();

  constructor(private readonly options: Options) {}

  /** Returns the problems by stage name. */
  async check(
    subject: AccessSubject,
    rules: Restrictions,
    environments: Environments,
  ): Promise<Record<string, AccessProblem[]>> {
    const invalid = findInvalidRules(rules, environments, this.options.now());
    const writes = await this.listWrites(subject);
    const placesOf = new Map(
      subject.pipeline.stages.map(({ name }, index) => [
        name,
        writes[index].places,
      ]),
    );
    const found: Array<[string, AccessProblem[]]> = [];
    for (const [index, stage] of subject.pipeline.stages.entries()) {
      const { refusals } = writes[index];
      const rule = invalid.find(
        ({ scope }) =>
          matchingStages(scope, subject.entity, [stage]).length > 0,
      );
      const unowned = listUnownedDestinations(subject, stage, placesOf, {
        rules,
        environments,
        isNamedByGrant: this.options.outbounds.isNamedByGrant,
      });
      const problems: AccessProblem[] = [
        rule
          ? {
              cause: 'rule' as const,
              message: rule.message,
              stopsRollback: false,
            }
          : [],
        refusals,
        (await this.#checkDestinations(subject, stage, unowned)) ?? [],
      ].flat();
      if (problems.length > 0) {
        found.push([stage.name, problems]);
      }
    }
    return Object.fromEntries(found);
  }

  /**
   * Returns, by stage name, the policies that applied there until a configuration
   * mistake, such as an unknown environment, detached them. The mistake does not block
   * a rollback, so without these policies a rollback would skip their approvals.
   */
  async listRetainedPolicies(
    { pipelineId, pipeline, entity }: AccessSubject,
    rules: Restrictions,
    environments: Environments,
  ): Promise<Map<string, Policy[]>> {
    const detached = listDetachedPolicies(rules, environments);
    const retained = new Map<string, Policy[]>();
    for (const stage of pipeline.stages) {
      const matching = detached.filter(
        it =>
          matchingStages({ ...it, environments: undefined }, entity, [stage])
            .length > 0,
      );
      if (matching.length > 0) {
        const applied = await this.options.store.listAppliedPolicies(
          pipelineId,
          stage.name,
        );
        retained.set(
          stage.name,
          matching.filter(({ name }) => applied.includes(name)),
        );
      }
    }
    return retained;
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
    const refusals = [
      ...Map.groupBy(places, it => it.repository).values(),
    ].flatMap(group => {
      const [{ repository }] = group;
      const findRefusal = (selected: WrittenPlace[]) => {
        const denied = selected
          .flatMap(({ files }) => files)
          .filter(({ candidates }) =>
            candidates.every(path => reach.files?.(repository, [path])),
          );
        const paths = [...new Set(denied.map(({ path }) => path))];
        return selected.length > 0 && reach.files?.(repository, paths);
      };
      const message = findRefusal(group);
      // A refusal stops a rollback only if it concerns the promotion's own
      // writes, because a rollback does not depend on the writes of tasks.
      const stopsRollback = Boolean(
        findRefusal(group.filter(it => !it.isTask)),
      );
      return message ? { cause: 'grant' as const, message, stopsRollback } : [];
    });
    return { places, refusals };
  }

  async #checkDestinations(
    { pipelineId, revision }: AccessSubject,
    stage: Stage,
    destinations: UnownedDestination[],
  ): Promise<AccessProblem | undefined> {
    if (destinations.length === 0) {
      return undefined;
    }
    const key = JSON.stringify([pipelineId, stage.name, destinations]);
    const cached = this.#destinations.get(key);
    if (
      cached &&
      (cached.isFinal || (revision && cached.revision === revision))
    ) {
      return cached.problem;
    }
    const steps = await this.#readOwnWrites(pipelineId, stage.name);
    const unwritten = destinations.flatMap(
      it => findUnwritten(it, steps) ?? [],
    );
    const { stricter } = unwritten.find(it => !it.beside) ?? {};
    const pushes = stricter
      ? await this.options.store.listEnvironmentPushes(stricter)
      : [];
    const refused = unwritten
      .map(it =>
        it.beside ? it : { ...it, ...findUndeclaredOwner(it, pushes) },
      )
      .filter(it => it.beside);
    const problem =
      refused.length > 0
        ? {
            cause: 'destination' as const,
            message: describeUnowned(stage, refused),
            // A stage that has written elsewhere was redirected by an edit. Its
            // earlier versions never ran here, so promoting one is a first release.
            stopsRollback: steps.length > 0,
          }
        : undefined;
    this.#destinations.set(
      key,
      { isFinal: unwritten.length === 0, revision, problem },
      estimateBytes(problem ?? {}),
    );
    return problem;
  }

  /**
   * Reads the stage's writing steps. Omits rollbacks that were exempt from this check, because
   * their writes would otherwise make the destination count as allowed for later promotions.
   */
  async #readOwnWrites(pipelineId: string, stage: string) {
    const { store } = this.options;
    const steps = await store.readWritingSteps(pipelineId, stage);
    const decisions = await store.readDecisions(
      steps.map(it => it.promotionId),
    );
    return steps.filter(
      ({ mayLand, promotionId }) =>
        mayLand &&
        !decisions.get(promotionId)?.requirements.some(isAccessProblem),
    );
  }
}
