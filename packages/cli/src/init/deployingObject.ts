import { unique } from '../generate/lists';
import { Controller } from './controllers';
import { isExternal } from './externalStages';
import { textAt } from './Manifests';
import { Checkout, Draft, PipelineStage } from './model';

/** Gives each stage the object that deploys it, or says why there is none. */
export function addObjects(draft: Draft) {
  const { stages, cluster, checkout, guesses, needs } = draft;
  const promoted = stages.filter(it => !isExternal(it));
  if (cluster === undefined && promoted.some(it => it.controllers.length > 0)) {
    guesses.add(
      "A push counts as a deployment. To sync Argo CD or Flux and wait for the rollout, set --cluster to their cluster in Backstage's Kubernetes plugin.",
    );
  }
  if (!cluster) {
    for (const { name } of stages.filter(isExternal)) {
      guesses.add(
        `${name} shows no release until its deployments are reported. Set --cluster to watch Flux, or send signed events.`,
      );
    }
    return;
  }
  for (const stage of stages) {
    const it = choose(stage, draft);
    stage.object = it && {
      ...it,
      cluster,
      namespace: namespaceOf(it, checkout),
    };
  }
  const objects = stages.flatMap(it => it.object ?? []);
  // Objects with the same name must be in different clusters.
  const names = objects.map(it => `${it.namespace}/${it.name}`);
  if (unique(names).length < names.length) {
    stages.forEach(({ name, object }) => object && (object.cluster = name));
    guesses.add(
      "Each stage has a cluster with its name in Backstage's Kubernetes plugin, because their objects have the same name.",
    );
  }
  for (const object of objects) {
    const grant = { type: 'cluster' as const, cluster: object.cluster };
    if (object.otherRepository) {
      guesses.add(
        `${object.kind}s that name ${object.otherRepository} deploy this repository.`,
      );
    }
    // A grant for this one object is enough, unless the stage syncs a Flux object: that
    // also reconciles its sources and parents.
    if (
      object.kind === 'Application' ||
      !promoted.some(it => it.object === object)
    ) {
      const { namespace, name } = object;
      needs.add({ ...grant, namespace, names: [name] });
      continue;
    }
    for (const namespace of [object.namespace, 'flux-system']) {
      needs.add({ ...grant, namespace, names: ['*'] });
      guesses.add(
        `The grant allows every object in the namespace ${namespace} of ${object.cluster} (\`names: ['*']\`), because a Flux step also reconciles sources and parents. To narrow it, list their names.`,
      );
    }
  }
}

function choose(stage: PipelineStage, draft: Draft) {
  const { name, controllers, fields } = stage;
  const releases = controllers.filter(it => it.kind === 'HelmRelease');
  const choices = releases.length > 0 ? releases : controllers;
  const names = unique(choices.map(it => `${it.kind} ${it.name}`));
  const [controller] = choices;
  const problem = [
    !controller && 'no Application or Flux object was found',
    `${fields[0].manifest?.value.kind}`.startsWith('Application') &&
      'the version is in the Application itself, which another one applies',
    names.length > 1 && `several objects deploy it (${names.join(', ')})`,
    /\{\{|\$\{/.test(`${controller?.namespace}/${controller?.name}`) &&
      `a variable is part of the name or namespace of ${controller.name}`,
  ].find(Boolean);
  if (problem) {
    draft.guesses.add(
      isExternal(stage)
        ? `${name} shows no release, because ${problem}. Set \`argocd\` or \`flux\`, or send signed events.`
        : `A push counts as a deployment in ${name}, because ${problem}. Set \`argocd\` or \`flux\` to wait for the rollout.`,
    );
  }
  return problem ? undefined : controller;
}

const usualNamespace = ({ kind }: Controller) =>
  kind === 'Application' ? 'argocd' : 'flux-system';

function namespaceOf(controller: Controller, { overlays }: Checkout) {
  const fromOverlay = overlays
    .filter(({ manifests }) => manifests.includes(controller.manifest))
    .map(({ kustomization }) => textAt(kustomization.value, 'namespace'))
    .findLast(Boolean);
  return fromOverlay ?? controller.namespace ?? usualNamespace(controller);
}

/** The keys of `promotion` that name a stage's object. */
export function objectKeys({ object }: PipelineStage) {
  if (!object) {
    return {};
  }
  const { cluster, namespace, kind, name } = object;
  const keys = {
    cluster,
    ...(namespace !== usualNamespace(object) && { namespace }),
    ...(kind === 'HelmRelease' && { kind }),
    name,
  };
  return kind === 'Application' ? { argocd: keys } : { flux: keys };
}
