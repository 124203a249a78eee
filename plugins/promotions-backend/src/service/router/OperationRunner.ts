import {
  AuditorService,
  AuditorServiceCreateEventOptions,
} from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';
import {
  Operation,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { audited } from '../../lib/audit';
import { Caller } from '../../permissions/Caller';
import { buildAuditMeta, SentRequest } from './auditMeta';
import { authorize } from './authorize';
import { Created, Handlers, Result } from './handlers';
import { Input } from './openResource';
import { administrationHandlers } from './routes/administration';
import { approvalHandlers } from './routes/approvals';
import { fleetHandlers } from './routes/fleet';
import { freightHandlers } from './routes/freight';
import { generatedHandlers } from './routes/generated';
import { identityHandlers } from './routes/identity';
import { logHandlers } from './routes/logs';
import { pipelineHandlers } from './routes/pipelines';
import { promotionHandlers } from './routes/promotions';
import { runHandlers } from './routes/runs';
import { serviceHandlers } from './routes/service';
import { stageHandlers } from './routes/stages';
import { templateHandlers } from './routes/templates';
import { HandlerSources } from './HandlerSources';
import { trainHandlers } from './routes/trains';

export interface OperationResponse<O extends Operation> {
  status: number;
  body: Result<O>;
}

type AuditDetails = Pick<AuditorServiceCreateEventOptions, 'request' | 'meta'>;

/** Runs operations for both the REST API and the actions. */
export class OperationRunner {
  readonly #handlers: Handlers;

  constructor(
    private readonly sources: HandlerSources & { auditor: AuditorService },
  ) {
    this.#handlers = {
      ...administrationHandlers(sources),
      ...approvalHandlers(sources),
      ...fleetHandlers(sources),
      ...freightHandlers(sources),
      ...generatedHandlers(sources),
      ...identityHandlers(sources),
      ...logHandlers(sources),
      ...pipelineHandlers(sources),
      ...promotionHandlers(sources),
      ...runHandlers(sources),
      ...serviceHandlers(sources),
      ...stageHandlers(sources),
      ...templateHandlers(sources),
      ...trainHandlers(sources, (caller, id, body) => {
        const input = { params: { id }, query: {}, headers: {}, body };
        // The HTTP details are already in the audit event of the request to the train.
        const meta = { actor: caller.actor.ref, via: 'train' };
        return this.run(operations.approve, caller, input, {
          sent: input,
          meta,
        });
      }),
    };
  }

  /** Authorizes the caller and calls the handler. Audits write operations. */
  async run<O extends Operation>(
    operation: O,
    caller: Caller,
    input: Input<O>,
    { sent, request, meta }: AuditDetails & { sent: SentRequest },
  ): Promise<OperationResponse<O>> {
    const handler = this.#handlers[operation.id as keyof Handlers]!;
    const work = async () => {
      const call = await authorize(this.sources, operation, caller, input);
      const result: unknown = await handler(call as never);
      const [status] = Object.keys(operation.success).map(Number);
      return result instanceof Created
        ? { status: 201, body: result.body }
        : { status, body: result };
    };
    const { requested, accepted } = buildAuditMeta(operation, sent);
    const details = { request, meta: { ...requested, ...meta } };
    return this.audited(operation, details, work, response => {
      const created = createdId(response);
      const { resolvedPipelineId: pipelineId } = caller;
      return {
        ...accepted,
        ...(created && { created }),
        ...(pipelineId && { pipelineId }),
      };
    });
  }

  /** Runs the work, inside an audit event if the operation is a write. */
  async audited<T>(
    { id, method }: Operation,
    details: AuditDetails,
    work: () => Promise<T>,
    outcome?: (result: T) => JsonObject | undefined,
  ): Promise<T> {
    if (method === 'get') {
      return work();
    }
    const eventId = id.replace(/[A-Z]/g, c => `-${c.toLowerCase()}`);
    const event = { ...details, eventId, severityLevel: 'medium' as const };
    return audited(this.sources.auditor, event, work, outcome);
  }
}

/**
 * Returns the ID of a created object. It is audited because later updates and
 * deletions only record that ID.
 */
function createdId({ status, body }: { status: number; body: unknown }) {
  const { id, promotion } = (body ?? {}) as {
    id?: string;
    promotion?: { id: string };
  };
  return status === 201 ? (id ?? promotion?.id) : undefined;
}
