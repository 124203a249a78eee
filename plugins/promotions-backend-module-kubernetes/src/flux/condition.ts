import {
  ConditionReport,
  createConditionSource,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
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
});

export function fluxCondition(watches: Watches) {
  return createConditionSource({
    uses: 'flux',
    description:
      'Whether a Kustomization or HelmRelease of Flux is ready, and what it has deployed.',
    schema,
    needs: place => needsObject(place),
    reportsDeployments: true,
    async probe(context) {
      const { kind } = context.config;
      const state = await watches.read(context, {
        kind: FLUX_KINDS[kind],
        stateOf: object => fluxState(kind, object),
      });
      return state
        ? fluxReport(state, context.config)
        : notFound(kind, context.config);
    },
  });
}

export function fluxReport(
  { report, deployed }: FluxState,
  config: z.output<typeof schema>,
): ConditionReport {
  if (!deployed) {
    return report;
  }
  const { phase, revisions } = deployed;
  const wanted = [config.revisionFrom].flat();
  const found = wanted.flatMap(from => revisions[from] ?? []);
  const missing = wanted.find(from => !revisions[from]);
  // A failure lists only the revisions that do not run yet.
  if (!missing || (phase === 'Failed' && found.length > 0)) {
    return { ...report, deployment: seenAt(config, phase, found) };
  }
  if (phase === 'Failed' && revisions.revision) {
    return { ...report, deployment: suspectedAt(config, [revisions.revision]) };
  }
  return phase === 'Succeeded'
    ? {
        status: 'Unknown',
        reason: 'RevisionUnclear',
        message: `${config.kind} ${
          config.name
        } has no ${missing}. Set revisionFrom to one of: ${Object.keys(
          revisions,
        ).join(', ')}.`,
      }
    : report;
}
