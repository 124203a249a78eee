import {
  createConditionSource,
  isTerminal,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import {
  withClosedWindow,
  withSharedSystem,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { ClusterError } from '../cluster';
import { clusterName } from '../cluster/errors';
import { assertMovedCheckOwned, checkReport } from '../gitops/healthCheck';
import { notFound, ObjectLocation } from '../watch/objects';
import { Watches } from '../watch/Watches';
import { APPLICATIONS, REFRESH } from './application';
import { combine, Match } from './combine';
import { reminder, REMINDER_INTERVAL_MS } from './reminder';
import { applicationReport, ReportConfig, reportFields } from './report';
import {
  assertMatches,
  NAME_OR_SELECTOR,
  needsSelection,
  selectionFields,
} from './selection';
import { probeSelected } from './selectorCheck';
import { ApplicationState, WATCHED_APPLICATIONS } from './state';
import { isWindowClosed } from './syncWindows';
import { applicationUrl, ArgoCdAddress } from './urls';

/** A refresh that is due later is left to a later probe. */
const MAX_WAIT_MS = 1000;

export function argoCdCondition(
  watches: Watches,
  addresses: ArgoCdAddress[] = [],
) {
  const source = createConditionSource({
    uses: 'argocd',
    description: 'The health and deployed revisions of Argo CD Applications.',
    schema: z
      .strictObject({ ...selectionFields, ...reportFields })
      .refine(...NAME_OR_SELECTOR),
    needs: config => needsSelection(config),
    reportsDeployments: true,
    async probe(context) {
      const { name, selector = '', ...config } = context.config;
      const probe = async (
        item: string,
        promoted = config.promoted,
      ): Promise<Match> => {
        const one = { ...config, name: item, promoted };
        const match = await probeOne(watches, { ...context, config: one });
        if (promoted?.isMember) {
          delete match.report.deployment;
        }
        const url = applicationUrl(addresses, one);
        return url ? { ...match, report: { ...match.report, url } } : match;
      };
      if (name) {
        const { report } = await probe(name);
        return config.promoted ? checkReport(report) : report;
      }
      const names = await watches.select(
        { ...context, config: { ...config, selector } },
        WATCHED_APPLICATIONS,
      );
      assertMatches(context.config, names.length);
      return config.promoted
        ? probeSelected(names, config.promoted, context.target?.name, probe)
        : combine(await Promise.all(names.map(item => probe(item))));
    },
  });
  return withSharedSystem(clusterName, source);
}

async function probeOne(
  watches: Watches,
  context: SourceContext<ReportConfig>,
): Promise<Match> {
  await assertMovedCheckOwned(
    watches.clusters,
    context,
    'Application',
    APPLICATIONS,
  );
  const seen = await watches.read(context, WATCHED_APPLICATIONS);
  if (!seen) {
    return { report: notFound('Application', context.config), origin: '' };
  }
  await refreshIfUndecided(watches, context, seen);
  const state = await withSyncWindow(watches, context, seen);
  const { config, freight } = context;
  return {
    report: applicationReport(state, config, freight),
    target: state.target,
    origin: JSON.stringify(
      state.applied?.sources.map(({ repoURL, chart }) => [repoURL, chart]),
    ),
  };
}

/** Names a closed window that blocks the automated sync. */
async function withSyncWindow(
  { clusters }: Watches,
  context: SourceContext<ReportConfig>,
  state: ApplicationState,
): Promise<ApplicationState> {
  const { config, logger } = context;
  // A step registers its check after the promoted revision has been synced.
  if (!state.unsynced || config.promoted) {
    return state;
  }
  // Reading the Application needed a grant. Argo CD's own namespace needs none,
  // because the report reveals only whether that Application's window is closed.
  const namespace = state.unsynced.controllerNamespace || config.namespace;
  const cluster = clusters.configured({ ...config, namespace }, context.signal);
  const isClosed = await isWindowClosed(cluster, state.unsynced).catch(
    error => {
      // Conditions must also work with a role that cannot read AppProjects.
      logger.debug(`Cannot check the sync windows of ${config.name}. ${error}`);
    },
  );
  return isClosed ? withClosedWindow(state) : state;
}

/** Saves waiting for Argo CD's next periodic comparison, which takes minutes. */
async function refreshIfUndecided(
  { clusters }: Watches,
  context: SourceContext<ObjectLocation>,
  { undecidedUntil, isRefreshing }: ApplicationState,
) {
  if (!undecidedUntil) {
    return;
  }
  const { config, signal, logger } = context;
  const dueAt =
    Date.parse(undecidedUntil) + (isRefreshing ? REMINDER_INTERVAL_MS : 0);
  const waitMs = dueAt - Date.now();
  if (waitMs > MAX_WAIT_MS) {
    return;
  }
  await sleep(Math.max(0, waitMs), undefined, { signal });
  const cluster = await clusters.connect(context, config);
  try {
    await cluster.patch(APPLICATIONS, config.name, {
      metadata: {
        annotations: isRefreshing ? reminder() : { [REFRESH]: 'normal' },
      },
    });
  } catch (error) {
    // Conditions must also work with a read-only role or grant.
    if (!(error instanceof ClusterError || isTerminal(error))) {
      throw error;
    }
    logger.debug(`Cannot refresh Application ${config.name}. ${error}`);
  }
}
