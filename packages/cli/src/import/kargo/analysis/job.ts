import { SourceNode } from '../../SourceNode';
import { concat, toDocument, Value } from '../expressions/Value';
import { CLUSTER } from '../steps/argocd';
import { valueFrom } from './arguments';
import { MetricContext, Provider } from './types';
import { volumesOf } from './volumes';

/** Kubernetes' default. */
const BACKOFF_LIMIT = 6;
const MAX_RETRIES = 10;
const MAX_ID = 2 ** 31 - 1;

/** `$(NAME)`, or the escape `$$`. */
const REFERENCE = /(\$\$|\$\([A-Za-z_]\w*\))/;

export const job: Provider = (settings, context) => {
  const { fields, project, stage } = context;
  const spec = settings.get('spec');
  const pod = spec.get('template', 'spec');
  const container = onlyContainer(pod, context);
  if (!container) {
    return { uses: 'kubernetes-job' };
  }
  // The step names and restarts its own Job.
  for (const node of [container.get('name'), pod.get('restartPolicy')]) {
    node.ignore();
  }
  settings
    .get('metadata')
    .omitted('The Job gets only the labels and annotations of Promotions.');
  container
    .get('imagePullPolicy')
    .omitted(
      "Kubernetes' default applies: `Always` for the tag `latest`, and otherwise `IfNotPresent`.",
    );
  const env = envOf(container, context);
  const words = (key: string) =>
    container
      .get(key)
      .items()
      .map(word => toDocument(expand(word, env, context)));
  const strings = (node: SourceNode) =>
    Object.fromEntries(
      node.entries().map(([key, item]) => [key, fields.document(item) ?? '']),
    );
  const resource = (name: string) => {
    const [limit, request] = ['limits', 'requests'].map(kind =>
      fields.document(container.get('resources', kind, name)),
    );
    if (request && request !== limit) {
      container
        .get('resources')
        .changed(
          'A Job has one value for request and limit: the limit, or else the request.',
        );
    }
    return limit ?? request;
  };
  const ttl = fields.integer(spec.get('ttlSecondsAfterFinished'), 0, 2_592_000);
  const config = {
    cluster: CLUSTER,
    // Kargo runs the Jobs of an analysis in the project's namespace.
    namespace: project.name,
    image: toDocument(fields.required(container.get('image'))),
    command: words('command'),
    args: words('args'),
    env: Object.fromEntries(
      [...env].map(([name, value]) => [name, toDocument(value)]),
    ),
    envFromSecrets: container
      .get('envFrom')
      .items()
      .flatMap(item =>
        item.get('secretRef').exists
          ? (fields.constant(item.get('secretRef', 'name')) ?? [])
          : (fields.reject(
              item,
              'Only `secretRef` is supported. Use `env` instead.',
            ) ?? []),
      ),
    serviceAccount: fields.constant(
      pod.either('serviceAccountName', 'serviceAccount'),
    ),
    user: userOf(pod, container, context),
    podLabels: strings(spec.get('template', 'metadata', 'labels')),
    podAnnotations: strings(spec.get('template', 'metadata', 'annotations')),
    cpu: resource('cpu'),
    memory: resource('memory'),
    nodeSelector: strings(pod.get('nodeSelector')),
    tolerations: pod
      .get('tolerations')
      .items()
      .map(item =>
        Object.fromEntries(
          ['key', 'operator', 'value', 'effect']
            .map(key => [key, fields.constant(item.get(key))])
            .filter(([, value]) => value),
        ),
      ),
    volumes: volumesOf(pod, container, context),
    ttl: ttl ? `${ttl}s` : undefined,
  };
  const retry = retryOf(spec, context);
  if (fields.isRejected) {
    // A task that is not imported gets no grant.
    return { uses: 'kubernetes-job' };
  }
  settings.changedOnce(
    'Jobs time out after 15 minutes unless they set `activeDeadlineSeconds`, and get a Kubernetes token only if they name a service account.',
  );
  const place = {
    cluster: CLUSTER,
    namespace: project.name,
    stage: stage.name,
  };
  project.needs.add({ type: 'cluster', ...place });
  project.needs.add({
    type: 'job',
    ...place,
    serviceAccounts: [config.serviceAccount ?? []].flat(),
    secrets: [
      ...config.envFromSecrets,
      ...config.volumes.flatMap(({ secret }) => secret ?? []),
    ],
    configMaps: config.volumes.flatMap(({ configMap }) => configMap ?? []),
    tolerations: config.tolerations.flatMap(({ key }) => key ?? []),
    podLabels: Object.keys(config.podLabels),
    podAnnotations: Object.keys(config.podAnnotations),
  });
  return {
    uses: 'kubernetes-job',
    with: Object.fromEntries(
      Object.entries(config).filter(
        ([, value]) => typeof value !== 'object' || Object.keys(value!).length,
      ),
    ),
    retry,
  };
};

