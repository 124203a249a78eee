import {
  ApplicationInventory,
  ApplicationSummary,
  SummaryFilter,
} from '../argocdApi/inventory';
import { EntitySelection } from './entitySelection';

/** One list of an instance's Applications, indexed so that an entity need not scan it. */
export class InstanceListing {
  /** By name, and by `key=value` of each label. */
  readonly #index = new Map<string, ApplicationSummary[]>();

  /** @param problem - why the instance cannot be read */
  private constructor(
    readonly instance: ApplicationInventory,
    readonly all: ApplicationSummary[],
    readonly problem?: string,
  ) {
    for (const application of all) {
      const labels = Object.entries(application.labels).map(it => it.join('='));
      for (const key of [application.name, ...labels]) {
        const entries = this.#index.get(key) ?? [];
        entries.push(application);
        this.#index.set(key, entries);
      }
    }
  }

  static read(
    instance: ApplicationInventory,
    needsImages: SummaryFilter,
  ): Promise<InstanceListing> {
    return instance.list(needsImages).then(
      all => new InstanceListing(instance, all),
      error => new InstanceListing(instance, [], error.message),
    );
  }

  has({ namespace, name }: ApplicationSummary): boolean {
    return this.#find(name).some(it => it.namespace === namespace);
  }

  /** Returns the Applications that the name or the selector matches. */
  findNamed(selection: EntitySelection): ApplicationSummary[] {
    const { instances, name = '', requirements = [] } = selection;
    if (!instances.includes(this.instance)) {
      return [];
    }
    const [fewest = []] = requirements
      .map(({ key, values, isNegated }) =>
        values && !isNegated
          ? values.flatMap(value => this.#find(`${key}=${value}`))
          : this.all,
      )
      .sort((a, b) => a.length - b.length);
    return [...new Set([...this.#find(name), ...fewest])].filter(
      selection.matches,
    );
  }

  #find(key: string): ApplicationSummary[] {
    return this.#index.get(key) ?? [];
  }
}
