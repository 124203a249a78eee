import {
  createStepRunner,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Clusters, retryWhileUnavailable } from '../cluster';
import { describeRefusal } from '../gitops/preflight';
import { needsObject } from '../watch/objects';
import {
  assertActive,
  chainOf,
  ignoreTerminal,
  Link,
  readOwner,
  readSources,
} from './chain';
import { reconcileConfig, ReconcileContext } from './context';
import { healthCheckOf } from './healthCheck';
import {
  findDeploymentBlocker,
  Blocker,
  findOwnerBlocker,
  findSourceBlocker,
} from './blockers';
import { findChartBlocker } from './gitChart';
import { preflight } from './preflight';
import { objectCheckOf, repositoryCheckOf, sourceCheckOf } from './promoted';
import { request, retry } from './requests';
import { fluxState } from './state';

const POLL_MS = 2_000;

const requests = z.object({
  reconciled: z.array(z.string()).default([]),
  requested: z.string().optional(),
  retriedAt: z.string().optional(),
});

const output = z.object({
  revision: z.string().optional().describe('Revision that Flux applied'),
  ...requests.shape,
  /** The requests to the sources of the Kustomization that applies the edited object. */
  owner: requests.optional(),
  /** The promoted commit, once a Kustomization has applied it to the HelmRelease. */
  ownerCommit: z.string().optional(),
});

type Progress = z.output<typeof output>;
type Result = StepResult<Progress>;

export function fluxReconcile(clusters: Clusters) {
  return createStepRunner({
    uses: 'flux-reconcile',
    description:
      'Triggers reconciliation of a Flux Kustomization or HelmRelease.',
    writes: () => 'resources',
    schema: { config: reconcileConfig, output },
    defaults: { timeout: 30 * 60_000 },
    needs: place => needsObject(place),
    preflight: context => preflight(clusters, context).catch(describeRefusal),
    run: context =>
      retryWhileUnavailable(context, () => reconcile(clusters, context)),
  });
}

/** Reconciles the sources, then the object. If the progress is lost, repeating a request is harmless. */
async function reconcile(
  clusters: Clusters,
  context: ReconcileContext,
): Promise<Result> {
  const { kind, revision, healthCheck } = context.config;
  const chain = await chainOf(clusters, context);
  const last = chain[chain.length - 1];
  const progress = output.parse(context.lastOutput ?? {});
  const sources =
    kind === 'Kustomization' && !context.config.source
      ? await readSources(clusters, context, last)
      : chain.slice(0, -1);
  const findMissing = objectCheckOf(last.object, sources, context);
  const source = sources.at(-1);
  if (!findMissing && !progress.requested) {
    const edited = kind === 'Kustomization' && source ? source : last;
    const result = await awaitOwner(clusters, context, edited, progress);
    if (result) {
      return result;
    }
  }
  const blocked = await reconcileInOrder(
    chain,
    context,
    progress,
    async link => {
      if (link === last) {
        return findDeploymentBlocker(kind, link, findMissing, {
          source,
          isFetched: chain.length > 1,
        });
      }
      const isOwnArtifact =
        kind === 'Kustomization' &&
        link === source &&
        link.kind === 'ExternalArtifact';
      const check = isOwnArtifact ? findMissing : sourceCheckOf(link, context);
      return (
        (await findSourceBlocker(link, check)) ??
        (link.kind === 'HelmChart'
          ? findChartBlocker(chain, context)
          : undefined)
      );
    },
  );
  if (blocked) {
    return resultOf(...blocked, progress);
  }
  const found = {
    inObject: findMissing !== undefined,
    // A Kustomization has a revision of its own to report.
    inOwner: kind === 'HelmRelease' ? progress.ownerCommit : undefined,
  };
  const check = healthCheckOf(last.object, found, context);
  const isUnchecked =
    revision !== false &&
    (!check || (context.left?.length && !found.inObject && !found.inOwner));
  const notes = [
    isUnchecked && 'Its revision was not checked; set `revision` to check it.',
    !check &&
      healthCheck !== false &&
      'Its health is not watched, so a stage with targets stays Deploying until a condition or sender reports the deployment. To watch it, grant access to the Kustomization that applies it, and to its source.',
  ];
  return {
    status: 'Succeeded',
    message: [`Reconciled ${last.label}.`, ...notes].filter(Boolean).join(' '),
    output: {
      revision: fluxState(kind, last.object).applied?.revision,
      reconciled: progress.reconciled,
    },
    healthChecks: check && healthCheck !== false ? [check] : undefined,
  };
}

/** Requests each object once the previous one is ready, and returns the first that is not. */
async function reconcileInOrder(
  links: Link[],
  context: ReconcileContext,
  progress: z.output<typeof requests>,
  findBlocker: (link: Link) => Promise<Blocker>,
): Promise<[Link, NonNullable<Blocker>] | undefined> {
  for (const link of links) {
    if (progress.reconciled.includes(link.label)) {
      continue;
    }
    const blocker =
      (await request(link, context, progress)) ?? (await findBlocker(link));
    if (blocker?.action === 'retry') {
      await retry(link, context, progress);
    }
    if (blocker) {
      return [link, blocker];
    }
    progress.reconciled.push(link.label);
  }
  return undefined;
}

/**
 * A HelmRelease or a pinned source does not have the promoted commit, so the
 * step waits for the Kustomization that applies it.
 */
async function awaitOwner(
  clusters: Clusters,
  context: ReconcileContext,
  edited: Link,
  progress: Progress,
): Promise<Result | undefined> {
  if (context.config.revision !== undefined || !context.left?.length) {
    return undefined;
  }
  const owner = await readOwner(clusters, context, edited.object).catch(
    ignoreTerminal,
  );
  const sources = owner ? await readSources(clusters, context, owner) : [];
  const findMissing = repositoryCheckOf(sources, context);
  if (!owner || !findMissing) {
    return undefined;
  }
  const source = sources.at(-1);
  const blocker = await findOwnerBlocker(owner, source, findMissing);
  if (!blocker) {
    // Without a revision to search, the check returns the promoted commit.
    progress.ownerCommit = await findMissing();
    return undefined;
  }
  if (!context.config.source || blocker.action === 'fail') {
    return resultOf(owner, blocker, progress);
  }
  sources.forEach(assertActive);
  progress.owner ??= { reconciled: [] };
  // The Kustomization reacts to a new artifact by itself. Without write access, so do its sources.
  const blocked = await reconcileInOrder(
    sources,
    context,
    progress.owner,
    link =>
      findSourceBlocker(
        link,
        link === source ? findMissing : sourceCheckOf(link, context),
      ),
  ).catch(ignoreTerminal);
  return blocked
    ? resultOf(...blocked, progress)
    : resultOf(owner, blocker, progress);
}

function resultOf(
  { label }: Link,
  { action, message, pollMs = POLL_MS }: NonNullable<Blocker>,
  progress: Progress,
): Result {
  return action === 'fail'
    ? { status: 'Failed', terminal: true, message }
    : {
        status: 'Running',
        message: `Waiting for Flux to reconcile ${label}. ${message}`.trim(),
        output: progress,
        retryAfterMs: pollMs,
      };
}
