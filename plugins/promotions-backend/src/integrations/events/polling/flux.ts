import { fluxOutcome } from '@promotions/backstage-plugin-promotions-node';
import { readFluxStatus } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { AWAIT_TESTS, ORIGIN_UNKNOWN } from '../formats/flux';
import { PollConfig } from '../Sender';
import { alertMetadataFor, parseAlerts } from './alerts';
import { list, NoSuchListError } from './list';

/** The relevant fields of a Kustomization or HelmRelease. */
const reconciled = z.looseObject({
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string(),
    uid: z.string().optional(),
    labels: z.record(z.string(), z.string()).default({}),
    annotations: z.record(z.string(), z.string()).default({}),
    deletionTimestamp: z.string().optional(),
    generation: z.number().optional(),
  }),
  spec: z
    .looseObject({
      postBuild: z.looseObject({}).optional(),
      sourceRef: z.looseObject({}).optional(),
    })
    .prefault({}),
  status: z
    .looseObject({ observedGeneration: z.number().optional() })
    .optional(),
});

type Reconciled = z.output<typeof reconciled>;

const KINDS = [
  {
    kind: 'Kustomization',
    group: 'kustomize.toolkit.fluxcd.io',
    path: ['v1', 'kustomizations'],
  },
  {
    kind: 'HelmRelease',
    group: 'helm.toolkit.fluxcd.io',
    path: ['v2', 'helmreleases'],
  },
] as const;

/** Prefix of the annotations that Flux adds to events. */
const ANNOTATION_PREFIX = 'event.toolkit.fluxcd.io/';

const PAGE_SIZE = '500';

/**
 * Returns the state of all Kustomizations and HelmReleases as events of the
 * notification controller, including the metadata that Alerts add.
 */
export async function pollFlux(
  pollConfig: PollConfig,
  at: string,
  signal: AbortSignal,
): Promise<unknown[]> {
  const alerts = await listAll(
    { ...pollConfig, selector: undefined },
    ['notification.toolkit.fluxcd.io', 'v1beta3', 'alerts'],
    signal,
  );
  const activeAlerts = parseAlerts(alerts ?? []);
  const events: unknown[] = [];
  let isInstalled = false;
  for (const kind of KINDS) {
    const items = await listAll(pollConfig, [kind.group, ...kind.path], signal);
    isInstalled ||= items !== undefined;
    const objects = (items ?? []).flatMap(
      it => reconciled.safeParse(it).data ?? [],
    );
    for (const item of objects.filter(it => !isAheadOfParent(it, objects))) {
      events.push(...eventsOf(item, kind, activeAlerts, at));
    }
  }
  if (!isInstalled) {
    throw new Error(
      `The cluster at ${pollConfig.url} has neither Kustomizations nor HelmReleases of Flux 2.3 or later. Check that \`url\` is the address of the Kubernetes API.`,
    );
  }
  return events;
}

/** Whether a Kustomization may have applied a commit with its previous variables. */
function isAheadOfParent(
  { metadata: { labels }, spec, status }: Reconciled,
  all: Reconciled[],
): boolean {
  return (
    Boolean(spec.postBuild?.substitute) &&
    all.some(
      parent =>
        parent.metadata.name === labels['kustomize.toolkit.fluxcd.io/name'] &&
        parent.metadata.namespace ===
          labels['kustomize.toolkit.fluxcd.io/namespace'] &&
        parent.spec.sourceRef?.name === spec.sourceRef?.name &&
        parent.status?.lastAttemptedRevision !== status?.lastAttemptedRevision,
    )
  );
}

/** Returns one event per Alert, or none if the object has nothing to report. */
function eventsOf(
  data: Reconciled,
  { kind, group }: (typeof KINDS)[number],
  alerts: ReturnType<typeof parseAlerts>,
  at: string,
): unknown[] {
  const outcome = fluxOutcome(kind, data.status);
  if (!outcome || data.metadata.deletionTimestamp) {
    return [];
  }
  const { name, namespace, uid, annotations, generation = 0 } = data.metadata;
  // Ignore a success of an earlier generation. An annotation may already name the
  // next version, which would then be reported as deployed.
  if (
    outcome.reason.endsWith('Succeeded') &&
    (data.status?.observedGeneration ?? generation) < generation
  ) {
    return [];
  }
  const annotated = Object.entries(annotations).filter(([key]) =>
    key.startsWith(ANNOTATION_PREFIX),
  );
  const isOriginUnknown =
    outcome.failed &&
    readFluxStatus(kind, data.status)?.deployment?.isOriginUnknown;
  return alertMetadataFor({ kind, ...data.metadata }, alerts).map(added => ({
    involvedObject: { kind, namespace, name, uid },
    severity: outcome.failed ? 'error' : 'info',
    reason: outcome.reason,
    message: outcome.message,
    timestamp: at,
    metadata: {
      ...Object.fromEntries(annotated),
      ...added,
      // `Ready` already includes the result of the tests.
      [AWAIT_TESTS]: 'false',
      ...(isOriginUnknown && { [ORIGIN_UNKNOWN]: 'true' }),
      ...Object.fromEntries(
        Object.entries(outcome.revisions).map(([key, value]) => [
          `${group}/${key}`,
          value,
        ]),
      ),
    },
  }));
}

/** @returns undefined if the cluster does not serve this resource type */
async function listAll(
  pollConfig: PollConfig,
  [group, version, plural]: string[],
  signal: AbortSignal,
): Promise<unknown[] | undefined> {
  const paths =
    pollConfig.namespaces.length > 0
      ? pollConfig.namespaces.map(
          namespace => `namespaces/${namespace}/${plural}`,
        )
      : [plural];
  const all: unknown[] = [];
  try {
    for (const resourcePath of paths) {
      let next: string | undefined;
      do {
        const page = await list(
          pollConfig,
          `/apis/${group}/${version}/${resourcePath}`,
          {
            limit: PAGE_SIZE,
            continue: next,
            labelSelector: pollConfig.selector,
          },
          signal,
        );
        all.push(...page.items);
        next = page.next;
      } while (next);
    }
    return all;
  } catch (error) {
    if (error instanceof NoSuchListError) {
      return undefined;
    }
    throw error;
  }
}