function onlyContainer(pod: SourceNode, { fields }: MetricContext) {
  const containers = pod.get('containers');
  const [container, ...others] = containers.items();
  for (const extra of [...pod.get('initContainers').items(), ...others]) {
    fields.reject(extra, 'A Job can have only one container.');
  }
  return container ?? fields.reject(containers, 'The Job has no container.');
}

function retryOf(spec: SourceNode, { fields }: MetricContext) {
  const node = spec.get('backoffLimit');
  const limit = fields.integer(node, 0, MAX_ID) ?? BACKOFF_LIMIT;
  if (limit > MAX_RETRIES) {
    node.changed(`The Job is retried at most ${MAX_RETRIES} times.`);
  }
  const seconds = fields.integer(spec.get('activeDeadlineSeconds'), 1, MAX_ID);
  return limit || seconds
    ? {
        ...(limit && { limit: Math.min(limit, MAX_RETRIES) }),
        ...(seconds && { timeout: `${seconds}s` }),
      }
    : undefined;
}

function userOf(
  pod: SourceNode,
  container: SourceNode,
  { fields }: MetricContext,
): number | undefined {
  const [own, inherited] = [container, pod].map(owner => {
    const security = owner.get('securityContext');
    // The step always sets these to the restricted values.
    const restricted = {
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      seccompProfile: { type: 'RuntimeDefault' },
    };
    for (const [key, value] of Object.entries(restricted)) {
      if (JSON.stringify(security.get(key).peek()) === JSON.stringify(value)) {
        security.get(key).ignore();
      }
    }
    return fields.integer(security.get('runAsUser'), 0, MAX_ID);
  });
  const user = own ?? inherited;
  if (!user) {
    container
      .get('image')
      .changed(
        'The container runs as user 65532, never as root. Set `user` if the image needs another ID.',
      );
  }
  return user || undefined;
}

function envOf(container: SourceNode, context: MetricContext) {
  const env = new Map<string, Value>();
  for (const item of container.get('env').items()) {
    const source = item.get('valueFrom');
    env.set(
      item.get('name').required().string() ?? '',
      source.exists
        ? (context.fields.attempt(source, () => valueFrom(source, context)) ??
            concat())
        : expand(item.get('value'), env, context),
    );
  }
  return env;
}

/** Expands `$(NAME)` like Kubernetes, because the step passes text literally. */
function expand(
  node: SourceNode,
  env: Map<string, Value>,
  { fields }: MetricContext,
): Value {
  const text = fields.text(node) ?? concat();
  const pieces = (text.parts ?? [text]).flatMap(part =>
    part.isLiteral
      ? String(part.known)
          .split(REFERENCE)
          .map((piece, index) => {
            if (index % 2 === 0) {
              return piece;
            }
            return piece === '$$'
              ? '$'
              : (env.get(piece.slice(2, -1)) ?? piece);
          })
      : [part],
  );
  return concat(...pieces);
}
