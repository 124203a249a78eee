import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Clusters, patiently } from '../cluster';
import { needsObject, objectFields } from '../watch/objects';
import { stopSync, sync } from './sync';
import { sourceUpdate, updatedSpec } from './update';

const config = z.strictObject({
  ...objectFields,
  prune: z
    .boolean()
    .optional()
    .describe('Whether to delete what the source no longer has.'),
});
const output = z.object({ revisions: z.array(z.string()) });
const defaults = { timeout: 30 * 60_000 };

export function argoCdSync(clusters: Clusters) {
  return createStepRunner({
    uses: 'argocd-sync',
    description: 'Syncs an Application of Argo CD.',
    schema: { config, output },
    defaults,
    needs: place => needsObject(place),
    run: context => patiently(context, () => sync(clusters, context)),
    withdraw: context => stopSync(clusters, context),
  });
}

export function argoCdUpdate(clusters: Clusters) {
  return createStepRunner({
    uses: 'argocd-update',
    description:
      'Changes the sources of an Application of Argo CD, and syncs it.',
    schema: {
      config: config.extend({ sources: z.array(sourceUpdate).min(1).max(20) }),
      output,
    },
    defaults,
    needs: place => needsObject(place),
    run: context =>
      patiently(context, () =>
        sync(clusters, context, application =>
          updatedSpec(application, context.config.sources),
        ),
      ),
    withdraw: context => stopSync(clusters, context),
  });
}
