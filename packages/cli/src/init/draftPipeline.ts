import { namesProduction, wordsOf } from '../generate/environmentNames';
import { toName } from '../generate/names';
import { Needs } from '../generate/Needs';
import { branchOf, endsInProduction } from './branches';
import { addObjects } from './deployingObject';
import { otherRepositories } from './edits';
import {
  describeMarkers,
  findVersionMarkers,
  isExternal,
} from './externalStages';
import { describeFluxSettings } from './fluxSettings';
import { lastSegment } from './imageValues';
import { Draft, PipelineStage, Request } from './model';
import { addRepositories, pipelineDocument } from './pipeline';
import { addEarlierEnvironment, addProduction } from './production';
import { select } from './select';

/** Finds a component's environments, and describes them as a pipeline. */
export function draftPipeline(request: Request) {
  const { component, checkout, named } = request;
  const { artifact, stages, ...selection } = select(request);
  const draft: Draft = {
    ...request,
    name: toName(component),
    artifact,
    stages: stages.map(stage => {
      const branch = branchOf(stage, checkout);
      const isProduction =
        namesProduction(wordsOf(stage.name)) ||
        (request.production !== false &&
          stage.name === named.at(-1)?.name &&
          endsInProduction(stage.name, branch));
      const markers = findVersionMarkers(stage, artifact, checkout.manifests);
      return { ...stage, branch, markers, isProduction };
    }),
    needs: new Needs(),
    guesses: new Set(),
  };
  const notes = draft.stages.flatMap(it => stageNotes(it, draft));
  [...notesAbout(draft), ...notes].forEach(it => it && draft.guesses.add(it));
  addRepositories(draft);
  addObjects(draft);
  addEarlierEnvironment(draft);
  addProduction(draft);
  return { document: pipelineDocument(draft), draft, ...selection };
}

function notesAbout({ component, artifact, named, stages, checkout }: Draft) {
  const { chart, repository } = artifact;
  const order = [...Map.groupBy(stages, it => `${it.rank}`).values()]
    .map(group => group.map(it => it.name).join(' and '))
    .join(', then ');
  // If markers were found, the stages that Flux writes are already external. So warn of
  // an ImageUpdateAutomation only if no stage has a marker.
  const hasAutomation =
    (!stages.some(isExternal) &&
      checkout.manifests.ofKind('ImageUpdateAutomation', 'fluxcd.io').length) ||
    stages
      .filter(it => !isExternal(it))
      .flatMap(it => it.controllers)
      .some(it => /argocd-image-updater/.test(JSON.stringify(it.manifest)));
  return [
    chart
      ? `${component} is released as the chart ${chart}. To release an image, set --image.`
      : lastSegment(repository) !== component &&
        `The version of ${component} is the tag of ${repository}. To change that, set --image.`,
    named.length === 0 &&
      `The stages are ${order}, judging by their names. To change that, use --stage.`,
    hasAutomation &&
      'Image automation in this repository may write the same versions. Turn it off for these stages, or each of its commits is an outside change.',
  ];
}

function stageNotes(stage: PipelineStage, draft: Draft) {
  const { name, branch } = stage;
  return [
    ...describeMarkers(stage, draft),
    ...describeFluxSettings(stage),
    ...(isExternal(stage) ? [] : describePromotions(stage, draft)),
    branch !== draft.checkout.branch &&
      `${name} is deployed from the branch ${branch}, which is assumed to have the same files.`,
  ];
}

function describePromotions(stage: PipelineStage, { artifact }: Draft) {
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
  ];
}
