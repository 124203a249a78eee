import { ConditionGate } from '@promotions/backstage-plugin-promotions-common';
import { evaluateStepCondition } from '@promotions/backstage-plugin-promotions-common/internal';
import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { readSnapshot } from '../../../engine/changePipeline';
import { WAITING_STEPS } from '../../../engine/wokenSteps';
import {
  nextPollDelay,
  DEFAULT_WAIT_TIMEOUT_MS,
  StepServices,
} from '../services';
import { subjectFreight } from '../subject';
import { conditionConfig } from './schema';

/**
 * `wait-for-condition`: waits for a condition, with the rules of condition
 * gates. Every condition update wakes the step.
 */
export function waitForConditionRunner({
  access,
}: Pick<StepServices, 'access'>) {
  return createStepRunner({
    uses: WAITING_STEPS.condition,
    description: 'Waits until a condition of a stage has the expected status',
    passive: true,
    secretFields: [],
    schema: {
      config: conditionConfig,
      output: z.object({
        status: z.string().optional().describe('Status of the condition'),
      }),
    },
    defaults: { timeout: DEFAULT_WAIT_TIMEOUT_MS },
    problems: ({ stage, target }, place) => {
      const stageName = stage ?? place.stage;
      const targets = place.stages.get(stageName);
      if (!targets) {
        return [
          {
            path: ['stage'],
            message: `Unknown stage ${stageName}. Use one of ${[
              ...place.stages.keys(),
            ].join(', ')}.`,
          },
        ];
      }
      return target === undefined || targets.includes(target)
        ? []
        : [
            {
              path: ['target'],
              message: `${stageName} has no target ${target}. Use one of its targets, or omit \`target\`.`,
            },
          ];
    },
    async run(context) {
      const { config, pipeline, stage, startedAt, alias } = context;
      const { fresh, failWhen, for: stableFor = 0, ...comparison } = config;
      const gate: ConditionGate = {
        ...comparison,
        kind: 'condition',
        name: alias,
        stage: config.stage ?? stage.name,
        for: stableFor,
      };
      const freight = subjectFreight(context)[0]?.id ?? '';
      const snapshot = await readSnapshot(access, pipeline.id, {
        partial: true,
        freight: [freight],
      });
      const now = context.now();
      const { status, message, until, condition, waitingFor } =
        evaluateStepCondition(
          snapshot,
          {
            gate,
            failWhen,
            freight,
            ...(fresh && { observedSince: startedAt }),
          },
          now,
        );
      switch (status) {
        case 'Met':
          return {
            status: 'Succeeded',
            message,
            output: { status: condition?.status },
          };
        case 'Failed':
          return { status: 'Failed', message, terminal: true };
        default:
          return {
            status: 'Running',
            message,
            waitingFor,
            retryAfterMs: nextPollDelay(now, until),
          };
      }
    },
  });
}
