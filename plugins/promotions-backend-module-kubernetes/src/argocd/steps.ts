import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { describeRefusal } from '../gitops/preflight';
import { syncFields } from './context';
import { NAME_OR_SELECTOR, needsSelection } from './selection';
import { preflight, stopSync, sync, syncOutput as output } from './sync';
import { FindTransport } from './transport';
import { sourceUpdate } from './update';

const defaults = { timeout: 30 * 60_000 };

export function argoCdSync(findTransport: FindTransport) {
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
    preflight: context =>
      preflight(findTransport, context).catch(describeRefusal),
    run: context => sync(findTransport, context),
    finalOnSuccess: true,
    withdraw: (context, reason) => stopSync(findTransport, context, reason),
  });
}

export function argoCdUpdate(findTransport: FindTransport) {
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
    preflight: context =>
      preflight(findTransport, context).catch(describeRefusal),
    run: context => sync(findTransport, context),
    finalOnSuccess: true,
    withdraw: (context, reason) => stopSync(findTransport, context, reason),
  });
}
