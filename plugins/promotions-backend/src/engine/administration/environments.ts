import { ConflictError } from '@backstage/errors';
import {
  Environment,
  EnvironmentRequest,
  Page,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isFreezeOver,
  formatList,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ulid } from 'ulid';
import { parseEnvironment } from './schemas';
import { Precondition } from '../../database/administration/conflicts';
import { environmentsNamedBy } from '../../outbound/environments/currentNames';
import { Environments } from '../../outbound/environments/Environments';
import { shadowWarnings } from '../../outbound/environments/shadowWarnings';
import { Actor } from '../callers';
import {
  assertNameIsFree,
  assertNotConfigured,
  assertPosition,
  nameConflict,
  orNotFound,
  AuditFields,
  orThrow,
} from './declarations';
import { PipelineAccess } from '../PipelineAccess';

/*
 * Environments managed through the API, in addition to those in the
 * configuration.
 */

/** Returns all environments in one page, because there are few. */
export async function listEnvironments({
  configured: { environments = [] },
  store,
}: PipelineAccess): Promise<Page<Environment>> {
  const declared = await store.listEnvironments();
  return {
    items: [
      ...environments,
      ...declared.map(item => withWarnings(item, environments)),
    ],
  };
}

/**
 * @throws InputError that lists the invalid fields
 * @throws ConflictError if the name is taken
 */
export async function createEnvironment(
  access: PipelineAccess,
  request: EnvironmentRequest,
  actor: Actor,
): Promise<Environment> {
  const now = access.now();
  return save(access, request, {
    id: ulid(now.getTime()),
    createdBy: actor.ref,
    createdAt: now.toISOString(),
  });
}

/** @throws NotFoundError, and the errors of {@link createEnvironment} */
export async function updateEnvironment(
  access: PipelineAccess,
  id: string,
  { expectedUpdatedAt, ...request }: EnvironmentRequest,
  actor: Actor,
): Promise<Environment> {
  const {
    createdBy,
    createdAt,
    name,
    formerNames = [],
  } = await storedEnvironment(access, id);
  // Append only: plans refer to the environment by its first name.
  const names =
    name === request.name ? formerNames : [...new Set([...formerNames, name])];
  return save(access, request, {
    id,
    ...(names.length > 0 && { formerNames: names }),
    createdBy,
    createdAt,
    updatedBy: actor.ref,
    updatedAt: access.now().toISOString(),
    expectedUpdatedAt,
  });
}

/** @throws NotFoundError, ConflictError if it is configured or in use */
export async function deleteEnvironment(
  access: PipelineAccess,
  id: string,
  actor: Actor,
): Promise<void> {
  const environment = await storedEnvironment(access, id);
  const usedBy = await rulesUsing(access, environment);
  if (usedBy.length > 0) {
    throw new ConflictError(
      `The environment ${environment.name} is used by ${formatList(
        usedBy,
      )}. Change or delete ${usedBy.length > 1 ? 'them' : 'it'} first.`,
    );
  }
  const isDeleted = await access.store.deleteEnvironment(
    id,
    access.now(),
    actor.ref,
  );
  orNotFound(isDeleted || undefined, 'environment', id);
  access.environments?.invalidate();
}

async function save(
  access: PipelineAccess,
  { position = 0, ...fields }: EnvironmentRequest,
  {
    expectedUpdatedAt,
    ...audit
  }: AuditFields & Pick<Environment, 'formerNames'> & Precondition,
): Promise<Environment> {
  assertPosition(position);
  const environment: Environment = {
    ...orThrow(parseEnvironment(fields)),
    ...audit,
    position,
    source: 'database',
  };
  const { environments: configured = [] } = access.configured;
  assertNameIsFree(environment, configured);
  const renamed = (await access.store.listEnvironments()).find(
    ({ id, name, formerNames }) =>
      id !== audit.id &&
      name !== environment.name &&
      formerNames?.includes(environment.name),
  );
  if (renamed) {
    throw nameConflict(
      `${environment.name} is a former name of the environment ${renamed.name} and still refers to it. Choose another name.`,
    );
  }
  await access.store.saveEnvironment(
    { ...environment, expectedUpdatedAt },
    access.now(),
  );
  access.environments?.invalidate();
  return withWarnings(environment, configured);
}

function withWarnings(
  environment: Environment,
  configured: readonly Environment[],
): Environment {
  const warnings = shadowWarnings(environment, configured);
  return warnings.length > 0 ? { ...environment, warnings } : environment;
}

/** Returns the rules that name the environment, such as `the policy release`. */
async function rulesUsing(
  { configured, store, now }: PipelineAccess,
  environment: Environment,
): Promise<string[]> {
  const policies = await store.allPolicies();
  const freezes = await store.allFreezes();
  const rules = {
    policy: [...configured.policies, ...policies],
    freeze: [...configured.freezes, ...freezes]
      .filter(freeze => !isFreezeOver(freeze, now()))
      .map(({ name, environments = [], selection }) => ({
        name,
        environments: [...environments, ...(selection?.environments ?? [])],
      })),
    setting: [
      {
        name: 'permission.promotions.reservedEnvironments',
        environments: [...(configured.reservedEnvironments ?? [])],
      },
    ],
    grant: configured.grants ?? [],
    'chat channel': configured.chat ?? [],
  };
  const all = new Environments([
    ...(configured.environments ?? []),
    environment,
  ]);
  return Object.entries(rules).flatMap(([kind, list]) =>
    list
      .filter(rule =>
        environmentsNamedBy(rule).some(name => all.find(name) === environment),
      )
      .map(({ name }) => `the ${kind} ${name}`),
  );
}

async function storedEnvironment(
  { configured, store }: PipelineAccess,
  id: string,
): Promise<Environment> {
  assertNotConfigured(id, configured.environments ?? [], 'environment');
  const all = await store.listEnvironments();
  return orNotFound(
    all.find(environment => environment.id === id),
    'environment',
    id,
  );
}
