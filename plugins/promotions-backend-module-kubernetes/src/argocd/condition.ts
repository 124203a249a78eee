import {
  createConditionSource,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import {
  CanaryActions,
  withClosedWindow,
  withSharedSystem,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { Canaries } from '../canaries/Canaries';
import { clusterName } from '../cluster/errors';
import { assertMovedCheckOwned, checkReport } from '../gitops/healthCheck';
import { notFound, ObjectLocation } from '../watch/objects';
import { combine, Match } from './combine';
import { REMINDER_INTERVAL_MS } from './reminder';
import { applicationReport, ReportConfig, reportFields } from './report';
import {
  assertMatches,
  NAME_OR_SELECTOR,
  needsSelection,
  selectionFields,
} from './selection';
import { probeSelected } from './selectorCheck';
import { ApplicationState } from './state';
import { ArgoCdTransport, FindTransport, SelectContext } from './transport';
import { ArgoCdAddress, linkToApplication } from './urls';
import { WorkloadProbe } from './WorkloadProbe';

/** A refresh that is due later is left to a later probe. */
const MAX_WAIT_MS = 1000;

/** The readers of what an Application does not show. */
interface Details {
  canaries: Canaries;
  workloads: WorkloadProbe;
}

export function argoCdCondition(
  findTransport: FindTransport,
  addresses: ArgoCdAddress[] = [],
  {
    canaries = new Canaries(),
    workloads = new WorkloadProbe(),
  }: Partial<Details> = {},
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
      const transport = await findTransport(config.cluster);
      const base =
        addresses.find(it => it.cluster === config.cluster)?.url ??
        transport.url ??
        canaries.findUrl(config.cluster);
      const probe = async (
        item: string,
        promoted = config.promoted,
      ): Promise<Match> => {
        const one = { ...config, name: item, promoted };
        const match = await probeOne(
          transport,
          { canaries, workloads },
          {
            ...context,
            config: one,
          },
        );
        if (promoted?.isMember) {
          delete match.report.deployment;
        }
        const url = base && linkToApplication(base, one);
        return url ? { ...match, report: { ...match.report, url } } : match;
      };
      if (name) {
        const { report } = await probe(name);
        return config.promoted ? checkReport(report) : report;
      }
      const names = await selectNames(transport, {
        ...context,
        config: { ...config, selector },
      });
      assertMatches(context.config, names.length);
      return config.promoted
        ? probeSelected(names, config.promoted, context.target?.name, probe)
        : combine(await Promise.all(names.map(item => probe(item))));
    },
  });
  const actions: CanaryActions = {
    runCanaryAction: context => canaries.runCanaryAction(context),
  };
  return withSharedSystem(clusterName, { ...source, ...actions });
}

/** A restricted pipeline must not learn of the matches that it may not read. */
async function selectNames(
  transport: ArgoCdTransport,
  context: SelectContext & { config: Pick<ReportConfig, 'isRestricted'> },
): Promise<string[]> {
  const { cluster, namespace, isRestricted } = context.config;
  const names = await transport.select(context);
  if (!isRestricted) {
    return names;
  }
  const checks = await Promise.allSettled(
    names.map(name => context.outbound.cluster?.({ cluster, namespace, name })),
  );
  return names.filter((_, n) => checks[n].status === 'fulfilled');
}

async function probeOne(
  transport: ArgoCdTransport,
  { canaries, workloads }: Details,
  context: SourceContext<ReportConfig>,
): Promise<Match> {
  const { config, freight } = context;
  await assertMovedCheckOwned(context, 'Application', async () =>
    (await transport.connect(context, config)).get(config.name),
  );
  const seen = await transport.read(context);
  if (!seen) {
    return { report: notFound('Application', context.config), origin: '' };
  }
  await refreshIfUndecided(transport, context, seen);
  const state = await withSyncWindow(
    transport,
    context,
    await canaries.addTo(await workloads.addTo(seen, context), config),
  );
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
  transport: ArgoCdTransport,
  context: SourceContext<ReportConfig>,
  state: ApplicationState,
): Promise<ApplicationState> {
  const { config, logger } = context;
  // Skip a step's health check. It is registered after the promoted revision
  // has been synced, so no window can block that revision.
  if (!state.unsynced || config.promoted) {
    return state;
  }
  const isClosed = await transport
    .isWindowClosed(context, { ...state, unsynced: state.unsynced })
    .catch(error => {
      // Conditions must also work with a role that cannot read AppProjects.
      logger.debug(`Cannot check the sync windows of ${config.name}. ${error}`);
    });
  return isClosed ? withClosedWindow(state) : state;
}

/** Saves waiting for Argo CD's next periodic comparison, which takes minutes. */
async function refreshIfUndecided(
  transport: ArgoCdTransport,
  context: SourceContext<ObjectLocation>,
  state: ApplicationState,
) {
  const { undecidedUntil, isRefreshing } = state;
  if (!undecidedUntil) {
    return;
  }
  const { signal } = context;
  const dueAt =
    Date.parse(undecidedUntil) + (isRefreshing ? REMINDER_INTERVAL_MS : 0);
  const waitMs = dueAt - Date.now();
  if (waitMs > MAX_WAIT_MS) {
    return;
  }
  await sleep(Math.max(0, waitMs), undefined, { signal });
  await transport.requestComparison(context, state);
}
