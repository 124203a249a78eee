import { StepLimits } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StepContext,
  stepOwner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';
import { KubeObject } from '../cluster';
import { JobConfig } from './config';

type Context = StepContext<JobConfig>;

export const CONTAINER = 'task';
/** Pod condition that marks a drain, a preemption or node pressure. */
export const DISRUPTION = { type: 'DisruptionTarget', status: 'True' };
const labels = { 'app.kubernetes.io/managed-by': 'backstage-promotions' };

/** Stable across attempts, so that the cluster rejects a duplicate Job. */
export function jobName({
  pipeline,
  task,
  alias,
  idempotencyKey,
}: Context): string {
  const hash = createHash('sha256').update(idempotencyKey).digest('hex');
  const words = `${pipeline.name}-${task?.name ?? alias}`
    .toLowerCase()
    .slice(0, 40)
    .match(/[a-z0-9]+/g);
  return [...(words ?? []), hash.slice(0, 16)].join('-');
}

/** Builds a Job that meets the `restricted` Pod Security Standard. */
export function jobManifest(
  context: Context,
  { errorThreshold, timeout }: StepLimits & { timeout: number },
): object {
  const { config, pipeline, stage } = context;
  assertNoExposedSecret(context);
  const owner = stepOwner(context);
  const remainingMs =
    Date.parse(context.startedAt) + timeout - context.now().getTime();
  if (remainingMs <= 0) {
    throw new TerminalError(
      'No time is left to run the Job. Raise `retry.timeout`.',
    );
  }
  return {
    metadata: {
      name: jobName(context),
      labels,
      annotations: {
        'promotions/entity': pipeline.entityRef,
        'promotions/stage': stage.name,
        [`promotions/${owner.kind}`]: owner.id,
      },
    },
    spec: {
      backoffLimit: errorThreshold - 1,
      // An eviction does not count as a retry. The policy requires
      // `restartPolicy: Never` and `podReplacementPolicy: Failed`.
      podFailurePolicy: {
        rules: [{ action: 'Ignore', onPodConditions: [DISRUPTION] }],
      },
      podReplacementPolicy: 'Failed',
      // Fallback if the step never deletes the Job. The margin leaves time to
      // read its log.
      activeDeadlineSeconds: Math.ceil(remainingMs / 1000) + 30,
      // Outlive the step, so that a backend that was down finds the Job instead
      // of starting another.
      ttlSecondsAfterFinished: Math.ceil(Math.max(config.ttl, timeout) / 1000),
      template: {
        metadata: {
          labels: { ...config.podLabels, ...labels },
          annotations: config.podAnnotations,
        },
        spec: {
          restartPolicy: 'Never',
          serviceAccountName: config.serviceAccount,
          automountServiceAccountToken: config.serviceAccount !== undefined,
          securityContext: {
            runAsNonRoot: true,
            runAsUser: config.user === 'auto' ? undefined : config.user,
            seccompProfile: { type: 'RuntimeDefault' },
          },
          containers: [containerOf(context)],
          nodeSelector: config.nodeSelector,
          tolerations: config.tolerations,
          volumes: config.volumes.map(
            ({ configMap, secret, emptyDir }, index) => ({
              name: volumeName(index),
              configMap: configMap && { name: configMap },
              secret: secret && { secretName: secret },
              emptyDir,
            }),
          ),
        },
      },
    },
  };
}

/**
 * Puts secret variables in a Secret, which fewer users can read than the Job.
 * It is deleted with the Job.
 */
export function secretManifest(
  context: Context,
  { metadata: { name, uid } }: KubeObject,
): object | undefined {
  const secret = Object.entries(context.config.env).filter(([, value]) =>
    containsSecret(context, value),
  );
  return secret.length === 0
    ? undefined
    : {
        metadata: {
          name,
          labels,
          ownerReferences: [{ apiVersion: 'batch/v1', kind: 'Job', name, uid }],
        },
        immutable: true,
        stringData: Object.fromEntries(secret),
      };
}

function assertNoExposedSecret(context: Context) {
  const {
    image,
    command = [],
    args = [],
    podLabels,
    podAnnotations,
    nodeSelector,
    tolerations,
    volumes,
  } = context.config;
  const visibleFields = {
    image: [image],
    command,
    args,
    podLabels: Object.values(podLabels),
    podAnnotations: Object.values(podAnnotations),
    nodeSelector: Object.values(nodeSelector),
    tolerations: tolerations.flatMap(({ key, value = '' }) => [key, value]),
    volumes: volumes.map(({ mountPath }) => mountPath),
  };
  for (const [key, texts] of Object.entries(visibleFields)) {
    if (texts.some(text => containsSecret(context, text))) {
      throw new TerminalError(
        `A secret in \`${key}\` would be visible to anyone who can read the Job. Move it to \`env\`.`,
      );
    }
  }
}

function volumeName(index: number): string {
  return `volume-${index}`;
}

function containerOf(context: Context) {
  const { image, command, args, env, envFromSecrets, cpu, memory, volumes } =
    context.config;
  const plain = (name: string, value: string) => ({
    name,
    value: literal(value),
  });
  return {
    name: CONTAINER,
    image,
    command: command?.map(literal),
    args: args?.map(literal),
    env: [
      ...Object.entries(env).map(([name, value]) =>
        containsSecret(context, value)
          ? {
              name,
              valueFrom: {
                secretKeyRef: { name: jobName(context), key: name },
              },
            }
          : plain(name, value),
      ),
      ...Object.entries(contextVariables(context)).flatMap(([name, value]) =>
        value ? plain(name, value) : [],
      ),
    ],
    envFrom: envFromSecrets.map(name => ({ secretRef: { name } })),
    volumeMounts: volumes.map(({ mountPath }, index) => ({
      name: volumeName(index),
      mountPath,
    })),
    resources: { requests: { cpu, memory }, limits: { cpu, memory } },
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    },
  };
}

function contextVariables({
  trace,
  pipeline,
  stage,
  target,
  task,
  freight,
}: Context) {
  return {
    TRACEPARENT: trace?.traceparent,
    TRACESTATE: trace?.tracestate,
    PROMOTIONS_CONTEXT: JSON.stringify({
      entityRef: pipeline.entityRef,
      pipeline: pipeline.name,
      stage: stage.name,
      target: target?.name,
      phase: task?.phase ?? 'promotion',
      freight: freight.map(({ id, alias, origin, artifacts }) => ({
        id,
        alias,
        origin,
        artifacts,
      })),
    }),
  };
}

function containsSecret(context: Context, text: string): boolean {
  return context.withoutSecrets(text) !== text;
}

/** Escapes `$`, because Kubernetes expands `$(NAME)` and `$$`. */
function literal(text: string): string {
  return text.replaceAll('$', () => '$$');
}
