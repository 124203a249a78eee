import {
  OTHER_CHANGE,
  targetHealth,
  versionScorer,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  createConditionSource,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import {
  aboutOtherVersion,
  fluxAliases,
  pickSet,
  withSharedSystem,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { clusterName } from '../cluster/errors';
import { assertMovedCheckOwned, checkReport } from '../gitops/healthCheck';
import {
  needsObject,
  notFound,
  revisionFromField,
  seenAt,
  suspectedAt,
} from '../watch/objects';
import { Watches } from '../watch/Watches';
import { toInventory, withWorkloads } from './workloads';
import { ToolWorkloads } from '../workloads/ToolWorkloads';
import { ignoreTerminal } from './chain';
import { FLUX_KINDS, fluxFields } from './objects';
import {
  FluxState,
  VERSION_IN_VALUES,
  watchedFlux,
  withOwnership,
} from './state';

const schema = z.strictObject({
  ...fluxFields,
  revisionFrom: revisionFromField(
    new RegExp(
      `^(revision|originRevision|app-version|oci-digest)$|${VERSION_IN_VALUES.source}`,
    ),
    'must be revision, originRevision, app-version, oci-digest, or a path such as values.image.tag that ends in tag, version or digest',
  ),
  promoted: z
    .strictObject({
      revisions: z.array(z.string()).optional(),
      reportAs: z.string().optional(),
      isMoved: z.boolean().optional(),
      /** Helm's attempt, if it had failed when the step ended. */
      attempt: z.string().optional(),
      /** The version is in the `spec` of the Kustomization. */
      hasParent: z.boolean().optional(),
    })
    .optional()
    .describe(
      'Set by steps: the condition is Unknown while another revision is deployed.',
    ),
});

const CHART_ONLY =
  'The condition reports only the chart. Set its revisionFrom to the value that has the version, such as values.image.tag.';

export type FluxConditionConfig = z.output<typeof schema>;

export function fluxCondition(watches: Watches, workloads?: ToolWorkloads) {
  const source = createConditionSource({
    uses: 'flux',
    description:
      'The readiness and deployed revision of a Flux Kustomization or HelmRelease.',
    schema,
    needs: place => needsObject(place),
    reportsDeployments: true,
    async probe(context) {
      const { kind } = context.config;
      await assertMovedCheckOwned(context, kind, async () => {
        const cluster = await watches.clusters.connect(context, context.config);
        return cluster.get(FLUX_KINDS[kind], context.config.name);
      });
      const { config } = context;
      const read = (place: object = {}) =>
        watches.read(
          { ...context, config: { ...config, ...place } },
          watchedFlux(kind),
        );
      const own: FluxState = (await read()) ?? {
        report: notFound(kind, config),
      };
      const parent =
        own.parent &&
        (config.promoted ? config.promoted.hasParent : own.variables?.length)
          ? await read(own.parent).catch(ignoreTerminal)
          : undefined;
      const state = withOwnership(withParent(own, parent, context), context);
      const report = config.promoted
        ? checkReport(promotedReport(state, config))
        : fluxReport(state, config);
      const reading =
        own.inventory &&
        (await workloads?.read(toInventory(own.inventory), context));
      return reading ? withWorkloads(report, reading, context, own) : report;
    },
  });
  return withSharedSystem(clusterName, source);
}

/**
 * Withholds the success of a Kustomization that has applied a commit before its parent has.
 * Both start at the same time, so it may have used the variables of the previous commit.
 */
function withParent(
  own: FluxState,
  parent: FluxState | undefined,
  { config, freight = [] }: SourceContext<FluxConditionConfig>,
): FluxState {
  const { report, applied, source, variables = [] } = own;
  const isAhead =
    report.status === 'True' &&
    parent &&
    (parent.source ?? source) === source &&
    (parent.checking ?? parent.applied?.revision) !== applied?.revision;
  if (!isAhead) {
    return own;
  }
  const [promoted] = freight;
  if (
    config.promoted ||
    (promoted && variables.some(it => versionScorer(it)(promoted)))
  ) {
    // It is healthy with the promoted version. Report that without a revision,
    // because the new commit may name another version.
    return { report };
  }
  const message = `Waiting for its parent to apply ${applied?.revision}. ${parent.report.message}`;
  return {
    report: {
      status: 'Unknown',
      reason: 'AwaitingParent',
      message,
      diagnosis: { ...report.diagnosis, health: 'healthy' },
      provisional: true,
    },
  };
}

export function fluxReport(
  { report, deployed, isShared }: FluxState,
  config: FluxConditionConfig,
): ConditionReport {
  if (!deployed) {
    return report;
  }
  const { phase, revisions, isOriginUnknown, applied } = deployed;
  const chartOnly =
    config.kind === 'HelmRelease' &&
    config.revisionFrom === 'revision' &&
    CHART_ONLY;
  const details = pickSet({
    applied,
    diagnosis: pickSet({ ...deployed.diagnosis, chartOnly }),
  });
  const suspect = (suspects: string[]) => ({
    ...report,
    deployment: { ...suspectedAt(config, suspects), ...details },
  });
  const fields = [config.revisionFrom].flat();
  const found = fields.flatMap(from => revisions[from] ?? []);
  const missing = fields.find(from => !revisions[from]);
  const aliases = fluxAliases(revisions.revision, revisions.originRevision);
  if (
    phase === 'Failed' &&
    (isShared || isOriginUnknown) &&
    fields.length > 0
  ) {
    const suspects = [
      revisions.revision ?? [],
      found,
      Object.values(aliases ?? {}),
    ].flat();
    return suspect(suspects);
  }
  // A failure lists only the revisions that are not running yet.
  if (!missing || (phase === 'Failed' && found.length > 0)) {
    return {
      ...report,
      deployment: { ...seenAt(config, phase, found), aliases, ...details },
    };
  }
  if (phase === 'Failed' && revisions.revision) {
    return suspect([revisions.revision]);
  }
  return phase === 'Succeeded'
    ? aboutOtherVersion(
        report,
        'RevisionUnclear',
        `${config.kind} ${
          config.name
        } has no ${missing}. Set revisionFrom to one of: ${Object.keys(
          revisions,
        ).join(', ')}.`,
      )
    : report;
}

/**
 * Builds the report for a step's health check. The promoted revision was
 * applied, so a failure to apply belongs to another revision and is not reported.
 */
export function promotedReport(
  { report, applied, deployed, isUntouched, attempt }: FluxState,
  config: FluxConditionConfig,
): ConditionReport {
  const { revisions: promoted = [], reportAs } = config.promoted ?? {};
  const isUnhealthy = targetHealth(report) === 'unhealthy';
  if (!applied || (report.provisional && !isUnhealthy)) {
    return report;
  }
  const running = [config.revisionFrom]
    .flat()
    .flatMap(from => applied[from] ?? []);
  const isExact = promoted.every(revision => running.includes(revision));
  if (isUnhealthy && attempt !== config.promoted?.attempt) {
    // Helm's failed attempt has other values than the step applied. If the promoted revisions are
    // unchanged, the failure belongs to another change. A new version is reported by its own step.
    return isExact && promoted.length > 0
      ? { ...report, reason: OTHER_CHANGE }
      : report;
  }
  const revisions = reportAs ? [reportAs] : running;
  // Another component's failure does not undo a deployment.
  const hasFailed = isUnhealthy && deployed && !report.diagnosis?.shared;
  return {
    ...(isUntouched && promoted.length > 0
      ? {
          status: 'True',
          reason: 'LaterRevisionFailed',
          message: `${applied.revision} is still running. ${report.message}`,
          diagnosis: report.diagnosis,
        }
      : report),
    deployment: {
      ...seenAt(config, hasFailed ? 'Failed' : 'Succeeded', revisions),
      ...(hasFailed && { applied: true }),
      ...(reportAs && { diagnosis: { assumed: true } }),
      aliases: fluxAliases(applied.revision),
    },
    // A later commit may still contain the promoted one, which the backend checks.
    ...(!isExact && { about: running.map(revision => ({ revision })) }),
  };
}
