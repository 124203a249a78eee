import { KUBERNETES_ANNOTATIONS as KEYS } from '@promotions/backstage-plugin-promotions-common/internal';
import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import { isLongRunning } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { Clusters } from '../cluster';
import { parseSelector } from '../watch/labelSelector';
import { MAX_WORKLOADS } from '../workloads/condition';
import { WorkloadState } from '../workloads/state';
import { WorkloadReader } from '../workloads/WorkloadReader';
import { STAGE_LABEL } from './assignStages';
import { ClusterListing, hasWildcard, listCluster } from './ClusterListing';
import { describeImages, keyOf, Member } from './member';
import {
  Entity,
  FoundMembers,
  MemberSource,
  SourceReading,
} from './MemberSource';
import {
  StageTable,
  WORKLOAD_SETTINGS_KEY,
  WorkloadSettings,
} from './settings';
import {
  isAllowedPlace,
  readWorkloadSelection,
  WorkloadSelection,
} from './workloadSelection';

const MAX_LISTED_REFUSALS = 10;

/**
 * How long a member is kept after its workloads were deleted. Dropping it at once would leave
 * a green board after production is uninstalled. Keeping it forever would show retired stages.
 */
const KEEP_MISSING_MS = 24 * 60 * 60_000;

/** Finds what the annotations of the Kubernetes plugin select. The workloads of one namespace are one member. */
export class KubernetesSource implements MemberSource {
  readonly annotations = [KEYS.id, KEYS.selector];
  readonly words = { members: 'namespaces', selector: KEYS.selector };
  /** The labels that the table of stages reads. */
  readonly #tableLabels: string[];
  /** The labels that entities select by. Others, such as a chart's version, change with each release. */
  readonly #selectorLabels = new Set<string>([KEYS.id]);
  #listener?: () => void;
  #lastNames: string[] = [];

  constructor(
    readonly settings: WorkloadSettings,
    table: StageTable,
    private readonly clusters: Pick<Clusters, 'listNames'>,
    private readonly reader: WorkloadReader,
  ) {
    this.#tableLabels = table.rows
      .flatMap(({ selector = '' }) => parseSelector(selector) ?? [])
      .map(it => it.key);
  }

  onChange(listener: () => void): void {
    this.#listener = listener;
  }

  async read(): Promise<SourceReading> {
    const { names, problem } = await this.#listClusters();
    const { namespaces } = this.settings;
    const listings = await Promise.all(
      names.map(cluster =>
        listCluster(
          this.reader,
          { cluster, namespaces },
          {
            onChange: (before, after) => this.#notify(cluster, before, after),
          },
        ),
      ),
    );
    const listAllowed = ({ cluster, all }: ClusterListing) =>
      all.filter(({ namespace }) =>
        isAllowedPlace(this.settings, { cluster, namespace }),
      );
    return {
      instances: [
        ...listings.map(it => ({
          name: it.cluster,
          applications: listAllowed(it).length,
          problem: it.problem,
        })),
        ...(problem
          ? [
              {
                name: this.settings.clusters.join(', '),
                applications: 0,
                problem,
              },
            ]
          : []),
      ].map(it => ({ ...it, isCluster: true })),
      findMembers: async (entity, previous) =>
        this.#findMembers(entity, listings, previous, problem !== undefined),
      listUnselected: entities =>
        listings.flatMap(listing => {
          const selected = new Set(
            entities
              .map(it => readWorkloadSelection(it, this.settings))
              .flatMap(it =>
                typeof it === 'string' ? [] : listMatches(listing, it),
              ),
          );
          return listAllowed(listing)
            .filter(it => !selected.has(it))
            .map(({ kind, namespace, name }) => ({
              instance: listing.cluster,
              namespace,
              name: `${kind} ${name}`,
            }));
        }),
    };
  }

