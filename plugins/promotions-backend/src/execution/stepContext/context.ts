import {
  StepRecord,
  TraceContext,
} from '@promotions/backstage-plugin-promotions-common';
import {
  allowMissingDigests,
  effectiveConfig,
  ExpressionError,
  isRecord,
  isRollbackPromotion,
  LONG_NUMBERS,
  renderForgeText,
  renderTemplate,
  stepOutputs,
  stepVariables,
  StepWork,
  templateScopes,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StepContext,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import {
  PushContext,
  WakeContext,
  withLinkTargets,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { readsOutput } from '../../planner/steps/secretOutputs';
import {
  declaredPushes,
  pushesForTarget,
} from '../desiredState/declaredPushes';
import { RenderError } from '../RenderError';
import {
  flattenLongNumbers,
  numberPositions,
  restoreLongNumbers,
} from '../../lib/longNumbers';
import { formatIssues } from '../../lib/plainJson';
import { earlierRevisions, replacedRevisions } from './replacedRevisions';
import { checkConfiguredTags, checkPushedTags } from './signedTags';
import { setLeaseRef } from '../../engine/work/leaseRef';
import { Mask } from '../secrets/Mask';
import { WorkSession } from '../session/session';
import { parseStepResult } from './result';
import { OutputSealer } from '../secrets/OutputSealer';
import { HIDDEN, SecretFlow, secretFlows } from '../secrets/SecretFlow';
import { secretsOf } from './secrets';
import { stepsToRerun } from '../session/stepsToRerun';
import {
  definitionOf,
  idempotencyKeyOf,
  promotionOfStep,
} from '../../engine/work/work';
import { ParsedStepResult } from '../ParsedStepResult';
import { appliesToTarget } from '../appliesToTarget';

/** The rendered configuration of a step. Never stored. */
export interface RenderedConfig {
  config: unknown;
  /** Applied to everything that the step returns, throws or logs. */
  mask: Mask;
  flow: SecretFlow;
  sealer: OutputSealer;
}

/**
 * Renders the expressions in a step's configuration, including secrets, and
 * validates it against the runner's schema.
 *
 * @throws ExpressionError or RenderError with a user-facing message
 */
export async function renderConfig(
  session: WorkSession,
  index: number,
  runner: StepRunner,
): Promise<RenderedConfig> {
  const secrets = await secretsOf(session, index, runner);
  const { mask, sealer } = secrets;
  const { steps } = session.plan.stage.promotion;
  const isRollback = isRollbackPromotion(session.promotion);
  const declared = effectiveConfig(
    steps,
    definitionOf(session, index),
    isRollback,
  );
  const render = (work: StepWork) => {
    const variables = stepVariables(work, index, secrets.values);
    const { with: exact } = renderTemplate({ with: declared }, variables) as {
      with: Record<string, unknown>;
    };
    const rendered = flattenLongNumbers(exact);
    for (const [key, format] of Object.entries(runner.forgeTextFields ?? {})) {
      const template = declared[key];
      if (typeof template === 'string' && typeof rendered[key] === 'string') {
        rendered[key] = renderForgeText(
          template,
          variables,
          format,
          templateScopes(work, index),
        );
      }
    }
    return { rendered, positions: numberPositions.get(rendered) };
  };
  try {
    const work = {
      ...secrets.work,
      promotion: promotionOfStep(session, index),
      steps: secrets.work.steps.map((step, at) => ({
        ...step,
        output:
          step.output &&
          restoreLongNumbers(
            step.output,
            session.steps[at].output?.[LONG_NUMBERS],
          ),
      })),
    };
    const empty = runner.omitsMissingDigests ? undefined : '';
    const { rendered, positions } = allowMissingDigests(work, empty, render);
    const config = await parseConfig(rendered, runner);
    if (positions && isRecord(config)) {
      numberPositions.set(config, positions);
    }
    const flow = new SecretFlow(runner, config, secrets);
    return { config, mask, flow, sealer };
  } catch (error) {
    throw secrets.readsOutputs
      ? new RenderError(`Invalid step configuration. ${HIDDEN}`)
      : maskError(error, mask);
  }
}

/** Masks a configuration error, which may quote secret values. */
function maskError(error: unknown, mask: Mask): unknown {
  if (error instanceof RenderError) {
    return new RenderError(mask.text(error.message));
  }
  if (error instanceof ExpressionError) {
    return new ExpressionError(mask.text(error.message));
  }
  return mask.error(error);
}

async function parseConfig(
  rendered: unknown,
  runner: StepRunner,
): Promise<unknown> {
  const parsed = await runner.schema.config.safeParseAsync(rendered);
  if (!parsed.success) {
    throw new RenderError(
      `Invalid configuration for '${runner.uses}': ${formatIssues(
        parsed.error,
      )}`,
    );
  }
  return parsed.data;
}

/**
 * Calls a runner once, and removes secrets from its result or error.
 *
 * @throws the runner's error, or Error if the result is invalid
 */
export async function runStep(
  session: WorkSession,
  options: RunOptions & { runner: StepRunner },
): Promise<ParsedStepResult> {
  const { runner, mask, flow, sealer, index } = options;
  const { host, plan } = session;
  const invoke = async (trace: TraceContext | undefined) => {
    try {
      const workDir = session.workDirs.of(session.steps[index]);
      await flow.trackFiles(workDir.path, workDir.secretPaths);
      const context = createStepContext(session, { ...options, trace });
      await checkConfiguredTags(session, context, options);
      const result = await runner.run(context);
      const parsed = parseStepResult(
        result,
        runner,
        mask,
        host.limits?.stepOutputBytes,
        output => sealer.seal(output, flow.secretKeys(output), mask),
      );
      return flow.redactResult(parsed);
    } catch (error) {
      throw flow.error(mask.error(error));
    }
  };
  return host.traced
    ? host.traced(session.steps[index], invoke)
    : invoke(plan.trace);
}

interface RunOptions extends RenderedConfig {
  index: number;
  signal: AbortSignal;
  replay: boolean;
  /** Set during cleanup, which may cause side effects even after an abort. */
  withdrawing?: boolean;
}

/** Builds a runner's context from copies, so that it cannot modify the session. */
export function createStepContext(
  session: WorkSession,
  options: RunOptions & { trace: TraceContext | undefined },
): StepContext<unknown> {
  const { task, plan, facts, host } = session;
  const { stage } = plan;
  const step = session.steps[options.index];
  // Blocks side effects of a runner that keeps running after its timeout.
  const beforeEffect = async () => {
    options.signal.throwIfAborted();
    await host.beforeEffect(options.withdrawing);
    options.signal.throwIfAborted();
  };
  const formerNames = host.formerNames?.();
  const copies = structuredClone({
    state: stepOutputs(
      stage.promotion.steps,
      session.steps,
      options.index,
    ) as StepContext<unknown>['state'],
    // After a rename, update only the entity ref. The pipeline's name must not
    // change, because steps find their Jobs and branches by it.
    pipeline: {
      ...facts.pipeline,
      entityRef: host.currentEntityRef?.() ?? facts.pipeline.entityRef,
    },
    entity: facts.entity,
    // Steps close the pull requests that they find under these names.
    stage: formerNames ? { ...stage, formerNames } : stage,
    promotion: promotionOfStep(session, options.index),
    task,
    target: stage.targets.find(({ name }) => name === step.target),
    trace: options.trace,
    freightRequests: stage.freight,
    freight: facts.freight,
    left: session.steps
      .slice(0, options.index)
      .filter(appliesToTarget(step.target))
      .flatMap(({ left = [] }) => left),
  });
  const outbound = host.outbound(facts, beforeEffect, task?.readOnly);
  const { guard } = host;
  const written = async () =>
    (await host.promotedRevisions?.(facts.pipeline.id)) ?? [];
  const context: StepContext<unknown> & PushContext & WakeContext = {
    ...copies,
    config: options.config,
    alias: step.id,
    get workDir() {
      options.flow.onWorkDirAccess();
      return session.workDirs.of(step).path;
    },
    uiBaseUrl: host.uiBaseUrl,
    logger: options.flow.logger(createStepLogger(session, step, options.mask)),
    signal: options.signal,
    idempotencyKey: idempotencyKeyOf(session, step),
    attempt: step.attempts,
    startedAt: step.startedAt ?? host.now().toISOString(),
    ...(step.consecutiveErrors === 0 && {
      lastOutput: structuredClone(options.sealer.open(step).output),
    }),
    now: () => host.now(),
    withoutSecrets: value => options.mask.json(value),
    replay: options.replay,
    beforeEffect,
    ...(host.resourceLeases && {
      acquireLease: (name, signal) =>
        session.leases.acquire(
          name,
          AbortSignal.any([options.signal, signal ?? options.signal]),
        ),
    }),
    filesUsedSince: async (from, outputs) =>
      withLinkTargets(
        session.workDirs.of(step).path,
        await filesUsedBy(session, stepsToRerun(session, step, from), outputs),
      ),
    outbound,
    shippedChanges: host.shippedChanges,
    mergeBlockers: host.mergeBlockers,
    isInGit: host.isInGit,
    wake: host.wake,
    replacedRevisions: async () =>
      replacedRevisions(await written(), session.promotion, step.target),
    earlierRevisions: async () =>
      earlierRevisions(await written(), session.promotion, step.target),
    earlierOutput: async () => host.earlierOutput?.(step),
    upstreamOutputs: async () => (await host.upstreamOutputs?.(step)) ?? [],
    previousOutputs: async () => (await host.previousOutputs?.(step)) ?? [],
    declaredPushes: () =>
      pushesForTarget(
        declaredPushes(
          uses => host.runner(uses),
          stage,
          stage.promotion.steps,
          facts,
        ),
        step.target,
      ),
    commitsIn: async query => {
      const { signal, logger } = context;
      const isOwn = (commit: string) =>
        copies.left.some(({ revision }) => revision === commit);
      const holdsVersions = () =>
        guard?.holdsVersions(session, step.target, query.commit);
      // This fetches the commit, so that the search needs no request of its own.
      const early = query.among.some(isOwn) ? await holdsVersions() : undefined;
      const found = await Promise.all(
        (host.histories ?? []).map(history =>
          history.held({ ...query, outbound, signal, logger }),
        ),
      );
      const held = found.flat();
      // A later commit can contain the pushed one but set another version, so that
      // the pushed one no longer counts. If the early read had no result, read again:
      // the commit may have reached the git host's replica only during the search.
      const isReplaced =
        held.some(isOwn) && (early ?? (await holdsVersions())) === false;
      return isReplaced ? held.filter(commit => !isOwn(commit)) : held;
    },
    ...(guard && {
      beforePush: async push => {
        await checkPushedTags(session, context, push);
        await guard.beforePush(session, options, push);
      },
      beforeMerge: merge => guard.beforeMerge(session, options.index, merge),
      beforeUpdate: update =>
        guard.beforeUpdate(session, options.index, update),
    }),
  };
  setLeaseRef(context, host.holder);
  secretFlows.set(context, options.flow);
  return context;
}

/** See `StepContext.filesUsedSince`. */
async function filesUsedBy(
  session: WorkSession,
  steps: StepRecord[],
  outputs: string[],
): Promise<string[]> {
  const outputsOf = (step: StepRecord) =>
    steps.includes(step) ? outputs.filter(key => step.output?.[key]) : [];
  const paths: string[] = [];
  for (const { index, uses, state } of steps) {
    const runner = session.host.runner(uses);
    if (readsOutput(session, index, outputsOf)) {
      return ['.'];
    }
    if (state !== 'Skipped') {
      const rendered =
        runner &&
        (await renderConfig(session, index, runner).catch(() => undefined));
      const files = rendered && runner.files?.(rendered.config);
      if (!files) {
        return ['.'];
      }
      paths.push(...(files.reads ?? []), ...(files.writes ?? []));
    }
  }
  return paths;
}

/** Masks secrets before they reach either log. */
function createStepLogger(
  { ref, host }: WorkSession,
  step: StepRecord,
  mask: Mask,
) {
  const stepLogger = host.logger.child({ [ref.kind]: ref.id, step: step.id });
  return mask.logger(host.log.loggerFor(step, stepLogger));
}
