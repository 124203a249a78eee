import {
  createStepRunner,
  StepResult,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Clusters, retryWhileUnavailable } from '../cluster';
import { needsObject } from '../watch/objects';
import { chainOf, Link, readGitSource, readOwner } from './chain';
import { reconcileConfig, ReconcileContext } from './context';
import { healthCheckOf } from './healthCheck';
import {
  findDeploymentBlocker,
  Blocker,
  findOwnerBlocker,
  findSourceBlocker,
} from './blockers';
import { promotedCheck, pushedRepository } from './promoted';
import { request, retry } from './requests';
import { fluxState } from './state';

const POLL_MS = 2_000;

const output = z.object({
  revision: z.string().optional().describe('Revision that Flux applied'),
  reconciled: z.array(z.string()).default([]),
  requested: z.string().optional(),
  retriedAt: z.string().optional(),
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
  if (kind === 'HelmRelease' && !progress.requested) {
    const result = await awaitOwner(clusters, context, last, progress);
    if (result) {
      return result;
    }
  }
  const findMissing = await checkOf(clusters, context, chain);
  for (const link of chain) {
    if (progress.reconciled.includes(link.label)) {
      continue;
    }
    const blocker =
      (await request(link, context, progress)) ??
      (link === last
        ? await findDeploymentBlocker(kind, link, findMissing, chain.length > 1)
        : await findSourceBlocker(link, sourceCheckOf(link, context)));
    if (blocker?.action === 'retry') {
      await retry(link, context, progress);
    }
    if (blocker) {
      return resultOf(link, blocker, progress);
    }
    progress.reconciled.push(link.label);
  }
  const found = {
    inObject: findMissing !== undefined,
    inOwner: progress.ownerCommit,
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

/** A HelmRelease names no commit, so the step waits for the Kustomization that applies it. */
async function awaitOwner(
  clusters: Clusters,
  context: ReconcileContext,
  release: Link,
  progress: Progress,
): Promise<Result | undefined> {
  if (context.config.revision !== undefined || !context.left?.length) {
    return undefined;
  }
  const owner = await readOwner(clusters, context, release.object);
  const source =
    owner && (await readGitSource(clusters, context, owner.object));
  const findMissing = source && sourceCheckOf(source, context);
  if (!findMissing) {
    return undefined;
  }
  const blocker = await findOwnerBlocker(owner, findMissing);
  if (blocker) {
    return resultOf(owner, blocker, progress);
  }
  // Without a revision to search, the check returns the promoted commit.
  progress.ownerCommit = await findMissing();
  return undefined;
}

/** The check for the revision of the step's own object. */
async function checkOf(
  clusters: Clusters,
  context: ReconcileContext,
  chain: Link[],
) {
  const { object } = chain[chain.length - 1];
  if (object.spec?.sourceRef?.kind !== 'GitRepository') {
    return promotedCheck(context, {});
  }
  const source =
    chain.at(-2) ?? (await readGitSource(clusters, context, object));
  const revision = object.status?.lastAppliedRevision;
  return source
    ? sourceCheckOf(source, context)
    : promotedCheck(context, {
        url: pushedRepository(context, revision),
        revision,
      });
}

function sourceCheckOf({ kind, object }: Link, context: ReconcileContext) {
  const { config } = context;
  // The `revision` of a HelmRelease is a version, not a commit of its source.
  return kind !== 'GitRepository' ||
    (config.kind === 'HelmRelease' && config.revision)
    ? undefined
    : promotedCheck(context, {
        url: object.spec?.url,
        revision: object.status?.artifact?.revision,
      });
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
