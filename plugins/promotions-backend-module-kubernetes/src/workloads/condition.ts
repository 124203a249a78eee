import {
  baseName,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  createConditionSource,
  SeenDeployment,
  SourceContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  pickSet,
  withSharedSystem,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { NAME_OR_SELECTOR, needsSelection } from '../argocd/selection';
import { locationFields, objectName } from '../cluster';
import { authorize, isGranted } from '../cluster/Clusters';
import { clusterName, isRefusal } from '../cluster/errors';
import { labelSelector } from '../watch/labelSelector';
import { seenAt } from '../watch/objects';
import { combineHealth } from './combineHealth';
import { sortImages } from './images';
import { ALL_IMAGES, findImageDeployment, selectSources } from './imageVersion';
import { workloadKind } from './kinds';
import { ROLLED_OUT } from './rollout';
import { WorkloadState } from './state';
import {
  describeRefusedKinds,
  InspectedWorkload,
  listMissingKinds,
  SelectedWorkloads,
  selectLongRunning,
  toReported,
  WorkloadReader,
} from './WorkloadReader';

/**
 * Maximum number of workloads per condition. Each is stored with the condition,
 * and triggers a probe when it changes.
 */
export const MAX_WORKLOADS = 50;

const imageSource = z
  .string()
  .max(300)
  .regex(/^image:\S+$/, 'must be image:<repository>');

const schema = z
  .strictObject({
    ...locationFields,
    selector: labelSelector.optional().describe('Labels of the workloads.'),
    name: objectName
      .optional()
      .describe('Name of one workload, instead of `selector`.'),
    kind: workloadKind
      .optional()
      .describe('Kind of the workload that `name` names. Default: Deployment.'),
    revisionFrom: z
      .union([imageSource, z.array(imageSource).max(20)])
      .optional()
      .describe(
        'The images that have the version, each as `image:<repository>`. With an empty list, the workloads add only their health. Default: their only image.',
      ),
  })
  .refine(...NAME_OR_SELECTOR)
  .refine(it => it.name || !it.kind, 'takes kind only with name');

type WorkloadsConfig = z.output<typeof schema>;

type Context = SourceContext<WorkloadsConfig>;

/** The account with which a pipeline reads, and the workloads that it may see. */
export interface WorkloadAccess {
  reader: WorkloadReader;
  maySee(workload: WorkloadState): boolean | Promise<boolean>;
}

/** An alternative to a grant. */
export interface AccessRule {
  covers(config: WorkloadsConfig): boolean;
  /** @returns undefined if the pipeline's grants apply */
  findAccess(context: Context): Promise<WorkloadAccess | undefined>;
}

export function kubernetesCondition(reader: WorkloadReader, rule?: AccessRule) {
  const source = createConditionSource({
    uses: 'kubernetes',
    description: 'The health and versions of workloads, whoever deploys them.',
    schema,
    needs: config => (rule?.covers(config) ? {} : needsSelection(config)),
    reportsDeployments: true,
    async probe(context) {
      const { config } = context;
      const access =
        (await rule?.findAccess(context)) ?? (await useGrants(reader, context));
      const selected = await selectVisible(access, context);
      const { workloads } = selected;
      const unread = describeRefusedKinds(listMissingKinds(selected), config);
      if (workloads.length === 0) {
        return reportMissing(context, unread);
      }
      const all = await access.reader.inspect(
        config.cluster,
        workloads.map(it => withInitImages(it, config.revisionFrom ?? [])),
        context,
      );
      const report = buildReport(config, all, unread);
      // A Rollout that the account may not list can reject the version while
      // the other workloads are healthy, so mark the health as unchecked.
      return selected.hidesRollout
        ? { ...report, diagnosis: { ...report.diagnosis, unchecked: unread } }
        : report;
    },
  });
  return withSharedSystem(clusterName, source);
}

/**
 * Adds the init container images that `revisionFrom` names, if no main container has
 * them. For example, an init container may copy the app into a stock web server.
 */
function withInitImages(
  workload: WorkloadState,
  from: string | string[],
): WorkloadState {
  const { images, initImages = [] } = workload;
  const named = [from]
    .flat()
    .filter(it => selectSources(images, it).length === 0);
  return {
    ...workload,
    images: sortImages([...images, ...selectSources(initImages, named)]),
  };
}

async function useGrants(
  reader: WorkloadReader,
  context: Context,
): Promise<WorkloadAccess> {
  const { cluster, namespace } = context.config;
  await authorize(context, context.config);
  return {
    reader,
    maySee: ({ name }) => isGranted(context, { cluster, namespace, name }),
  };
}

/** Omits the matches that the pipeline may not see, so that it does not learn of them. */
async function selectVisible(
  { reader, maySee }: WorkloadAccess,
  context: Context,
): Promise<SelectedWorkloads> {
  const {
    cluster,
    namespace,
    name,
    selector,
    kind = 'Deployment',
  } = context.config;
  const place = { cluster, namespace };
  const get = async (...[type, named]: [typeof kind, string]) =>
    [(await reader.get(type, { ...place, name: named }, context)) ?? []].flat();
  const found = await (
    name
      ? get(kind, name).then(workloads => ({ workloads, refused: [] }))
      : reader.select({ ...place, selector }, context)
  ).catch(error => {
    throw isRefusal(error) && error.status === 403
      ? new TerminalError(describeRefusedKinds([kind], place)!)
      : error;
  });
  const keepVisible = async (all: WorkloadState[]) => {
    const checks = await Promise.all(all.map(maySee));
    return all.filter((_, n) => checks[n]);
  };
  const workloads = await keepVisible(found.workloads);
  if (workloads.length > MAX_WORKLOADS) {
    throw new TerminalError(
      `${workloads.length} workloads in namespace ${namespace} of cluster ${cluster} match the selector "${selector}". The limit is ${MAX_WORKLOADS}; use a narrower selector.`,
    );
  }
  // The Deployment that has a Rollout's template need not match the selector.
  for (const { templateOwner: owner } of [...workloads]) {
    if (
      owner &&
      !workloads.some(it => it.kind === 'Deployment' && it.name === owner)
    ) {
      workloads.push(...(await keepVisible(await get('Deployment', owner))));
    }
  }
  return { ...found, workloads };
}

function reportMissing(
  { config, isGenerated }: Context,
  unread: string | undefined,
): ConditionReport {
  const { cluster, namespace, name, selector, kind = 'Deployment' } = config;
  const subject = name
    ? `${kind} named ${name}`
    : `workload with the labels "${selector}"`;
  return {
    // A generated stage may have been retired on purpose.
    status: isGenerated ? 'Unknown' : 'False',
    reason: 'NotFound',
    message:
      `Namespace ${namespace} of cluster ${cluster} has no ${subject} that this pipeline may read. ${
        unread ?? ''
      }`.trim(),
    diagnosis: { missing: true },
  };
}

function buildReport(
  config: WorkloadsConfig,
  all: InspectedWorkload[],
  unreadKinds: string | undefined,
): ConditionReport {
  const { cluster, namespace, name, selector } = config;
  const running = selectLongRunning(all);
  const sources = [
    config.revisionFrom ?? findOnlyImage(running.length > 0 ? running : all),
  ].flat();
  const selectOwn = (among: InspectedWorkload[]) =>
    among.filter(it => selectSources(it.state.images, sources).length > 0);
  // An idle workload or a CronJob names the version only if no workload with pods does.
  const active = running.filter(it => it.seen.state !== 'idle');
  const named = [...[active, running, all].map(selectOwn), all].find(
    it => it.length > 0,
  )!;
  // The images of one chart often share their tag, and then count as one version.
  const tags = listTags(
    selectSources(
      named.flatMap(it => it.state.images),
      sources,
    ),
  );
  const own = [
    ...new Set([
      ...named,
      ...running.filter(it =>
        listTags(it.state.images).some(tag => tags.includes(tag)),
      ),
    ]),
  ];
  const report = combineHealth(all, own);
  const owner = [cluster, namespace, name ?? selector].join('/');
  const unreadWorkloads = unreadKinds ?? all.find(it => it.unread)?.unread;
  return {
    ...report,
    // Such a condition has no target whose name would say where the workloads are.
    ...(sources.length === 0 && {
      message: `In namespace ${namespace} of cluster ${cluster}: ${report.message}`,
    }),
    diagnosis: pickSet({ ...report.diagnosis, unreadWorkloads }),
    workloads: toReported(owner, all),
    deployment:
      sources.length > 0 ? findDeployment(config, own, sources) : undefined,
  };
}

function listTags(images: string[]): string[] {
  return images.flatMap(it => splitImage(it).tag ?? []);
}

function findOnlyImage(all: InspectedWorkload[]): string {
  const [only, other] = new Set(
    all
      .flatMap(it => it.state.images)
      .map(it => baseName(splitImage(it).repository)),
  );
  return only && !other ? `image:${only}` : ALL_IMAGES;
}

function findDeployment(
  config: WorkloadsConfig,
  own: InspectedWorkload[],
  sources: string[],
): SeenDeployment | undefined {
  const isRolledOut = (it: InspectedWorkload) =>
    it.health.reason === ROLLED_OUT;
  const unfailed = own.every(isRolledOut) ? 'Succeeded' : 'Started';
  const failed = own.filter(it => it.health.status === 'False');
  const phase = failed.length > 0 ? 'Failed' : unfailed;
  // After a failure, report only the workloads that failed or share a tag with one that
  // did. The others may run the version of another origin, which has not failed.
  const failingTags = listTags(failed.flatMap(it => it.state.images));
  const isAffected = (it: InspectedWorkload) =>
    failed.length === 0 ||
    failed.includes(it) ||
    listTags(it.state.images).some(tag => failingTags.includes(tag));
  const givenImages = sortImages(
    own.filter(isAffected).flatMap(it => it.state.images),
  );
  // A CronJob has no lasting pod that could confirm its image.
  const images = selectLongRunning(own).length === 0 ? [] : undefined;
  const seen = findImageDeployment({ phase, givenImages, images }, sources);
  const place = { ...config, name: own[0].state.name };
  return seen && { ...seenAt(place, phase, []), ...seen };
}
