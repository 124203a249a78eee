import {
  apiLimits,
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { setName } from '@promotions/backstage-plugin-promotions-common/engine';
import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import { z } from 'zod';
import { tellByStep } from '../../../engine/commands/stepEffects';
import { StepServices } from '../services';
import { actingStep, movedFreight } from '../subject';

const MOST_RECIPIENTS = 50;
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
      // Told below.
    }
    context.addIssue({
      code: 'custom',
      message: `${text} cannot be notified. Write \`owners\`, \`requester\`, \`approvers\`, or a user or a group such as \`group:default/release\`.`,
    });
    return z.NEVER;
  });

const config = z.strictObject({
  message: z
    .string()
    .min(1)
    .max(apiLimits.reason)
    .describe('Text of the message'),
  to: z
    .union([
      recipient.transform(one => [one]),
      z.array(recipient).min(1).max(MOST_RECIPIENTS),
    ])
    .default(['owners'])
    .describe(
      '`owners` of the entity, the `requester` of the promotion, `approvers` from the gates of the stage, users and groups. Default: `owners`',
    ),
  severity: z
    .enum(['low', 'normal', 'high', 'critical'])
    .default('normal')
    .describe('Severity of the notification'),
});

/**
 * `notify`: tells people, through the notifications of Backstage. It is written
 * down and sent from the outbox; sent again, it takes the place of itself.
 */
export function notifyRunner({ access }: Pick<StepServices, 'access'>) {
  return createStepRunner({
    uses: 'notify',
    description: 'Sends a Backstage notification to people',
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
          to.flatMap(who =>
            refsOf(who, { owners: pipeline.entityRef, stage, promotion }),
          ),
        ),
      ];
      if (recipients.length === 0) {
        return {
          status: 'Succeeded',
          message: 'There is nobody to notify.',
          output: { to: [] },
        };
      }
      await context.beforeEffect();
      const [freight] = movedFreight(context);
      // A task is about one member, but speaks for all that are still there.
      const members = movedFreight({ freight: context.freight, promotion });
      await tellByStep(access, actingStep(context, freight?.id ?? ''), {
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
        message: `Told ${recipients.join(', ')}.`,
        output: { to: recipients },
      };
    },
  });
}

/** The notifications plugin finds the owners of an entity, and who is in a group. */
function refsOf(
  who: string,
  about: { owners: string; stage: Stage; promotion?: Promotion },
): string[] {
  if (OWNERS.includes(who)) {
    return [about.owners];
  }
  if (who === 'requester') {
    const requestedBy = about.promotion?.requestedBy;
    return requestedBy?.startsWith('user:') ? [requestedBy] : [];
  }
  if (who === 'approvers') {
    return about.stage.gates.flatMap(gate =>
      gate.kind === 'approval'
        ? gate.from.map(ref => (ref === 'owner' ? about.owners : ref))
        : [],
    );
  }
  return [who];
}
