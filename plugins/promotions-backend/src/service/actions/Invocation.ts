import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { Operation } from '@promotions/backstage-plugin-promotions-common/internal';
import { parseAs } from '../../lib/http/parse';
import { Caller } from '../../permissions/Caller';
import { Input } from '../router/openResource';
import { OperationResponse, OperationRunner } from '../router/OperationRunner';
import { RouterStore } from '../router/store';

/** Calls REST operations for one invocation of an action. */
export class Invocation {
  constructor(
    private readonly runner: OperationRunner,
    private readonly caller: Caller,
    readonly credentials: BackstageCredentials,
    /** Unrestricted. Read only what an operation has already authorized. */
    readonly store: RouterStore,
  ) {}

  /** Validates, authorizes and audits the call like the operation's route. */
  async call<O extends Operation>(
    operation: O,
    input: Partial<Record<keyof Input<O>, object>>,
  ): Promise<OperationResponse<O>> {
    const params = parseAs(operation.params, input.params ?? {});
    const query = parseAs(operation.query, input.query ?? {});
    const body = operation.body && parseAs(operation.body, input.body);
    const headers = parseAs(operation.headers, input.headers ?? {});
    // There is no HTTP request from which the auditor could derive the actor.
    const meta = { actor: this.caller.actor.ref, via: 'action' };
    const parsed = { params, query, body, headers } as Input<O>;
    return this.runner.run(operation, this.caller, parsed, {
      sent: input,
      meta,
    });
  }
}
