import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  OTHER_CHANGE,
  ROLLOUT_ANALYZING,
  ROLLOUT_PAUSED,
  SYNC_WINDOW_CLOSED,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  DeployedSource,
} from '@promotions/backstage-plugin-promotions-node';
import {
  aboutOtherVersion,
  argoCdDeployment,
  pickSet,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import {
  controllerText,
  ObjectLocation,
  revisionFromField,
  seenAt,
} from '../watch/objects';
import { findImageDeployment, isImageSource } from '../workloads/imageVersion';
import { describeFailingPods } from '../workloads/pods';
import { versionNames } from './pin';
import { ApplicationState } from './state';
import { AppliedSync } from './syncHistory';
import { hasUpdates, imageName, sourceUpdate } from './update';
import { findOtherVersion, listFields } from './updatedFields';

export const reportFields = {
  revisionFrom: revisionFromField(
    /^(revision|revisions\.\d{1,2}|image:\S+)$/,
    'must be revision, revisions.<number> or image:<repository>',
  ),
  synced: z
    .boolean()
    .optional()
    .describe('Whether it is False while the Application is OutOfSync.'),
  external: z
    .boolean()
    .optional()
    .describe(
      'Set by `strategy: external`: the applied images can name the version.',
    ),
  promoted: z
    .strictObject({
      revisions: z.array(z.string()).optional(),
      sources: z.array(sourceUpdate).optional(),
      reportAs: z.string().optional(),
      isMoved: z.boolean().optional(),
      /**
       * Set if a selector matched the Application. The report then omits the
       * deployment, which the selector's own check reports.
       */
      isMember: z.boolean().optional(),
      /** With a selector: the revisions of each Application that was synced. */
      matches: z
        .array(z.object({ name: z.string(), revisions: z.array(z.string()) }))
        .optional(),
      /** With a selector: the targets whose Applications have a separate check. */
      targets: z.array(z.string()).optional(),
    })
    .optional()
    .describe(
      'Set by steps: the condition is Unknown while another revision is deployed.',
    ),
};

/**
 * Explanations that are appended to the message, by reason. `Progressing` suggests
 * no action, because it covers both a normal rollout and crashing pods.
 */
const MEANINGS: Partial<Record<string, string>> = {
  Progressing: 'Pods or other resources are not ready.',
  Suspended:
    'Resume the resource. If it is meant to stay suspended, define a health check for its kind in argocd-cm.',
};

const PHASES = {
  True: 'Succeeded',
  False: 'Failed',
  Unknown: 'Started',
} as const;

const SUMMARIES: Partial<Record<string, string>> = {
  [ROLLOUT_PAUSED]: 'is paused',
  [ROLLOUT_ANALYZING]: 'is running an analysis',
  [SYNC_WINDOW_CLOSED]: 'is waiting for its sync window',
  ComparisonError: 'has a ComparisonError',
  InvalidSpecError: 'has an InvalidSpecError',
  UnknownError: 'has an UnknownError',
  Deleting: 'is being deleted',
  Settling: 'is Degraded right after a sync',
  Syncing: 'is being synced',
};

export type ReportConfig = ObjectLocation &
  z.output<z.ZodObject<typeof reportFields>> & {
    /** Set if only annotations grant the read. The report then omits messages, users and paths. */
    isRestricted?: boolean;
  };

export function applicationReport(
  state: ApplicationState,
  config: ReportConfig,
  freight?: Freight[],
): ConditionReport {
  const { applied } = state;
  const { revisions = [], sources = [] } = config.promoted ?? {};
  const report = reportOf(state, config, freight);
  if (state.reason === 'Deleting') {
    return report;
  }
  const otherRevision = aboutOtherVersion(
    report,
    'OtherRevision',
    `Application ${config.name} is not running the promoted revision.`,
  );
  const fields = listFields(sources, applied?.sources);
  // Also accept equal values, which `hasUpdates` can reject: a user who
  // restores a Helm parameter by hand does not set `forceString`.
  if (
    !hasUpdates(applied?.sources ?? [], sources) &&
    fields.some(it => it.actual !== it.value)
  ) {
    const other =
      applied && findOtherVersion(fields, versionNames({ freight }));
    if (!other) {
      return otherRevision;
    }
    const { revision, version } = other;
    // Only the alias can match a version that was never promoted to the stage.
    const aliases = { [revision]: version };
    return {
      ...otherRevision,
      diagnosis: { ...otherRevision.diagnosis, unexpectedImages: [version] },
      deployment: describeUpdate(state, config, revision, aliases),
    };
  }
  if (revisions.every(revision => applied?.revisions.includes(revision))) {
    return report;
  }
  // A later commit may still contain the promoted one, which the backend checks.
  return applied
    ? { ...report, about: deployedSources(applied) }
    : otherRevision;
}

function deployedSources(sync: AppliedSync): DeployedSource[] {
  return sync.revisions.map((revision, index) => ({
    revision: sync.drySHA ?? revision,
    repository: controllerText(sync.sources[index]?.repoURL),
  }));
}

/** Returns the deployment of an update, once its sync has succeeded. */
function describeUpdate(
  state: ApplicationState,
  config: ReportConfig,
  revision: string,
  aliases?: Record<string, string>,
) {
  const { deployment } = argoCdDeployment(state, []);
  return deployment && !state.deployment?.isIncomplete
    ? {
        ...deployment,
        ...seenAt(config, deployment.phase, [revision]),
        aliases,
      }
    : undefined;
}

function reportOf(
  state: ApplicationState,
  config: ReportConfig,
  freight: Freight[] = [],
): ConditionReport {
  const { name, synced, promoted } = config;
  const { status, provisional } = state;
  const owner = [config.cluster, config.namespace, name].join('/');
  const changes =
    config.isRestricted &&
    state.diagnosis?.changes?.map(({ by, paths, ...change }) => change);
  const diagnosis = changes ? { ...state.diagnosis, changes } : state.diagnosis;
  const reason =
    status === 'False' && failsInOtherResources(state, freight)
      ? OTHER_CHANGE
      : state.reason;
  const report = {
    ...(synced && status === 'True' && state.isOutOfSync
      ? { status: 'False', reason: reason === 'Healthy' ? 'OutOfSync' : reason }
      : { status, reason }),
    message: [
      ...describeFailingPods(state.workloads),
      controllerText(
        `Application ${name} ${
          config.isRestricted ? summarize(state) : state.description
        }`,
      ),
      MEANINGS[reason],
    ]
      .filter(Boolean)
      .join(' '),
    ...(provisional && { provisional }),
    ...(diagnosis && { diagnosis }),
    ...(state.workloads?.length && {
      workloads: state.workloads.map(it => ({ owner, ...it })),
    }),
  };
  if (promoted?.reportAs && !promoted.revisions?.length) {
    const deployment = describeUpdate(state, config, promoted.reportAs);
    return { ...report, deployment };
  }
  const { external, revisionFrom } = config;
  if (external && (isImageSource(revisionFrom) || revisionFrom.length === 0)) {
    return withImageDeployment(report, state, config);
  }
  const { deployment, unclear } = argoCdDeployment(state, config.revisionFrom);
  if (unclear) {
    return aboutOtherVersion(
      report,
      'RevisionUnclear',
      `Application ${name} has ${
        unclear.found.join(' and ') || 'nothing'
      } for ${unclear.from}, but revisionFrom needs exactly one version.`,
    );
  }
  return deployment
    ? {
        ...report,
        deployment: {
          ...seenAt(config, deployment.phase, []),
          ...deployment,
          ...(external && { givenImages: state.deployment?.givenImages }),
          // After an edit in the cluster, the synced commit no longer
          // identifies the workloads' images, so report only the images.
          ...(external &&
            state.isEdited &&
            !state.deployment?.isIncomplete && {
              revisions: [],
              sources: undefined,
            }),
        },
      }
    : report;
}

/** With an empty `revisionFrom`, the Application adds only its health. */
function withImageDeployment(
  report: ConditionReport,
  state: ApplicationState,
  config: ReportConfig,
): ConditionReport {
  const { revisionFrom: from } = config;
  const find = (given: Parameters<typeof findImageDeployment>[0]) =>
    isImageSource(from) ? findImageDeployment(given, from) : undefined;
  const synced = find(state.deployment);
  // After a partial or failed sync, only the workloads show what runs.
  const seen =
    synced ?? find({ phase: PHASES[state.status], givenImages: state.images });
  return {
    ...report,
    ...(seen && {
      deployment: {
        ...seenAt(config, seen.phase, []),
        ...seen,
        diagnosis: pickSet({ ...seen.diagnosis, hooks: state.hooks }),
      },
    }),
    // The failure belongs to no version, as when a hook with another image fails.
    ...(!synced &&
      hasFailedSync(state) && {
        diagnosis: { ...report.diagnosis, notApplied: true },
      }),
  };
}

function hasFailedSync({ deployment }: ApplicationState) {
  return deployment?.phase === 'Failed' && deployment.isIncomplete;
}

/** Like `description`, with only reasons and the names of resources. */
function summarize(state: ApplicationState): string {
  const { status, reason, diagnosis, deployment, isOutOfSync } = state;
  const list = (names: string[] = []) =>
    names.length > 0 ? ` (${names.join(', ')})` : '';
  const health = `${SUMMARIES[reason] ?? `is ${reason}`}${list(
    diagnosis?.resources,
  )}.`;
  const failure = hasFailedSync(state)
    ? `failed to sync${list(deployment?.failedResources)}`
    : diagnosis?.sourceError && 'cannot load its manifests';
  if (failure) {
    return `${failure}. It ${health} See Argo CD for the message.`;
  }
  if (status === 'False') {
    return `${health} See Argo CD for the message.`;
  }
  return reason === 'Healthy' && isOutOfSync
    ? 'is Healthy and OutOfSync.'
    : health;
}

/**
 * Whether only autoscalers fail, or workloads that run none of the version's
 * images. An autoscaler is Degraded while metrics are unavailable; if the version
 * is the cause, its workload becomes Degraded too.
 */
function failsInOtherResources(
  { unhealthy = [], deployment }: ApplicationState,
  freight: Freight[],
): boolean {
  const artifacts = freight.flatMap(item => item.artifacts);
  const isOwn = (image: string) =>
    artifacts.some(
      item => item.kind === 'image' && item.repository === imageName(image),
    );
  const isTraceable =
    // A chart can change any workload.
    !artifacts.some(({ kind }) => kind === 'chart') &&
    deployment?.images.some(isOwn);
  return (
    unhealthy.length > 0 &&
    unhealthy.every(
      ({ kind, images }) =>
        kind === 'HorizontalPodAutoscaler' ||
        (isTraceable && images.length > 0 && !images.some(isOwn)),
    )
  );
}
