import {
  Stage,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  conditionAt,
  evaluateTargets,
  findExpectedWait,
  reportAbout,
  rolloutState,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { hasArrived } from '../../../planner/pass/deployments/arrived';
import { withoutDeferredFailures } from '../../../planner/pass/deferredFailures';
import { readSnapshot } from '../../../engine/changePipeline';
import { WAITING_STEPS } from '../../../engine/wokenSteps';
import {
  POLL_INTERVAL_MS,
  DEFAULT_WAIT_TIMEOUT_MS,
  StepServices,
} from '../services';
import { subjectFreight } from '../subject';

const config = z.strictObject({
  targets: z
    .array(z.string())
    .min(1)
    .optional()
    .describe(
      'Targets to wait for. Defaults to all targets of the stage, or to the current target if steps run per target',
    ),
  required: z
    .union([z.enum(['any', 'all']), z.int().min(1)])
    .optional()
    .describe(
      "Number of targets that must report the version, or `any` or `all`. Defaults to `all` if `targets` is set or steps run per target, otherwise to the stage's `requiredTargets`",
    ),
});

type Config = z.output<typeof config>;

/**
 * `wait-for-deployment`: waits for deployment reports, with the rules of the
 * deploy phase. Every report wakes the step.
 */
export function waitForDeploymentRunner({
  access,
}: Pick<StepServices, 'access'>) {
  return createStepRunner({
    uses: WAITING_STEPS.deployment,
    description: 'Waits until targets report that the version is deployed',
    passive: true,
    secretFields: [],
    schema: {
      config,
      output: z.object({
        targets: z
          .array(z.string())
          .describe('Targets that reported the deployment'),
        rollout: rolloutState.optional(),
      }),
    },
    defaults: { timeout: DEFAULT_WAIT_TIMEOUT_MS },
    problems: ({ targets = [], required }, place) => {
      const stageTargets = place.stages.get(place.stage) ?? [];
      if (stageTargets.length === 0) {
        return [{ path: [], message: noTargetsMessage(place.stage) }];
      }
      const unknown = targets.findIndex(name => !stageTargets.includes(name));
      const selected = targets.length || stageTargets.length;
      return [
        ...(unknown < 0
          ? []
          : [
              {
                path: ['targets', unknown],
                message: `${place.stage} has no target ${
                  targets[unknown]
                }. Use one of ${stageTargets.join(', ')}.`,
              },
            ]),
        ...(typeof required === 'number' && required > selected
          ? [
              {
                path: ['required'],
                message: `Cannot require ${required} of ${selected} targets. Use at most ${selected}.`,
              },
            ]
          : []),
      ];
    },
    async run(context) {
      const { stage, pipeline, promotion, task } = context;
      const selected = selectTargets(context);
      if ('problem' in selected) {
        return { status: 'Failed', message: selected.problem, terminal: true };
      }
      const snapshot = await readSnapshot(access, pipeline.id, {
        partial: true,
      });
      const targets = withoutDeferredFailures(
        snapshot,
        snapshot.pipeline.stages.find(it => it.name === stage.name) ?? stage,
        snapshot.targets.filter(it => it.stage === stage.name),
        context.now(),
      );
      const isDeployed = ({ name: target }: { name: string }) =>
        hasArrived(snapshot, { stage, target }, promotion?.id ?? '');
      if (!task && selected.targets.every(isDeployed)) {
        return {
          status: 'Succeeded',
          message: 'There was nothing to change.',
          output: { targets: selected.targets.map(({ name }) => name) },
        };
      }
      const since =
        (task ? undefined : promotion?.startedAt) ?? context.startedAt;
      const outcomes = subjectFreight(context).map(({ id: freight }) =>
        evaluateTargets({
          stage: selected,
          freight,
          since,
          targets: task
            ? targets
            : withoutEarlierFailures(targets, freight, since),
        }),
      );
      const ids = subjectFreight(context).map(({ id }) => id);
      const states = targets.filter(({ target }) =>
        selected.targets.some(({ name }) => name === target),
      );
      const ready = states
        .filter(state =>
          ids.every(id => reportAbout(state, id)?.phase === 'Succeeded'),
        )
        .map(({ target }) => target);
      const failed = outcomes.find(({ state }) => state === 'Failed');
      if (failed) {
        return {
          status: 'Failed',
          message: failed.message,
          output: { targets: ready, rollout: 'failed' as const },
          terminal: true,
        };
      }
      const waiting = outcomes.find(({ state }) => state !== 'Succeeded');
      if (waiting) {
        const isRollingOut = ids.some(id =>
          withoutEarlierFailures(states, id, since)
            .flatMap(state => reportAbout(state, id) ?? [])
            .some(({ phase }) => phase !== 'Succeeded'),
        );
        const cause = findExpectedWait({
          stage: selected,
          freight: ids,
          targets,
          conditions: snapshot.conditions.map(condition =>
            conditionAt(condition, context.now().getTime()),
          ),
        });
        return {
          status: 'Running',
          message: [waiting.message, cause?.message].join(' ').trim(),
          output: {
            targets: ready,
            rollout: isRollingOut ? ('running' as const) : ('pending' as const),
          },
          waitingFor: cause?.waitingFor,
          retryAfterMs: POLL_INTERVAL_MS,
        };
      }
      return {
        status: 'Succeeded',
        message: outcomes[0]?.message,
        output: { targets: ready },
      };
    },
  });
}

/** Returns the stage, narrowed to the selected targets. */
function selectTargets({
  config: { targets, required },
  stage,
  target,
}: StepContext<Config>):
  Pick<Stage, 'name' | 'targets' | 'requiredTargets'> | { problem: string } {
  const names = targets ?? (target ? [target.name] : undefined);
  const selected = names
    ? stage.targets.filter(({ name }) => names.includes(name))
    : stage.targets;
  const unknown = names?.find(
    each => !stage.targets.some(({ name }) => name === each),
  );
  if (unknown !== undefined) {
    return { problem: `${stage.name} has no target ${unknown}.` };
  }
  if (selected.length === 0) {
    return { problem: noTargetsMessage(stage.name) };
  }
  const count = required ?? (names ? 'all' : stage.requiredTargets);
  const enough = { any: 1, all: selected.length };
  const requiredTargets = typeof count === 'number' ? count : enough[count];
  return requiredTargets > selected.length
    ? {
        problem: `Cannot require ${requiredTargets} of ${selected.length} targets.`,
      }
    : { name: stage.name, targets: selected, requiredTargets };
}

function noTargetsMessage(stage: string): string {
  return `${stage} has no targets that could report a deployment. Add \`targets\` to the stage, or remove the step.`;
}

/**
 * Drops failures of earlier attempts at the same freight, which this promotion
 * retries.
 */
function withoutEarlierFailures(
  targets: TargetState[],
  freight: string,
  since: string,
): TargetState[] {
  return targets.filter(state => {
    const report = reportAbout(state, freight);
    return !(report?.phase === 'Failed' && report.receivedAt < since);
  });
}
