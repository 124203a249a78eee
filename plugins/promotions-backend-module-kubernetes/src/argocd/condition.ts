import {
  argoCdPhase,
  argoCdRevisions,
  ConditionReport,
  createConditionSource,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import {
  needsObject,
  notFound,
  objectFields,
  revisionFromField,
  seenAt,
  suspectedAt,
} from '../watch/objects';
import { Watches } from '../watch/Watches';
import { APPLICATIONS, hasFailed } from './application';
import { ApplicationState, applicationState } from './state';

const schema = z.strictObject({
  ...objectFields,
  revisionFrom: revisionFromField(
    /^(revision|revisions\.\d{1,2}|image:\S+)$/,
    'must be revision, revisions.<number> or image:<repository>',
  ),
  synced: z
    .boolean()
    .optional()
    .describe('Whether it is False while the Application is OutOfSync.'),
});

export function argoCdCondition(watches: Watches) {
  return createConditionSource({
    uses: 'argocd',
    description:
      'The health of an Application of Argo CD, and what it has deployed.',
    schema,
    needs: place => needsObject(place),
    reportsDeployments: true,
    async probe(context) {
      const state = await watches.read(context, {
        kind: APPLICATIONS,
        stateOf: applicationState,
      });
      return state
        ? applicationReport(state, context.config)
        : notFound('Application', context.config);
    },
  });
}

export function applicationReport(
  { report: health, facts }: ApplicationState,
  config: z.output<typeof schema>,
): ConditionReport {
  const report =
    config.synced && health.status === 'True' && facts?.sync !== 'Synced'
      ? { ...health, status: 'False', reason: 'OutOfSync' }
      : health;
  const phase = facts && argoCdPhase(facts);
  if (!phase) {
    return report;
  }
  const selected = [config.revisionFrom]
    .flat()
    .map(from => ({ from, ...argoCdRevisions(facts, from) }));
  // Those of the version before are not to be blamed for a sync that applied nothing.
  const hasOldImages =
    phase === 'Started' || (hasFailed(facts) && facts.sync !== 'Synced');
  const unclear = selected.find(
    ({ found, image }) => found.length !== 1 || (image && hasOldImages),
  );
  if (!unclear) {
    return {
      ...report,
      deployment: seenAt(
        config,
        phase,
        selected.flatMap(({ found }) => found),
      ),
    };
  }
  if (phase === 'Failed') {
    // Old pods run on beside those that fail. A sync may fail before any is new.
    const running = selected.flatMap(({ found }) =>
      found.length > 1 ? found : [],
    );
    return {
      ...report,
      deployment: suspectedAt(config, [...running, ...(facts.revisions ?? [])]),
    };
  }
  return phase === 'Succeeded'
    ? {
        status: 'Unknown',
        reason: 'RevisionUnclear',
        message: `Application ${config.name} has ${
          unclear.found.join(' and ') || 'nothing'
        } for ${unclear.from}, but revisionFrom needs exactly one version.`,
      }
    : report;
}
