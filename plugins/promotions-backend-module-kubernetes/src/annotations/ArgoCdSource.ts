import { ARGOCD_ANNOTATIONS as KEYS } from '@promotions/backstage-plugin-promotions-common/internal';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import {
  ApplicationInventory,
  ApplicationSummary,
} from '../argocdApi/inventory';
import {
  EntitySelection,
  isAllowedProject,
  isSelected,
  readSelection,
} from './entitySelection';
import { InstanceListing } from './InstanceListing';
import { keyOf, Member, toMember } from './member';
import { AnnotationSettings } from './settings';
import {
  Entity,
  FoundMembers,
  MemberSource,
  SourceReading,
} from './MemberSource';

const DELETION_RECHECK_MS = 10 * 60_000;

/** Finds the Applications that the annotations of the community's Argo CD plugins select. */
export class ArgoCdSource implements MemberSource {
  readonly annotations = [KEYS.name, KEYS.selector, KEYS.project];
  readonly words = { members: 'Applications', selector: KEYS.selector };
  /** Applications that are neither listed nor deleted, as when the account loses a right. */
  readonly #hidden = new Cache<true>({ ttlMs: DELETION_RECHECK_MS });

  constructor(
    readonly settings: AnnotationSettings,
    private readonly instances: ApplicationInventory[],
  ) {}

  onChange(listener: () => void): void {
    for (const instance of this.instances) {
      instance.onChange((...summaries) => {
        const [before, after] = summaries.map(it =>
          it && isAllowedProject(this.settings, it)
            ? toMember(instance, it)
            : undefined,
        );
        if (!isDeepStrictEqual(before, after)) {
          this.#hidden.delete(keyOf((before ?? after)!));
          listener();
        }
      });
    }
  }

  async read(): Promise<SourceReading> {
    const isAllowed = (it: ApplicationSummary) =>
      isAllowedProject(this.settings, it);
    const listings = await Promise.all(
      this.instances.map(it => InstanceListing.read(it, isAllowed)),
    );
    const listAllowed = ({ all }: InstanceListing) => all.filter(isAllowed);
    return {
      instances: listings.map(listing => ({
        name: listing.instance.name,
        applications: listAllowed(listing).length,
        problem:
          listing.problem ??
          (listing.all.length === 0
            ? 'Argo CD lists no Applications: it has none, or the account lacks the right "get" on applications.'
            : undefined),
      })),
      findMembers: (entity, previous) =>
        this.#findAll(entity, listings, previous),
      listUnselected: entities => {
        const selections = entities.map(entity => this.#select(entity));
        return listings.flatMap(listing => {
          const named = new Set(selections.flatMap(s => listing.findNamed(s)));
          return listAllowed(listing)
            .filter(it => !named.has(it))
            .map(({ namespace, name }) => ({
              instance: listing.instance.name,
              namespace,
              name,
              url: listing.instance.urlOf({ namespace, name }),
            }));
        });
      },
    };
  }

  #select(entity: Entity): EntitySelection {
    return readSelection(entity, this.settings, this.instances);
  }

  async #findAll(
    entity: Entity,
    listings: InstanceListing[],
    previous: Member[],
  ): Promise<FoundMembers> {
    const selection = this.#select(entity);
    const searched = listings.filter(({ instance }) =>
      selection.instances.includes(instance),
    );
    const own = previous.filter(it => !it.selector);
    const members: Member[] = [];
    for (const listing of searched) {
      members.push(...(await this.#findMembers(listing, selection, own)));
    }
    const problems = [
      ...selection.problems,
      ...explainOmissions(searched, selection, members.length),
    ];
    return { members, problems };
  }

  /** An Application that is no longer listed stays until Argo CD confirms its deletion. */
  async #findMembers(
    listing: InstanceListing,
    selection: EntitySelection,
    previous: Member[],
  ): Promise<Member[]> {
    const { instance } = listing;
    const members: Member[] = listing
      .findNamed(selection)
      .filter(it => isSelected(selection, it))
      .map(application => {
        const member = toMember(instance, application);
        const last = previous.find(it => keyOf(it) === keyOf(member));
        // The images can be unknown during a sync.
        const { repositories, hasOneTag } = { ...last, ...member };
        return { ...member, repositories, hasOneTag, stage: last?.stage };
      });
    for (const last of previous) {
      const isMissing =
        last.instance === instance.name &&
        !listing.has(last) &&
        isSelected(selection, last);
      if (isMissing && !(await this.#isDeleted(listing, last))) {
        members.push({ ...last, cluster: instance.cluster });
      }
    }
    return members;
  }

  async #isDeleted({ instance, problem }: InstanceListing, member: Member) {
    if (problem || this.#hidden.get(keyOf(member))) {
      return false;
    }
    // After an error, the next generation tries again.
    const isDeleted = await instance.isDeleted(member).catch(() => undefined);
    if (isDeleted === false) {
      this.#hidden.set(keyOf(member), true);
    }
    return isDeleted;
  }

  urlOf({ instance, namespace, name }: Member): string | undefined {
    return this.instances
      .find(it => it.name === instance)
      ?.urlOf({ namespace, name });
  }
}

const MAX_LISTED_REFUSALS = 10;

function explainOmissions(
  listings: InstanceListing[],
  selection: EntitySelection,
  found: number,
): string[] {
  const refusals = listings
    .flatMap(listing => listing.findNamed(selection))
    .flatMap(application => {
      const refusal = selection.findRefusal(application);
      return refusal ? `${application.name} is excluded. ${refusal}` : [];
    });
  if (found > 0 || refusals.length > 0) {
    return refusals.slice(0, MAX_LISTED_REFUSALS);
  }
  const subject = selection.name
    ? `named ${selection.name}`
    : `that matches ${KEYS.selector}`;
  return listings.map(({ instance, problem }) =>
    problem
      ? `Instance ${instance.name} cannot be read.`
      : `Instance ${instance.name} lists no Application ${subject}. Check the annotation, and the account's rights in Argo CD.`,
  );
}
