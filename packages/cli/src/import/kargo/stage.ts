import type { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { Resource } from '../Format';
import { translateVerification } from './analysis';
import { ProjectContext, StageContext } from './context';
import { Request } from './requestedFreight';
import { translatePromotion } from './steps';
import { reportShard } from './warehouse';

export const DESCRIPTION = 'kargo.akuity.io/description';
const COLOR = 'kargo.akuity.io/color';

/** Labels that tools add to the resources that they manage. */
const TOOL_LABEL =
  /(^|\.)(akuity\.io|argoproj\.io|fluxcd\.io|helm\.sh|kubernetes\.io)\//;

/** @param previous - Kargo's name of the stage before this one in the document */
export function translateStage(
  resource: Resource,
  requests: Request[],
  previous: string | undefined,
  project: ProjectContext,
): StageDocument {
  const spec = resource.node.get('spec');
  const labels = Object.entries(resource.labels).filter(
    ([key]) => !TOOL_LABEL.test(key),
  );
  const stage: StageDocument = {
    name: project.stageNames.get(resource.name) ?? resource.name,
    description: resource.annotations[DESCRIPTION],
    labels: labels.length > 0 ? Object.fromEntries(labels) : undefined,
    freight: isDefault(requests, previous, project)
      ? undefined
      : requests.map(request => toFreight(request, project)),
  };
  reportShard(spec);
  spec
    .get('targets')
    .untranslated(
      'Targets are not imported, so the steps run once. Add `targets` to the stage.',
    );
  const context: StageContext = {
    project,
    resource,
    stage,
    // If none of the stage's freight requests could be translated, offer all
    // subscriptions, so that its steps can still be translated.
    subscriptions: project.subscriptions.filter(
      ({ warehouse }) =>
        requests.length === 0 ||
        requests.some(request => request.warehouse === warehouse),
    ),
  };
  translatePromotion(context);

  const { promotionTemplate, promotionMechanisms } = Object(spec.peek());
  const deploys =
    promotionTemplate?.spec?.steps?.length > 0 || promotionMechanisms;
  if (deploys) {
    translateVerification(context);
  } else {
    spec
      .get('verification')
      .omitted(
        'A stage without steps is never verified, as in Kargo, so its verification is left out.',
      );
  }
  if (
    deploys &&
    !stage.promotion?.strategy &&
    !stage.promotion?.steps?.length
  ) {
    // Without steps and targets, freight would pass through unchecked.
    stage.targets ??= [{ name: stage.name }];
  }
  return stage;
}

/** Reports the colors of all stages as one finding. */
export function reportColors(stages: Resource[]): void {
  stages
    .find(stage => stage.annotations[COLOR])
    ?.node.get('metadata', 'annotations', COLOR)
    .changedOnce(
      'Stage colors are not imported: pages use color only for status.',
    );
}

/** Whether the stage takes every origin from the previous stage, or directly if it is the first. */
function isDefault(
  requests: Request[],
  previous: string | undefined,
  project: ProjectContext,
): boolean {
  return (
    requests.length > 0 &&
    requests.length === project.originNames.size &&
    requests.every(
      ({ direct, upstreams, options }) =>
        direct === (previous === undefined) &&
        upstreams.map(({ name }) => name).join() === (previous ?? '') &&
        !Object.values(options).some(Boolean),
    )
  );
}

function toFreight(
  { warehouse, direct, upstreams, options }: Request,
  { originNames, stageNames }: ProjectContext,
) {
  const stages = [
    ...new Set(upstreams.map(({ name }) => stageNames.get(name) ?? name)),
  ];
  return {
    origin: originNames.get(warehouse) ?? warehouse,
    sources: {
      direct: direct || undefined,
      // The options apply only to upstream stages.
      ...(stages.length > 0 && { stages, ...options }),
    },
  };
}