  /**
   * Lists the clusters that the configured patterns select. A name without a wildcard is included
   * even if Backstage does not list it, so that its first request reports a misspelling.
   */
  async #listClusters() {
    const { clusters: patterns } = this.settings;
    let problem: string | undefined;
    try {
      this.#lastNames = await this.clusters.listNames();
    } catch (error) {
      problem = `The clusters of Backstage's Kubernetes plugin cannot be listed. ${
        (error as Error).message
      }`;
    }
    const names = [
      ...new Set([
        ...this.#lastNames.filter(name =>
          patterns.some(it => matchesGlob(it, name)),
        ),
        ...patterns.filter(it => !hasWildcard(it)),
      ]),
    ];
    if (names.length === 0) {
      problem ??= `No cluster of Backstage's Kubernetes plugin matches ${WORKLOAD_SETTINGS_KEY}.clusters.`;
    }
    return { names, problem };
  }

  #findMembers(
    entity: Entity,
    listings: ClusterListing[],
    previous: Member[],
    mayLackClusters: boolean,
  ): FoundMembers {
    const selection = readWorkloadSelection(entity, this.settings);
    if (typeof selection === 'string') {
      return { members: [], problems: [selection] };
    }
    const { selector, requirements } = selection;
    requirements.forEach(({ key }) => this.#selectorLabels.add(key));
    const { groups, refusals } = groupByNamespace(listings, selection);
    const crowded = groups.find(it => it.workloads.length > MAX_WORKLOADS);
    if (crowded) {
      const { cluster, namespace, workloads } = crowded;
      const problem = `It selects ${workloads.length} workloads in namespace ${namespace} of cluster ${cluster}, and the limit is ${MAX_WORKLOADS}. Use a narrower ${KEYS.selector}.`;
      return { members: [], problems: [problem] };
    }
    const own = previous.filter(it => it.selector);
    const found = groups.flatMap(splitByStageLabel).map(group => {
      const member = this.#toMember(group, selector);
      return {
        ...member,
        stage: own.find(it => keyOf(it) === keyOf(member))?.stage,
      };
    });
    const unlisted = own
      .filter(it => !found.some(other => keyOf(other) === keyOf(it)))
      .filter(
        it =>
          it.selector!.startsWith(selector) &&
          selection.includes(it) &&
          !selection.findRefusal(it),
      )
      .flatMap(it => {
        const listing = listings.find(({ cluster }) => cluster === it.cluster);
        // Only a complete list shows that workloads were deleted.
        if (
          listing
            ? !listing.isComplete(it.namespace, it.kinds)
            : mayLackClusters
        ) {
          return it;
        }
        // Backstage omits a cluster from its list after one failed DNS lookup, so that counts as missing too.
        const { missingSince = new Date().toISOString() } = it;
        const isRegrouped = found.some(
          other =>
            other.cluster === it.cluster &&
            other.namespace === it.namespace &&
            (other.selector === selector || it.selector === selector),
        );
        return !isRegrouped &&
          Date.now() - Date.parse(missingSince) < KEEP_MISSING_MS
          ? { ...it, missingSince }
          : [];
      });
    const members = [...found, ...unlisted];
    const problems =
      members.length + refusals.length > 0
        ? refusals
        : [explainNone(listings, selection, this.settings)];
    return { members, problems: problems.slice(0, MAX_LISTED_REFUSALS) };
  }

  #toMember(
    { cluster, namespace, workloads, label }: Group,
    selector: string,
  ): Member {
    const running = workloads.filter(it => isLongRunning(it.kind));
    const main = running.length > 0 ? running : workloads;
    const { repositories: initRepositories } = describeImages(
      main.flatMap(it => it.initImages ?? []),
    );
    const labels = workloads
      .flatMap(it => Object.entries(it.labels))
      .filter(([key]) => this.#isTableLabel(key))
      .sort();
    return {
      instance: cluster,
      cluster,
      namespace,
      name: label ? `${namespace}-${label.value}` : namespace,
      project: '',
      selector: label ? `${selector},${label.key}=${label.value}` : selector,
      kinds: [...new Set(workloads.map(it => it.kind))].sort(),
      // A label counts unless the workloads disagree about it.
      labels: Object.fromEntries(
        labels.filter(([key, value]) =>
          labels.every(it => it[0] !== key || it[1] === value),
        ),
      ),
      destination: { name: cluster, namespace },
      ...describeImages(main.flatMap(it => it.images)),
      ...(initRepositories?.length && { initRepositories }),
    };
  }

  #isTableLabel(key: string): boolean {
    return STAGE_LABEL.test(key) || this.#tableLabels.includes(key);
  }

  /**
   * Calls the listener if a workload changed in a way that affects generation. Ignores
   * new tags and replica counts, because each call plans all pipelines again.
   */
  #notify(cluster: string, ...states: Array<WorkloadState | undefined>) {
    const [before, after] = states.map(it => {
      if (
        !it ||
        it.isDeleting ||
        !isAllowedPlace(this.settings, { ...it, cluster })
      ) {
        return undefined;
      }
      const labels = Object.entries(it.labels).filter(
        ([key]) => this.#selectorLabels.has(key) || this.#isTableLabel(key),
      );
      return [
        labels,
        it.entityRef,
        describeImages(it.images),
        describeImages(it.initImages ?? []),
      ];
    });
    if (!isDeepStrictEqual(before, after)) {
      this.#listener?.();
    }
  }
}

