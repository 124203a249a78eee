import {
  annotationOf,
  ARGOCD_ANNOTATIONS as KEYS,
  IMAGE_ANNOTATION,
  refOf,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  Cache,
  GeneratedSpec,
  Generation,
  PipelineGenerator,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { isDeepStrictEqual } from 'node:util';
import {
  ApplicationInventory,
  ApplicationSummary,
} from '../argocdApi/inventory';
import { assignStages, ONLY_STAGE } from './assignStages';
import { buildStage } from './buildStage';
import { chooseImage } from './chooseImage';
import {
  EntitySelection,
  isAllowedProject,
  isSelected,
  readSelection,
} from './entitySelection';
import { InstanceListing } from './InstanceListing';
import { keyOf, Member, toMember } from './member';
import { AnnotationSettings, SETTINGS_KEY } from './settings';

type Entity = Record<string, unknown>;

/** A stage can have 100 conditions, and a wide selector must not watch the whole company. */
const MAX_APPLICATIONS = 100;
const DELETION_RECHECK_MS = 10 * 60_000;

/** Generates external stages from the annotations of the community's Argo CD plugins. */
export class AnnotationGenerator implements PipelineGenerator<Member[]> {
  readonly annotations = [KEYS.name, KEYS.selector, KEYS.project];
  readonly notify: boolean;
  /** Applications that are neither listed nor deleted, as when the account loses a right. */
  readonly #hidden = new Cache<true>({ ttlMs: DELETION_RECHECK_MS });

  constructor(
    private readonly settings: AnnotationSettings,
    private readonly instances: ApplicationInventory[],
  ) {
    this.notify = settings.notify;
  }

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

  async read(): Promise<Generation<Member[]>> {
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
            ? 'Argo CD lists no Applications. Check that the account has the right "get" on applications.'
            : undefined),
      })),
      generate: (entity, previous = []) =>
        this.#generate(entity, listings, previous),
      listUnselected: entities => {
        const selections = entities.map(entity => this.#select(entity));
        return listings.flatMap(listing => {
          const named = new Set(selections.flatMap(s => listing.findNamed(s)));
          return listAllowed(listing)
            .filter(it => !named.has(it))
            .map(it => this.#describe(listing.instance.name, it));
        });
      },
    };
  }

  #select(entity: Entity): EntitySelection {
    return readSelection(entity, this.settings, this.instances);
  }

  async #generate(
    entity: Entity,
    listings: InstanceListing[],
    previous: Member[],
  ): Promise<GeneratedSpec<Member[]>> {
    const selection = this.#select(entity);
    const searched = listings.filter(({ instance }) =>
      selection.instances.includes(instance),
    );
    const found: Member[] = [];
    for (const listing of searched) {
      found.push(...(await this.#findMembers(listing, selection, previous)));
    }
    const problems = [
      ...selection.problems,
      ...explainOmissions(searched, selection, found.length),
    ];
    found.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
    const component = refOf(entity).split('/')[1];
    const members = assignStages(found, this.settings.stages, component);
    const staged = members.filter(({ stage }) => stage);
    if (staged.length > MAX_APPLICATIONS) {
      const problem = `Its stages have ${staged.length} Applications, and the limit is ${MAX_APPLICATIONS}. Use a narrower ${KEYS.selector}.`;
      return { problems: [problem], unmatched: [] };
    }
    const { repositories, problem } = chooseImage(
      staged,
      component,
      annotationOf(entity, IMAGE_ANNOTATION)?.trim(),
    );
    const order = [...this.settings.stages.map(it => it.name), ONLY_STAGE];
    const stages = [...new Set(order)].flatMap(name => {
      const own = members.filter(({ stage }) => stage === name);
      return own.length > 0 ? buildStage(name, own, repositories) : [];
    });
    return {
      ...(stages.length > 0 && { spec: { stages }, state: staged }),
      problems: problems.concat(problem ?? []),
      unmatched: members
        .filter(({ stage }) => !stage)
        .slice(0, MAX_APPLICATIONS)
        .map(member => ({
          ...this.#describe(member.instance, member),
          reason: `It is named like a preview, or its name, labels and destination match no single stage. If it belongs to a stage, an administrator can replace the default table with ${SETTINGS_KEY}.stages.`,
        })),
    };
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

  #describe(instance: string, { namespace, name }: ApplicationSummary) {
    const url = this.instances
      .find(it => it.name === instance)
      ?.urlOf({ namespace, name });
    return { instance, namespace, name, url };
  }
}

const MAX_LISTED_REFUSALS = 10;

/** Only administrators see this, because it names Applications that the entity may not read. */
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
