import {
  ConditionReport,
  createConditionSource,
} from '@promotions/backstage-plugin-promotions-node';
import {
  aboutOtherVersion,
  fluxAliases,
  withSharedSystem,
} from '@promotions/backstage-plugin-promotions-node/engine';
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
import { FLUX_KINDS, fluxFields } from './objects';
import { FluxState, fluxState, VERSION_IN_VALUES } from './state';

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
    })
    .optional()
    .describe(
      'Set by steps: the condition is Unknown while another revision is deployed.',
    ),
});

export type FluxConditionConfig = z.output<typeof schema>;

export function fluxCondition(watches: Watches) {
  const source = createConditionSource({
    uses: 'flux',
    description:
      'The readiness and deployed revision of a Flux Kustomization or HelmRelease.',
    schema,
    needs: place => needsObject(place),
    reportsDeployments: true,
    async probe(context) {
      const { kind } = context.config;
      await assertMovedCheckOwned(
        watches.clusters,
        context,
        kind,
        FLUX_KINDS[kind],
      );
      const state = await watches.read(context, {
        kind: FLUX_KINDS[kind],
        stateOf: object => fluxState(kind, object),
      });
      const found = state ?? { report: notFound(kind, context.config) };
      return context.config.promoted
        ? checkReport(promotedReport(found, context.config))
        : fluxReport(found, context.config);
    },
  });
  return withSharedSystem(clusterName, source);
}

export function fluxReport(
  { report, deployed, isShared }: FluxState,
  config: FluxConditionConfig,
): ConditionReport {
  if (!deployed) {
    return report;
  }
  const { phase, revisions, isOriginUnknown } = deployed;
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
    return { ...report, deployment: suspectedAt(config, suspects) };
  }
  // A failure lists only the revisions that are not running yet.
  if (!missing || (phase === 'Failed' && found.length > 0)) {
    return {
      ...report,
      deployment: { ...seenAt(config, phase, found), aliases },
    };
  }
  if (phase === 'Failed' && revisions.revision) {
    return { ...report, deployment: suspectedAt(config, [revisions.revision]) };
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
 * applied, so a later deployment failure belongs to another revision and is not
 * reported.
 */
export function promotedReport(
  { report, applied, isUntouched }: FluxState,
  config: FluxConditionConfig,
): ConditionReport {
  if (!applied) {
    return report;
  }
  const { revisions: promoted = [], reportAs } = config.promoted ?? {};
  const running = [config.revisionFrom]
    .flat()
    .flatMap(from => applied[from] ?? []);
  const isExact = promoted.every(revision => running.includes(revision));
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
      ...seenAt(config, 'Succeeded', reportAs ? [reportAs] : running),
      aliases: fluxAliases(applied.revision),
    },
    // A later commit may still contain the promoted one, which the backend checks.
    ...(!isExact && { about: running.map(revision => ({ revision })) }),
  };
}