interface Group {
  cluster: string;
  namespace: string;
  workloads: WorkloadState[];
  /** The label that tells it apart from other groups of its namespace. */
  label?: { key: string; value: string };
}

/** Splits a namespace whose workloads all have a label such as `environment`, with different values. */
function splitByStageLabel(group: Group): Group[] {
  const { workloads } = group;
  const listValues = (key: string) => [
    ...new Set(workloads.map(it => it.labels[key])),
  ];
  const key = Object.keys(workloads[0].labels).find(
    it =>
      STAGE_LABEL.test(it) &&
      listValues(it).length > 1 &&
      listValues(it).every(Boolean),
  );
  return key
    ? listValues(key).map(value => ({
        ...group,
        workloads: workloads.filter(it => it.labels[key] === value),
        label: { key, value },
      }))
    : [group];
}

function listMatches(
  { cluster, index }: ClusterListing,
  selection: WorkloadSelection,
) {
  return index
    .select(selection.requirements)
    .filter(({ namespace }) => selection.includes({ cluster, namespace }));
}

function groupByNamespace(
  listings: ClusterListing[],
  selection: WorkloadSelection,
) {
  const groups = new Map<string, Group>();
  const refusals: string[] = [];
  for (const listing of listings) {
    const { cluster } = listing;
    for (const workload of listMatches(listing, selection)) {
      const { kind, namespace, name } = workload;
      const refusal = selection.findRefusal({ cluster, namespace }, workload);
      if (refusal) {
        refusals.push(
          `${kind} ${namespace}/${name} in cluster ${cluster} is excluded. ${refusal}`,
        );
      } else {
        const key = `${cluster}/${namespace}`;
        const group = groups.get(key) ?? { cluster, namespace, workloads: [] };
        group.workloads.push(workload);
        groups.set(key, group);
      }
    }
  }
  return { groups: [...groups.values()], refusals };
}

function explainNone(
  listings: ClusterListing[],
  { selector, includes }: WorkloadSelection,
  { locator }: WorkloadSettings,
): string {
  const searched = listings.filter(({ cluster }) => includes({ cluster }));
  if (searched.length === 0 && listings.length > 0) {
    return locator === 'catalogRelation'
      ? `It depends on no Resource that is named like a cluster in ${WORKLOAD_SETTINGS_KEY}.clusters. Add one to spec.dependsOn.`
      : `${KEYS.cluster} names a cluster that ${WORKLOAD_SETTINGS_KEY}.clusters does not list.`;
  }
  const unread = searched
    .filter(it => it.problem)
    .map(it => `Cluster ${it.cluster} cannot be read completely.`);
  return [
    ...unread,
    `No workload matches ${selector}.`,
    unread.length < searched.length &&
      'Check the annotations, and the labels of the workloads themselves: those of their pods are not enough.',
    searched.some(it => it.mayLackRollouts) &&
      'If it has a Rollout, let the account get, list and watch rollouts.',
  ]
    .filter(Boolean)
    .join(' ');
}
