import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  continuesOnError,
  GIT_STEP,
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
import { destinationsOf } from '../desiredState/destinations';

export interface PreflightDependencies extends Pick<Registry, 'steps'> {
  outbounds: Pick<Outbounds, 'outboundFor' | 'reachFor'>;
}

export type Problems = NonNullable<PipelineSnapshot['setupProblems']>[string];

type KnownStep = ReturnType<typeof knownSteps>[number];

/** Finds why the steps that every promotion to the stage runs would fail. */
export async function findProblems(
  { steps, outbounds }: PreflightDependencies,
  snapshot: PipelineSnapshot,
  stage: Stage,
  signal: AbortSignal,
): Promise<Problems> {
  const { entity } = snapshot;
  const { pipeline } = stagesOf(snapshot);
  const reach = outbounds.reachFor(entity, stage);
  const outbound = outbounds.outboundFor(entity, {
    for: { pipeline, planned: stage },
  });
  const all = knownSteps(stage, knownValues(stage, pipeline, entity));

  /** A commit that only sets a version creates no object. */
  const onlySetsVersion = ({ step: { uses } }: KnownStep) =>
    Object.values(GIT_STEP).includes(uses) || steps.get(uses)?.versionFields;

  async function check(known: KnownStep): Promise<Problems> {
    const { step, target } = known;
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
    try {
      const message = await runner.preflight?.({
        config,
        pipeline,
        stage,
        outbound,
        signal,
      });
      const blocks = all
        .slice(0, all.indexOf(known))
        .filter(earlier => !target || (earlier.target ?? target) === target)
        .every(onlySetsVersion);
      return message ? [{ message, blocks }] : [];
    } catch (error) {
      return blocking(isTerminal(error) ? [messageOf(error)] : []);
    }
  }

  const required = all.filter(
    ({ step }) => step.if === undefined && !continuesOnError(step),
  );
  // A step can declare several candidates for its file, so one granted is enough.
  // Only a warning, because the push itself is refused before it changes anything.
  const unwritable = destinationsOf(
    uses => steps.get(uses),
    snapshot,
    stage,
    [],
  )
    .map(({ repository, declared }) =>
      declared.map(({ path }) => reach.file?.(repository, path)),
    )
    .flatMap(refusals => (refusals.every(Boolean) && refusals[0]) || [])
    .map(message => ({ message, blocks: false }));
  const found = [
    unwritable,
    ...(await Promise.all(required.map(check))),
  ].flat();
  return found
    .sort((a, b) => Number(b.blocks) - Number(a.blocks))
    .filter(
      (it, at) =>
        found.findIndex(({ message }) => message === it.message) === at,
    );
}

function blocking(messages: string[]): Problems {
  return messages.map(message => ({ message, blocks: true }));
}
