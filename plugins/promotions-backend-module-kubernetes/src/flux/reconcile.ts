import {
  createStepRunner,
  StepContext,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Clusters, patiently } from '../cluster';
import { controllerText, needsObject } from '../watch/objects';
import { chainOf, Link } from './chain';
import { currentCondition, FLUX_KINDS, fluxFields } from './objects';
import { fluxState } from './state';

const REQUESTED_AT = 'reconcile.fluxcd.io/requestedAt';
const ASK_AGAIN_MS = 2_000;

const config = z.strictObject({
  ...fluxFields,
  source: z
    .boolean()
    .default(true)
    .describe('Whether its source is fetched first.'),
});

const output = z.object({
  revision: z.string().optional(),
  reconciled: z.array(z.string()).default([]),
  /** The object that is waited for. */
  requested: z.string().optional(),
});

export function fluxReconcile(clusters: Clusters) {
  return createStepRunner({
    uses: 'flux-reconcile',
    description: 'Has Flux reconcile a Kustomization or HelmRelease now.',
    schema: { config, output },
    defaults: { timeout: 30 * 60_000 },
    needs: place => needsObject(place),
    run: context =>
      patiently(context, async () =>
        reconcile(context, await chainOf(clusters, context)),
      ),
  });
}

/** One after the other. Where the progress is lost, asking again does no harm. */
async function reconcile(
  context: StepContext<z.output<typeof config>>,
  chain: Link[],
): Promise<StepResult<z.output<typeof output>>> {
  const { reconciled, requested } = output.parse(context.lastOutput ?? {});
  const token = `${context.startedAt} ${context.idempotencyKey}`;
  for (const link of chain.filter(one => !reconciled.includes(one.called))) {
    const { kind, called, object, cluster } = link;
    const waiting = (why = '') => ({
      status: 'Running' as const,
      message: `Waiting for Flux to reconcile ${called}. ${why}`.trim(),
      output: { reconciled, requested: called },
      retryAfterMs: ASK_AGAIN_MS,
    });
    const newest = object.metadata.annotations?.[REQUESTED_AT];
    if (requested !== called || !newest) {
      await cluster.patch(FLUX_KINDS[kind], object.metadata.name, {
        metadata: { annotations: { [REQUESTED_AT]: token } },
      });
      return waiting();
    }
    // Many share a source: a request that has replaced this one is as good.
    const isHandled = [token, newest].includes(
      object.status?.lastHandledReconcileAt ?? '',
    );
    const ready = currentCondition(object, 'Ready');
    if (!isHandled || !ready) {
      return waiting();
    }
    if (ready.status !== 'True') {
      const why = controllerText(ready.message);
      return hasFailed(link)
        ? {
            status: 'Failed',
            terminal: true,
            message: `${called} failed: ${why}`,
          }
        : waiting(why);
    }
    reconciled.push(called);
  }
  const { object, called } = chain[chain.length - 1];
  const revision = fluxState(context.config.kind, object).deployed?.revisions
    .revision;
  return {
    status: 'Succeeded',
    message: `Reconciled ${called}.`,
    output: { revision, reconciled },
  };
}

/** Sources and releases are tried again until they stall. A Kustomization is without end. */
function hasFailed({ kind, object }: Link): boolean {
  return (
    currentCondition(object, 'Stalled')?.status === 'True' ||
    (kind === 'Kustomization' &&
      fluxState(kind, object).deployed?.phase === 'Failed')
  );
}
