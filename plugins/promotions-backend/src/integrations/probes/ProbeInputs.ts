import {
  Condition,
  ConditionWatch,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  conditionVersion,
  listPromoted,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isOver } from '../../engine/healthChecks';
import {
  Environments,
  PipelineIdentity,
} from '../../outbound/environments/Environments';
import { EnvironmentNames, ReachedBy } from '../../outbound';
import { Store, WatchedSnapshot } from '../../database/Store';
import {
  selectStageVersions,
  ReportedVersions,
} from '../reportResolver/RepeatDetector';
import { Requester } from '../sources/querySource';
import { StageWatch } from '../../database/conditions/stageWatches';
import { currentWatches } from './healthChecks';

/** Parameters of a probe's call to its source. */
export interface ProbeInput {
  requester: Requester;
  /** Whether the configuration has `${{ }}` to render. */
  isTemplate: boolean;
  /** ID of the version that the result is about. */
  version: string | undefined;
  versions: ReportedVersions;
  /** Whether any stage has work, which may wait for an observation of this one. */
  hasWork: boolean;
  /** The revision that this input was read at. */
  watchRevision: number;
}

type PipelineWatch = StageWatch & { pipelineId: string };

interface CachedStage {
  stage: Pick<Stage, 'name' | 'description' | 'labels' | 'targets' | 'freight'>;
  versions: ReportedVersions;
  stepWatches: ConditionWatch[];
  isExternal?: true;
}

/** Exists for every watched pipeline, so it uses JSON: a third of the memory. */
interface CachedPipeline {
  watchRevision: number;
  declared: number;
  hasWork: boolean;
  pipeline: PipelineIdentity;
  isGenerated: boolean;
  entity: string;
  /** A {@link CachedStage} for each stage that has watches. */
  stages: Map<string, string>;
  /** The environment of each stage, valid while `known` is in force. */
  environments?: {
    known: Environments;
    byStage: Map<string, string | undefined>;
  };
}

const NO_ENVIRONMENTS: EnvironmentNames = new Set();

/**
 * Cache of the input of probes, keyed by the watch revision that each claim
 * returns, so that a probe reads nothing while its pipeline is unchanged.
 */
export class ProbeInputs {
  readonly #cache = new Map<string, CachedPipeline>();

  constructor(private readonly store: Pick<Store, 'readWatched'>) {}

  /**
   * @param watchRevision - the current one, from the claim
   * @returns `over` if the watch of a step has ended, and undefined if the
   * pipeline or stage does not exist
   */
  async find(
    probe: PipelineWatch,
    watchRevision: number,
  ): Promise<ProbeInput | 'over' | undefined> {
    const cached = this.#cache.get(probe.pipelineId);
    // A watch with `until` depends on its stored condition, which is not cached.
    if (
      cached?.watchRevision === watchRevision &&
      probe.watch.until === undefined
    ) {
      return this.#inputOf(cached, probe, []);
    }
    const snapshot = await this.store.readWatched(probe.pipelineId);
    if (!snapshot) {
      return undefined;
    }
    const fresh =
      cached?.watchRevision === snapshot.watchRevision
        ? cached
        : toCached(snapshot);
    // The environments depend only on the document.
    if (cached?.declared === fresh.declared) {
      fresh.environments = cached.environments;
    }
    this.#cache.set(probe.pipelineId, fresh);
    return isOver(snapshot, probe)
      ? 'over'
      : this.#inputOf(fresh, probe, snapshot.conditions);
  }

  forget(pipelineId: string) {
    this.#cache.delete(pipelineId);
  }

  #inputOf(
    cached: CachedPipeline,
    { stage: name, watch, askedBy }: PipelineWatch,
    conditions: Condition[],
  ): ProbeInput | 'over' | undefined {
    const byStep = askedBy === 'step';
    const json = cached.stages.get(name);
    if (json === undefined) {
      return byStep ? 'over' : undefined;
    }
    const { stage, versions, stepWatches, isExternal }: CachedStage =
      JSON.parse(json);
    const isSame = (other: ConditionWatch) =>
      JSON.stringify(other) === JSON.stringify(watch);
    if (byStep && !stepWatches.some(isSame)) {
      return 'over';
    }
    // A step's config is data, not a template, and may contain untrusted text.
    const isTemplate = !byStep && JSON.stringify(watch.config).includes('${{');
    const { freight: _requests, ...described } = stage;
    return {
      isTemplate,
      watchRevision: cached.watchRevision,
      versions,
      hasWork: cached.hasWork,
      version: conditionVersion({ ...versions, conditions }, stage, {
        watch,
        byStep,
      }),
      requester: {
        pipeline: cached.pipeline,
        ...(cached.isGenerated && { isGenerated: true }),
        ...(isExternal && { isExternal }),
        entity: JSON.parse(cached.entity),
        // A rendered address does not decide the environment of its stage, so
        // it gets no access to the environments of other stages.
        reachedBy: this.#reachedBy(cached, isTemplate ? name : undefined),
        stage: described,
        target: stage.targets.find(target => target.name === watch.target),
        freight: listPromoted(versions, stage).flatMap(
          entry =>
            versions.freight.find(({ id }) => id === entry.freight) ?? [],
        ),
      },
    };
  }

  /** @param stage - undefined for all stages of the pipeline */
  #reachedBy(cached: CachedPipeline, stage: string | undefined): ReachedBy {
    const { pipeline } = cached;
    const belongsTo = async (known: Environments) => {
      if (known.all.length === 0) {
        return NO_ENVIRONMENTS;
      }
      if (cached.environments?.known !== known) {
        const snapshot = await this.store.readWatched(pipeline.id);
        const byStage = new Map(
          snapshot?.pipeline.stages.map(item => [
            item.name,
            known.of(item, pipeline)?.environment.name,
          ]),
        );
        cached.environments = { known, byStage };
      }
      const { byStage } = cached.environments;
      return new Set(
        stage === undefined ? byStage.values() : [byStage.get(stage)],
      );
    };
    return { pipeline, belongsTo };
  }
}

function toCached(snapshot: WatchedSnapshot): CachedPipeline {
  const { pipelineId: id, entityRef, pipeline, watchRevision } = snapshot;
  const watches = currentWatches(snapshot);
  return {
    watchRevision,
    declared: snapshot.declared,
    hasWork: snapshot.promotions.length > 0 || snapshot.runs.length > 0,
    pipeline: { id, name: pipeline.name, entityRef },
    isGenerated: pipeline.generated !== undefined,
    entity: JSON.stringify(snapshot.entity),
    stages: new Map(
      pipeline.stages
        .filter(({ name }) => watches.some(({ stage }) => stage === name))
        .map(stage => [
          stage.name,
          JSON.stringify(toCachedStage(snapshot, stage, watches)),
        ]),
    ),
  };
}

function toCachedStage(
  snapshot: WatchedSnapshot,
  stage: Stage,
  watches: StageWatch[],
): CachedStage {
  const { name, description, labels, targets, freight } = stage;
  return {
    stage: { name, description, labels, targets, freight },
    isExternal: stage.external && true,
    versions: selectStageVersions(snapshot, name, 'probe'),
    stepWatches: watches
      .filter(item => item.stage === name && item.askedBy === 'step')
      .map(({ watch }) => watch),
  };
}
