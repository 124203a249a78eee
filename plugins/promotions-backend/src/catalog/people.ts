import { Entity } from '@backstage/catalog-model';
import { ServiceUnavailableError } from '@backstage/errors';
import { ApprovalGate } from '@promotions/backstage-plugin-promotions-common';
import { PeopleDirectory } from '@promotions/backstage-plugin-promotions-common/internal';
import { People } from '../engine/administration/rules';
import { ownersOf } from '../permissions/resources';
import { CatalogPeopleOptions, PeopleCache } from './PeopleCache';

/** Maximum nesting depth of groups. */
const MAX_DEPTH = 20;
/** Limits on the groups and members that one pipeline's gates resolve to. */
const MAX_GROUPS = 1_000;
const MAX_MEMBERS = 50_000;

const EMPTY_DIRECTORY: PeopleDirectory = {
  owners: [],
  members: {},
  unknownUsers: [],
};

/**
 * Resolves users and groups from the catalog. If that fails, the directory is
 * marked `unavailable`, so that it is not mistaken for empty groups.
 */
export class CatalogPeople implements People {
  readonly #cache: PeopleCache;

  constructor(options: CatalogPeopleOptions) {
    this.#cache = new PeopleCache(options);
  }

  async directoryFor(
    entity: Record<string, unknown>,
    gates: readonly ApprovalGate[],
  ): Promise<PeopleDirectory> {
    const from = new Set(gates.flatMap(gate => gate.from));
    if (from.size === 0) {
      return EMPTY_DIRECTORY;
    }
    const owners = ownersOf(entity as Pick<Entity, 'relations'>);
    const named = [...from].filter(ref => ref !== 'owner');
    const refs = from.has('owner') ? [...named, ...owners] : named;
    try {
      return {
        owners,
        members: await this.#membersOf(refs.filter(isGroup)),
        unknownUsers: listAbsent(
          await this.#cache.lookUp(named.filter(isUser)),
        ),
      };
    } catch (error) {
      if (!(error instanceof ServiceUnavailableError)) {
        throw error;
      }
      return { ...EMPTY_DIRECTORY, owners, unavailable: error.message };
    }
  }

  async findUnknown(entityRefs: string[]): Promise<string[]> {
    return listAbsent(await this.#cache.lookUpLastKnown(entityRefs));
  }

  /**
   * Resolves groups breadth-first, visiting each once so that cycles terminate.
   */
  async #membersOf(groups: string[]): Promise<PeopleDirectory['members']> {
    const members: Array<[string, string[]]> = [];
    const seen = new Set(groups);
    let count = 0;
    let level = [...seen];
    for (let depth = 0; level.length > 0; depth++) {
      if (depth >= MAX_DEPTH || seen.size > MAX_GROUPS || count > MAX_MEMBERS) {
        throw new ServiceUnavailableError(
          `The approver groups are too large. The limits are ${MAX_GROUPS} groups, ${MAX_DEPTH} levels and ${MAX_MEMBERS} members in total. Use smaller groups.`,
        );
      }
      const nextLevel: string[] = [];
      for (const [group, found] of await this.#cache.lookUp(level)) {
        if (!found) {
          continue;
        }
        members.push([group, found.members]);
        count += found.members.length;
        for (const member of found.members) {
          if (isGroup(member) && !seen.has(member)) {
            seen.add(member);
            nextLevel.push(member);
          }
        }
      }
      level = nextLevel;
    }
    return Object.fromEntries(members);
  }
}

function isGroup(ref: string): boolean {
  return ref.startsWith('group:');
}

function isUser(ref: string): boolean {
  return ref.startsWith('user:');
}

function listAbsent(entities: Map<string, unknown>): string[] {
  return [...entities.keys()].filter(ref => !entities.get(ref));
}
