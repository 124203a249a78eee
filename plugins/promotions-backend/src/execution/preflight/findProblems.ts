import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  continuesOnError,
  hasTemplate,
  knownSteps,
  knownValues,
  missingGrants,
  PipelineSnapshot,
  templateSecrets,
  unknownKind,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isTerminal,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { Registry } from '../../engine/registry';
import { messageOf } from '../../lib/messageOf';
import { Outbounds, stagesOf } from '../../outbound';
import { pushesForTarget } from '../desiredState/declaredPushes';
import { pushesOf } from '../desiredState/destinations';

export interface PreflightDependencies extends Pick<Registry, 'steps'> {
  outbounds: Pick<Outbounds, 'outboundFor' | 'reachFor'>;
}

export type Problems = NonNullable<PipelineSnapshot['setupProblems']>[string];

type KnownStep = ReturnType<typeof knownSteps>[number];

/** What the checks need to know, which is also available for a document that is not stored. */
export type CheckedPipeline = Parameters<typeof pushesOf>[1];

/** The result of checking one step. */
export interface CheckResult {
  uses?: string;
  /** The subject of the problems. A check ends with the first subject that has any. */
  topic: 'grant' | 'steps' | 'credentials' | 'annotations';
  /** Undefined during an outage. */
  problems: Problems | undefined;
  /** Set if the step's own check has run to its end. */
  isComplete?: boolean;
  /**
   * Why the step may not deploy the pushed files. It is not reported in
   * `problems`, because an unusual layout can still work.
   */
  fileDoubt?: string;
}

/**
 * Finds why the steps of a promotion to the stage would fail.
 *
 * @param includes - Optional. Defaults to the steps that every promotion runs.
 */
export async function findProblems(
  { steps, outbounds }: PreflightDependencies,
  snapshot: CheckedPipeline,
  stage: Stage,
  signal: AbortSignal,
  includes = isRequired,
): Promise<CheckResult[]> {
  const { entity } = snapshot;
  const { pipeline } = stagesOf(snapshot);
  const reach = outbounds.reachFor(entity, stage);
  const outbound = outbounds.outboundFor(entity, {
    for: { pipeline, planned: stage },
  });
  const all = knownSteps(stage, knownValues(stage, pipeline, entity));
  const stages = new Map(
    snapshot.pipeline.stages.map(it => [it.name, it.targets.map(t => t.name)]),
  );
  const place = { stage: stage.name, stages, task: false };
  const pushes = pushesOf(uses => steps.get(uses), snapshot, stage);

  async function check(known: KnownStep): Promise<CheckResult> {
    const { step } = known;
    const runner = steps.get(step.uses);
    if (!runner) {
      return blocking('steps', [unknownKind('steps', step.uses, steps)]);
    }
    const { data: config, success } = runner.schema.config.safeParse(
      known.config,
    );
    const needs = (success && runner.needs?.(config)) || {};
    const refusals = [
      ...missingGrants(needs, reach).map(({ message }) => message),
      ...[...templateSecrets(step.with)].flatMap(it => reach.secret(it) ?? []),
    ];
    if (refusals.length > 0 || !success || hasTemplate(needs)) {
      return blocking('grant', refusals);
    }
    const invalid = (runner.problems?.(config, place) ?? []).filter(
      ({ path: [field] }) => !hasTemplate(Object(known.config)[field]),
    );
    if (invalid.length > 0) {
      return blocking(
        'steps',
        invalid.map(({ message }) => message),
      );
    }
    try {
      const found = await runner.preflight?.({
        config,
        pipeline,
        stage,
        outbound,
        signal,
        declaredPushes: () => pushesForTarget(pushes, step.target),
      });
      // Only a problem of the first step blocks. For a later step, an earlier one
      // may fix it: even pushing a new version can generate a missing object.
      return toResult(found, { blocks: known === all[0] });
    } catch (error) {
      return isTerminal(error)
        ? blocking('credentials', [messageOf(error)])
        : { topic: 'credentials', problems: undefined };
    }
  }

  return Promise.all(
    all.filter(includes).map(async known => ({
      uses: known.step.uses,
      ...(await check(known)),
    })),
  );
}

function isRequired({ step }: KnownStep): boolean {
  return step.if === undefined && !continuesOnError(step);
}

function toResult(
  found: Awaited<ReturnType<NonNullable<StepRunner['preflight']>>>,
  { blocks }: { blocks: boolean },
): CheckResult {
  if (typeof found === 'string') {
    return { topic: 'credentials', problems: [{ message: found, blocks }] };
  }
  const { objectProblem, fileDoubt, warning, unchecked } = found ?? {};
  if (objectProblem) {
    const problems = [{ message: objectProblem, blocks }];
    return { topic: 'annotations', problems };
  }
  return {
    topic: 'steps',
    isComplete: true,
    fileDoubt,
    problems: [
      ...(warning ? [{ message: warning, blocks: false }] : []),
      ...(unchecked
        ? [{ message: unchecked, blocks: false, isUnchecked: true }]
        : []),
    ],
  };
}

function blocking(
  topic: CheckResult['topic'],
  messages: string[],
): CheckResult {
  return {
    topic,
    problems: messages.map(message => ({ message, blocks: true })),
  };
}
