import {
  apiLimits,
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { setName } from '@promotions/backstage-plugin-promotions-common/internal';
import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { z } from 'zod';
import { recordStepMessage } from '../../../engine/commands/stepEffects';
import { StepServices } from '../services';
import { actingStep, subjectFreight } from '../subject';

const MAX_RECIPIENTS = 50;
const OWNERS = ['owner', 'owners'];

const recipient = z
  .string()
  .max(apiLimits.reference)
  .transform((text, context) => {
    if ([...OWNERS, 'requester', 'approvers'].includes(text)) {
      return text;
    }
    try {
      const ref = parseEntityRef(text);
      if (['user', 'group'].includes(ref.kind.toLocaleLowerCase('en-US'))) {
        return stringifyEntityRef(ref);
      }
    } catch {
      // Reported below.
    }
    context.addIssue({
      code: 'custom',
      message: `Invalid recipient ${text}. Use \`owners\`, \`requester\`, \`approvers\`, or a user or group such as \`group:default/release\`.`,
    });
    return z.NEVER;
  });

const config = z.strictObject({
  message: z
    .string()
    .min(1)
    .max(apiLimits.reason)
    .describe('Text of the notification'),
  to: z
    .union([
      recipient.transform(item => [item]),
      z.array(recipient).min(1).max(MAX_RECIPIENTS),
    ])
    .default(['owners'])
    .describe(
      "One or more recipients: `owners` (of the entity), `requester` (of the promotion), `approvers` (of the stage's approval requirements), or user and group references. Defaults to `owners`",
    ),
  severity: z
    .enum(['low', 'normal', 'high', 'critical'])
    .default('normal')
    .describe('Severity of the notification'),
});

/**
 * `notify`: queues a Backstage notification in the outbox. A repeated delivery
 * replaces the earlier notification.
 */
export function notifyRunner({ access }: Pick<StepServices, 'access'>) {
  return createStepRunner({
    uses: 'notify',
    description: 'Sends a Backstage notification',
    passive: true,
    quotesPromotionId: true,
    secretFields: [],
    schema: {
      config,
      output: z.object({
        to: z.array(z.string()).describe('Entity references of the recipients'),
      }),
    },
    async run(context) {
      const { message, to, severity } = context.config;
      const { pipeline, stage, promotion } = context;
      const recipients = [
        ...new Set(
          to.flatMap(name =>
            resolveRecipient(name, {
              owners: pipeline.entityRef,
              stage,
              promotion,
            }),
          ),
        ),
      ];
      if (recipients.length === 0) {
        return {
          status: 'Succeeded',
          message: 'No recipients to notify.',
          output: { to: [] },
        };
      }
      await context.beforeEffect();
      const [freight] = subjectFreight(context);
      // A task refers to one member of a set, but the notification names all
      // remaining members.
      const members = subjectFreight({ freight: context.freight, promotion });
      await recordStepMessage(access, actingStep(context, freight?.id ?? ''), {
        kind: 'step.notified',
        message,
        data: {
          to: recipients.join(' '),
          severity,
          ...(members.length > 1 && { set: setName(members) }),
        },
      });
      return {
        status: 'Succeeded',
        message: `Notified ${recipients.join(', ')}.`,
        output: { to: recipients },
      };
    },
  });
}

/**
 * Resolves a recipient to entity references. The notifications plugin expands
 * owners and groups.
 */
function resolveRecipient(
  name: string,
  scope: { owners: string; stage: Stage; promotion?: Promotion },
): string[] {
  if (OWNERS.includes(name)) {
    return [scope.owners];
  }
  if (name === 'requester') {
    const requestedBy = scope.promotion?.requestedBy;
    return requestedBy?.startsWith('user:') ? [requestedBy] : [];
  }
  if (name === 'approvers') {
    return scope.stage.gates.flatMap(gate =>
      gate.kind === 'approval'
        ? gate.from.map(ref => (ref === 'owner' ? scope.owners : ref))
        : [],
    );
  }
  return [name];
}
