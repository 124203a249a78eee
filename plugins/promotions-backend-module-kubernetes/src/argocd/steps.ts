import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Clusters } from '../cluster';
import { describeRefusal } from '../gitops/preflight';
import { Watches } from '../watch/Watches';
import { syncFields } from './context';
import { NAME_OR_SELECTOR, needsSelection } from './selection';
import { preflight, stopSync, sync, syncOutput as output } from './sync';
import { sourceUpdate } from './update';

const defaults = { timeout: 30 * 60_000 };

export function argoCdSync(clusters: Clusters, watches?: Watches) {
  return createStepRunner({
    uses: 'argocd-sync',
    description: 'Syncs Argo CD Applications.',
    writes: () => 'resources',
    schema: {
      config: z.strictObject(syncFields).refine(...NAME_OR_SELECTOR),
      output,
    },
    defaults,
    needs: config => needsSelection(config),
    preflight: context => preflight(clusters, context).catch(describeRefusal),
    run: context => sync(clusters, context, watches),
    finalOnSuccess: true,
    withdraw: (context, reason) => stopSync(clusters, context, reason),
  });
}

export function argoCdUpdate(clusters: Clusters, watches?: Watches) {
  return createStepRunner({
    uses: 'argocd-update',
    description: 'Updates the sources of Argo CD Applications and syncs them.',
    writes: () => 'resources',
    schema: {
      config: z
        .strictObject({
          ...syncFields,
          sources: z
            .array(sourceUpdate)
            .min(1)
            .max(20)
            .describe('Changes to the sources of the Application.'),
        })
        .refine(...NAME_OR_SELECTOR),
      output,
    },
    defaults,
    needs: config => needsSelection(config),
    preflight: context => preflight(clusters, context).catch(describeRefusal),
    run: context => sync(clusters, context, watches),
    finalOnSuccess: true,
    withdraw: (context, reason) => stopSync(clusters, context, reason),
  });
}
