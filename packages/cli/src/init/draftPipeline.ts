import { namesProduction, wordsOf } from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { toName } from '../generate/names';
import { Needs } from '../generate/Needs';
import { endsInProduction } from './branches';
import { Checkout } from './checkout';
import { Artifact, Search } from './chooseArtifact';
import { findControllers } from './controllers';
import { controllersOf, deployingObject, namespaceOf } from './deployingObject';
import { otherRepositories } from './edits';
import { findStages } from './findStages';
import { findOverlays } from './overlays';
import { addRepositories, pipelineDocument, PipelineStage } from './pipeline';
import { addProduction, Protection } from './production';
import { Stage } from './stages';
import { Repository } from './versionFields';

export interface Request extends Protection, Search {
  /** Without a cluster, no stage syncs its controller. `false` also omits the hint. */
  cluster?: string | false;
}

/** Hashes and version tags, to which no promotion can push. */
const PINNED = /^([0-9a-f]{7,64}|v?\d+\.\d+.*)$|^refs\/tags\/|[*{]/;

/** Finds a component's environments, and describes them as a pipeline. */
export function draftPipeline(checkout: Checkout, request: Request) {
  const guesses: string[] = [];
  const guess = (text: string) => guesses.push(text);
  const repository = {
    manifests: checkout.manifests,
    controllers: findControllers(checkout),
    overlays: findOverlays(checkout.manifests),
  };
  const found = findStages(checkout, repository, request, guess);
  const { artifact, stages } = found;
  stages.forEach(stage => doubtsAbout(stage, artifact).forEach(guess));
  if (hasImageAutomation(repository, stages)) {
    guess(
      'Image automation in this repository may write the same versions. Turn it off for these stages, or each of its commits is an outside change.',
    );
  }

  const draft = {
    name: toName(request.component),
    checkout,
    artifact,
    stages: completeStages(stages, checkout, repository, request, guess),
    pullRequest: request.pullRequest,
  };
  const needs = new Needs();
  addRepositories(draft, needs);
  for (const { object } of draft.stages) {
    if (object) {
      const { cluster, namespace, controller } = object;
      const isFlux = controller.kind !== 'Application';
      // A Flux step also reconciles the object's source and its parent.
      for (const name of isFlux ? [namespace, 'flux-system'] : [namespace]) {
        const names = [isFlux ? '*' : controller.name];
        needs.add({ type: 'cluster', cluster, namespace: name, names });
        if (isFlux) {
          guess(
            `The grant allows every object in the namespace ${name} of ${cluster} (\`names: ['*']\`), because a Flux step also reconciles sources and parents. To narrow it, list their names.`,
          );
        }
      }
    }
  }
  addProduction(draft, repository, request, needs, guess);
  const document = pipelineDocument(draft, guess);
  return {
    document,
    needs,
    draft,
    repository,
    found,
    guesses: unique(guesses),
  };
}

function doubtsAbout(stage: Stage, artifact: Artifact): string[] {
  const { name, fields } = stage;
  const [{ path, tag = '', chart, isInherited }] = fields;
  return [
    isInherited &&
      `${name} inherits its version. The first promotion sets it in ${path}.`,
    ...otherRepositories(stage, artifact).map(
      repository =>
        `${name} pulls from ${repository}, so its promotions copy the image there, which needs push access. If that registry is a mirror, remove the \`oci-copy\` step.`,
    ),
    chart &&
      /[<>^~*x ]/.test(tag) &&
      `The first promotion to ${name} replaces the range ${tag} with a fixed version.`,
  ].filter(doubt => typeof doubt === 'string');
}

function hasImageAutomation({ manifests }: Repository, stages: Stage[]) {
  return (
    manifests.ofKind('ImageUpdateAutomation', 'fluxcd.io').length > 0 ||
    stages
      .flatMap(({ controllers }) => controllers)
      .some(({ manifest }) =>
        JSON.stringify(manifest.value).includes('argocd-image-updater'),
      )
  );
}

/** Adds each stage's branch and controller, and marks production. */
function completeStages(
  stages: Stage[],
  checkout: Checkout,
  repository: Repository,
  { cluster, stages: named }: Request,
  guess: (text: string) => void,
): PipelineStage[] {
  const controllers = cluster ? controllersOf(stages, guess) : [];
  if (cluster === undefined && stages.some(it => it.controllers.length > 0)) {
    guess(
      "A push counts as a deployment. To sync Argo CD or Flux and wait for the rollout, set --cluster to their cluster in Backstage's Kubernetes plugin.",
    );
  }
  const places = controllers.flatMap(it =>
    it ? [`${namespaceOf(it, repository)}/${it.name}`] : [],
  );
  // Objects with the same name must be in different clusters.
  const isOneCluster = unique(places).length === places.length;
  if (!isOneCluster) {
    guess(
      "Each stage has a cluster with its name in Backstage's Kubernetes plugin, because their objects have the same name.",
    );
  }
  return stages.map((stage, index) => {
    const controller = controllers[index];
    const revision = stage.controllers.find(it => it.revision)?.revision;
    const branch =
      revision && !PINNED.test(revision) ? revision : checkout.branch;
    if (revision && revision !== checkout.branch) {
      guess(
        branch === revision
          ? `${stage.name} is deployed from the branch ${branch}, which is assumed to have the same files.`
          : `${stage.name} is deployed from ${revision}, so a commit to ${branch} does not reach it until you change that revision.`,
      );
    }
    return {
      ...stage,
      branch,
      object:
        controller &&
        deployingObject(
          controller,
          isOneCluster && cluster ? cluster : stage.name,
          namespaceOf(controller, repository),
        ),
      isProduction:
        namesProduction(wordsOf(stage.name)) ||
        (stage.name === named.at(-1)?.name &&
          endsInProduction(stage.name, branch)),
    };
  });
}
