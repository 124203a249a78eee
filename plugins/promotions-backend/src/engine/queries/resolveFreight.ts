import { InputError, NotFoundError } from '@backstage/errors';
import {
  Freight,
  freightVersion,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  didYouMean,
  displayVersion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';

type FreightNameStore = Pick<
  Store,
  'getFreight' | 'listFreight' | 'listFreightByVersion'
>;

/** The request fields that name freight. */
interface FreightFields {
  freight?: string;
  with?: string[];
  seen?: string[];
}

const FREIGHT_ID = /^[0-9a-f]{64}$/;
const WITH_ORIGIN = /^([^@]+)@(.+)$/;
const WITH_QUALIFIER = /^(\S+) \(.+\)$/;
const MAX_LISTED = 5;

/** Maximum number of freight read for one name, newest first. */
const MAX_CANDIDATES = 100;

/**
 * Resolves an ID, an alias, a version, `origin@version` or a display name, in
 * that order.
 *
 * @throws NotFoundError with a near match, or InputError if ambiguous
 */
export async function resolveFreight(
  store: FreightNameStore,
  pipelineId: string,
  name: string,
): Promise<FreightWithStatus> {
  const found = await findByName(store, pipelineId, name, 'freight');
  if (!found) {
    throw new NotFoundError(
      `Version ${name} not found.${await hint(store, pipelineId, name)}`,
    );
  }
  return found;
}

/**
 * Replaces the freight names in a request with IDs, by the rules of
 * {@link resolveFreight}.
 *
 * @throws InputError if a name is unknown or ambiguous
 */
export async function withFreightIds<R extends FreightFields>(
  store: FreightNameStore,
  pipelineId: string,
  request: R,
): Promise<R> {
  // The engine checks IDs itself, in the transaction.
  const find = async (name: string, field: string) =>
    FREIGHT_ID.test(name)
      ? name
      : (await findByName(store, pipelineId, name, field))?.id;
  const required = async (name: string, field: string) => {
    const id = await find(name, field);
    if (id === undefined) {
      throw new InputError(
        `${field}: no version ${name} in the pipeline.${await hint(
          store,
          pipelineId,
          name,
        )}`,
      );
    }
    return id;
  };
  // An unknown name in a precondition makes that precondition fail.
  const expected = async (name: string, field: string) =>
    (await find(name, field)) ?? name;
  const each = async (
    names: string[],
    field: string,
    resolve: typeof required,
  ) => {
    const ids: string[] = [];
    for (const [index, name] of names.entries()) {
      ids.push(await resolve(name, `${field}[${index}]`));
    }
    return ids;
  };

  const { freight, with: others, seen } = request;
  return {
    ...request,
    ...(freight && { freight: await required(freight, 'freight') }),
    ...(others && { with: await each(others, 'with', required) }),
    ...(seen && { seen: await each(seen, 'seen', expected) }),
  };
}

async function findByName(
  store: FreightNameStore,
  pipelineId: string,
  name: string,
  field: string,
): Promise<FreightWithStatus | undefined> {
  const byIdOrAlias = await store.getFreight(pipelineId, name);
  if (byIdOrAlias) {
    return byIdOrAlias;
  }
  const list = async (version: string, origin?: string) => {
    const candidates = await store.listFreightByVersion(pipelineId, {
      version,
      origin,
      limit: MAX_CANDIDATES,
    });
    return candidates.filter(freight => !isSecondaryVersion(freight, version));
  };
  const [, origin, version] = WITH_ORIGIN.exec(name) ?? [];
  let matches = await list(name);
  if (matches.length === 0 && origin) {
    matches = await list(version, origin);
  }
  const [, shared] = WITH_QUALIFIER.exec(name) ?? [];
  if (matches.length === 0 && shared) {
    matches = (await list(shared)).filter(it => displayVersion(it) === name);
  }
  if (matches.length > 1) {
    throw new InputError(`${field}: ${ambiguity(name, matches)}`);
  }
  return matches[0] && store.getFreight(pipelineId, matches[0].id);
}

/**
 * Whether this is the version of a later artifact only. Otherwise, a request
 * for the missing image 2.0.0 would find an older image with the chart 2.0.0.
 */
function isSecondaryVersion({ artifacts }: Freight, version: string): boolean {
  const versions = artifacts.flatMap(artifact =>
    artifact.kind === 'image' || artifact.kind === 'commit'
      ? (artifact.tag ?? [])
      : artifact.version,
  );
  return versions.indexOf(version) > 0;
}

function ambiguity(name: string, matches: Freight[]): string {
  const listed = matches
    .slice(0, MAX_LISTED)
    .map(
      freight =>
        `${freight.alias} (${freight.origin} ${displayVersion(
          freight,
        )}, created ${freight.createdAt})`,
    );
  const sole = matches.find(
    ({ origin }) => matches.filter(it => it.origin === origin).length === 1,
  );
  return `${name} is ambiguous. It matches ${listed.join(', ')}${
    matches.length > MAX_LISTED ? ' and older versions' : ''
  }. Use an alias${
    sole ? `, or add the origin, as in ${sole.origin}@${name}` : ''
  }.`;
}

async function hint(
  store: FreightNameStore,
  pipelineId: string,
  name: string,
): Promise<string> {
  const { items } = await store.listFreight(pipelineId, {
    limit: MAX_CANDIDATES,
  });
  const versions = [
    ...new Set(
      items.map(freight =>
        WITH_ORIGIN.test(name)
          ? `${freight.origin}@${freightVersion(freight)}`
          : freightVersion(freight),
      ),
    ),
  ];
  const newest = versions.slice(0, MAX_LISTED).join(', ');
  return (
    didYouMean(name, [...versions, ...items.map(({ alias }) => alias)]) ||
    (newest && ` Newest versions: ${newest}.`)
  );
}
