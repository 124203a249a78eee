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
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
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

/**
 * Finds why the steps that every promotion to the stage runs would fail.
 *
 * @returns one entry per check, which is undefined during an outage
 */
export async function findProblems(
  { steps, outbounds }: PreflightDependencies,
  snapshot: PipelineSnapshot,
  stage: Stage,
  signal: AbortSignal,
): Promise<Array<Problems | undefined>> {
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

  async function check(known: KnownStep): Promise<Problems | undefined> {
    const { step } = known;
    const runner = steps.get(step.uses);
    if (!runner) {
      return blocking([unknownKind('steps', step.uses, steps)]);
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
      return blocking(refusals);
    }
    const invalid = (runner.problems?.(config, place) ?? []).filter(
      ({ path: [field] }) => !hasTemplate(Object(known.config)[field]),
    );
    if (invalid.length > 0) {
      return blocking(invalid.map(({ message }) => message));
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
      if (typeof found === 'object') {
        const { warning, unchecked } = found;
        return [
          ...(warning ? [{ message: warning, blocks: false }] : []),
          ...(unchecked
            ? [{ message: unchecked, blocks: false, isUnchecked: true }]
            : []),
        ];
      }
      // Any earlier step may resolve it: even a new version can generate an object.
      return found ? [{ message: found, blocks: known === all[0] }] : [];
    } catch (error) {
      return isTerminal(error) ? blocking([messageOf(error)]) : undefined;
    }
  }

  const required = all.filter(
    ({ step }) => step.if === undefined && !continuesOnError(step),
  );
  // A step can declare several candidates for its file, so one granted is enough.
  // Only a warning, because the push itself is refused before it changes anything.
  const unwritable = pushesForTarget(pushes)
    .map(({ repository, fields }) =>
      fields.map(({ path }) => reach.file?.(repository, path)),
    )
    .flatMap(refusals => (refusals.every(Boolean) && refusals[0]) || [])
    .map(message => ({ message, blocks: false }));
  return [unwritable, ...(await Promise.all(required.map(check)))];
}

function blocking(messages: string[]): Problems {
  return messages.map(message => ({ message, blocks: true }));
}
