import {
  Environment,
  EnvironmentRequest,
  Freeze,
  FreezeRequest,
  InboxItem,
  InvalidRequestError,
  Page,
  parseDuration,
  Policy,
  PolicyRequest,
} from '@promotions/backstage-plugin-promotions-common';
import {
  operations,
  parseGates,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { NotFoundError } from '@backstage/errors';
import { FakeBoards } from './FakeBoards';

/** Borrows a permissive schema, because this package does not depend on Zod. */
const ANY_OBJECT = operations.getOpenApi.result!;

/** In-memory freezes, policies, environments and inbox. */
export class FakeAdministration extends FakeBoards {
  freezes: Freeze[] = [];
  policies: Policy[] = [];
  environments: Environment[] = [];
  inbox: InboxItem[] = [];

  async listInbox(query?: { limit?: number }): Promise<Page<InboxItem>> {
    const limit = query?.limit ?? 100;
    return {
      items: this.inbox.slice(0, limit),
      nextCursor: this.inbox.length > limit ? 'more' : undefined,
    };
  }

  async listFreezes(): Promise<Page<Freeze>> {
    return { items: this.freezes };
  }

  async createFreeze(request: FreezeRequest): Promise<Freeze> {
    if (this.freezes.some(({ name }) => name === request.name)) {
      throw fieldError('name', 'The name is taken.');
    }
    const freeze: Freeze = {
      ...toFreeze(`freeze-${request.name}`, request),
      createdBy: this.me,
      createdAt: new Date().toISOString(),
    };
    this.freezes = [...this.freezes, freeze];
    return freeze;
  }

  async updateFreeze(id: string, request: FreezeRequest): Promise<Freeze> {
    const freeze = toFreeze(id, request);
    this.freezes = replaced(this.freezes, freeze, request.expectedUpdatedAt);
    return freeze;
  }

  async deleteFreeze(id: string): Promise<void> {
    if (!this.freezes.some(freeze => freeze.id === id)) {
      throw new NotFoundError(`There is no freeze ${id}.`);
    }
    this.freezes = this.freezes.filter(freeze => freeze.id !== id);
  }

  async listPolicies(): Promise<Page<Policy>> {
    return { items: this.policies };
  }

  async createPolicy(request: PolicyRequest): Promise<Policy> {
    const policy = toPolicy(`policy-${request.name}`, request);
    this.policies = [...this.policies, policy];
    return policy;
  }

  async updatePolicy(id: string, request: PolicyRequest): Promise<Policy> {
    const policy = toPolicy(id, request);
    this.policies = replaced(this.policies, policy, request.expectedUpdatedAt);
    return policy;
  }

  async deletePolicy(id: string): Promise<void> {
    this.policies = this.policies.filter(policy => policy.id !== id);
  }

  async listEnvironments(): Promise<Page<Environment>> {
    return { items: this.environments };
  }

  async createEnvironment(request: EnvironmentRequest): Promise<Environment> {
    const environment = toEnvironment(`environment-${request.name}`, request);
    this.environments = [...this.environments, environment];
    return environment;
  }

  async updateEnvironment(
    id: string,
    request: EnvironmentRequest,
  ): Promise<Environment> {
    const environment = toEnvironment(id, request);
    this.environments = replaced(
      this.environments,
      environment,
      request.expectedUpdatedAt,
    );
    return environment;
  }

  async deleteEnvironment(id: string): Promise<void> {
    this.environments = this.environments.filter(item => item.id !== id);
  }
}

/** An error as the backend reports it for one field. */
export function fieldError(path: string, message: string): Error {
  return new InvalidRequestError([{ path, message, line: 0, column: 0 }]);
}

function replaced<T extends Policy | Environment | Freeze>(
  rules: T[],
  rule: T,
  expectedUpdatedAt: string | undefined,
): T[] {
  return rules.map(stored => {
    if (stored.id !== rule.id) {
      return stored;
    }
    if (
      expectedUpdatedAt &&
      expectedUpdatedAt !== (stored.updatedAt ?? stored.createdAt)
    ) {
      throw fieldError('expectedUpdatedAt', 'It has changed.');
    }
    return rule;
  });
}

function toFreeze(id: string, request: FreezeRequest): Freeze {
  const { expectedUpdatedAt: _, ...fields } = request;
  return {
    ...fields,
    id,
    stages: request.stages ?? ['*'],
    labels: request.labels ?? {},
    windows: request.windows.map(window =>
      'schedule' in window
        ? {
            schedule: window.schedule,
            duration: parseDuration(window.duration),
            timeZone: window.timeZone ?? 'UTC',
          }
        : window,
    ),
    source: 'database',
  };
}

/** Validates and normalizes the gates with the backend's parser. */
function toPolicy(id: string, request: PolicyRequest): Policy {
  const { expectedUpdatedAt: _, ...fields } = request;
  const grace = request.rollbackGracePeriod;
  const { gates, errors } = parseGates(
    JSON.parse(JSON.stringify(request.gates ?? [])),
    {
      registry: {
        conditionSources: new Map([['http', { schema: ANY_OBJECT }]]),
      },
    },
  );
  if (errors) {
    throw new InvalidRequestError(errors);
  }
  return {
    ...fields,
    id,
    rollbackGracePeriod:
      typeof grace === 'string' ? parseDuration(grace) : grace,
    stages: request.stages ?? ['*'],
    labels: request.labels ?? {},
    gates,
    source: 'database',
    position: request.position ?? 0,
  };
}

function toEnvironment(id: string, request: EnvironmentRequest): Environment {
  const { expectedUpdatedAt: _, ...fields } = request;
  return {
    ...fields,
    id,
    owners: request.owners ?? [],
    owns: {
      repositories: [],
      hosts: [],
      secrets: [],
      topics: [],
      targets: [],
      senders: [],
      ...request.owns,
    },
    source: 'database',
    position: request.position ?? 0,
  };
}
