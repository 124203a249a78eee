import {
  BackstageCredentials,
  BackstagePrincipalTypes,
} from '@backstage/backend-plugin-api';
import { ConflictError } from '@backstage/errors';
import { PromotionRefusedError } from '@promotions/backstage-plugin-promotions-common';
import {
  needsOverride,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { BoardView } from './BoardView';
import { Invocation } from './Invocation';
import { ActionsZod, decisionSchema } from './schemas';

/** The inputs that `promote` and `rollback` share. */
export function submitFields(z: ActionsZod) {
  return {
    reason: z.string().optional().describe('Reason to show in the timeline'),
    dryRun: z
      .boolean()
      .optional()
      .describe('Returns the effect without creating a promotion'),
    request: z
      .boolean()
      .optional()
      .describe('Creates a pending promotion if the version has to wait'),
    requestOverride: z
      .boolean()
      .optional()
      .describe('Leaves a blocked rollback pending, and requests an override'),
    mark: z
      .boolean()
      .optional()
      .describe(
        'False only deploys an older version, and does not mark the newer one as rolled back',
      ),
    idempotencyKey: z
      .string()
      .optional()
      .describe(
        'Repeating a key returns the promotion that was created with it',
      ),
  };
}

export function submittedSchema(z: ActionsZod) {
  return z.object({
    outcome: z.enum(['created', 'existing', 'dryRun']),
    promotion: z
      .object({
        id: z.string().describe('Pass it to wait-for-promotion'),
        stage: z.string(),
        version: z.string(),
        freight: z.array(z.string()),
        phase: z.string(),
        message: z.string().optional(),
        requestedBy: z.string(),
        createdAt: z.string(),
      })
      .optional(),
    effect: z
      .object({
        kind: z.enum(['start', 'wait', 'none', 'refuse']),
        state: z.string().optional().describe('What it waits for'),
        message: z.string(),
        stops: z
          .array(
            z.object({
              promotionId: z.string(),
              stage: z.string(),
              pullRequest: z.string().optional(),
            }),
          )
          .optional()
          .describe('The promotions in other stages that a rollback stops'),
      })
      .optional()
      .describe('What the request does, or would do without dryRun'),
    decision: decisionSchema(z),
    overriders: z
      .array(z.string())
      .optional()
      .describe(
        'Present if it needs an override: who is notified of the request',
      ),
  });
}

/** Creates a promotion like its route, and describes the result. */
export async function promoteForAction(
  api: Invocation,
  input: { pipeline: string; idempotencyKey?: string; [key: string]: unknown },
) {
  const { pipeline: id, idempotencyKey, ...body } = input;
  const response = await api
    .call(operations.createPromotion, {
      params: { id },
      body,
      headers: { 'idempotency-key': idempotencyKey },
    })
    .catch(async error => {
      if (!(error instanceof PromotionRefusedError)) {
        throw error;
      }
      const message = await explainRefusal(
        api,
        id,
        error,
        body.rollback === true,
      );
      // Backstage's MCP server passes on the message of an error only if the
      // error has one of Backstage's own names. Other callers rely on ours.
      throw isFromMcp(api.credentials)
        ? new ConflictError(message)
        : new PromotionRefusedError(message, error.decision);
    });
  const { outcome, promotion, effect, decision, overriders } = response.body;
  const view = await BoardView.load(api, id, [decision]);
  return {
    outcome,
    effect,
    ...(promotion && {
      promotion: { ...promotion, version: view.version(promotion.freight) },
    }),
    decision: view.describe(decision),
    ...(overriders && { overriders }),
  };
}

function isFromMcp(credentials: BackstageCredentials): boolean {
  const principal = credentials.principal as BackstagePrincipalTypes[
    'user' | 'service'];
  const service = principal.type === 'user' ? principal.actor : principal;
  return service?.subject === 'plugin:mcp-actions';
}

async function explainRefusal(
  api: Invocation,
  pipeline: string,
  { message, decision }: PromotionRefusedError,
  isRollback: boolean,
): Promise<string> {
  if (isRollback && needsOverride(decision)) {
    return `${message} Set requestOverride to true to request an override.`;
  }
  const view = await BoardView.load(api, pipeline, [decision]);
  const { explanation } = view.describe(decision);
  const upstream = explanation?.causes.find(
    ({ stage }) => stage !== decision.stage,
  );
  const sentences = [
    message,
    upstream && `Root cause: ${upstream.summary}`,
    explanation?.action,
    decision.verdict === 'Waiting' &&
      'Set request to true to create a promotion that starts when it is ready.',
  ];
  return sentences.filter(Boolean).join(' ');
}
