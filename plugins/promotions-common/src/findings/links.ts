import { pipelineContext, sourceVariables } from '../expression';
import { attempt } from '../expression/attempt';
import { isWebAddress, renderLinkUrl } from '../expression/linkUrl';
import { FINDINGS } from '../model/findingKinds';
import { refersToFreight } from '../rules/conditions';
import { PipelineSnapshot, Stage } from '../model';
import { StageLink } from '../model/link';
import { Draft } from './Draft';
import { StageFacts } from './stageFacts';

const MAX_LINKS_OF_FINDING = 3;

/** Returns the links to a stage's Argo CD Applications, and its declared links. */
export function stageLinks(
  snapshot: PipelineSnapshot,
  stage: Stage,
): StageLink[] {
  return [
    ...applicationLinks(snapshot, stage),
    ...declaredLinks(snapshot, stage),
  ];
}

function applicationLinks({ conditions }: PipelineSnapshot, { name }: Stage) {
  const all = conditions.flatMap(({ stage, source, target, url = '' }) =>
    stage === name && /^(probe|step):argocd$/.test(source) && isWebAddress(url)
      ? { target, url }
      : [],
  );
  // A step and a condition can watch the same Application.
  const distinct = [...new Map(all.map(it => [it.url, it])).values()];
  return distinct.map(({ target, url }) => {
    const isOnly =
      distinct.filter(it => !target || it.target === target).length === 1;
    const title = isOnly ? 'Argo CD' : `Argo CD: ${url.split('/').at(-1)}`;
    return { title, target, url };
  });
}

function declaredLinks(snapshot: PipelineSnapshot, stage: Stage): StageLink[] {
  const { links = [], targets } = stage;
  const { pipelineId: id, pipeline, entityRef, entity } = snapshot;
  const freight = snapshot.current
    .filter(entry => entry.stage === stage.name)
    .flatMap(it => snapshot.freight.find(f => f.id === it.freight) ?? []);
  return links
    .filter(({ url }) => freight.length > 0 || !refersToFreight({ url }))
    .map(({ url: template, ...rest }) => {
      const link: StageLink = rest;
      const target = targets.find(({ name }) => name === link.target);
      const variables = {
        ...sourceVariables({ freight, stage, target }),
        pipeline: pipelineContext({ id, name: pipeline.name, entityRef }),
        entity,
      };
      link.url = attempt(
        () => renderLinkUrl(template, variables),
        error => (link.error = error),
      );
      return link;
    });
}

/** Selects the links of the targets that a finding is about, and then those of the stage. */
export function linksOf(
  { kind, cause }: Draft,
  { links = [], targets }: StageFacts,
): StageLink[] | undefined {
  if (!FINDINGS[kind].isOnTarget) {
    return undefined;
  }
  const named = [
    ...(cause.conditions ?? []).flatMap(({ target }) => target ?? []),
    ...targets
      .filter(({ state }) => state?.phase === 'Failed' || state?.drift)
      .flatMap(({ name }) => (cause.conditions ? [] : name)),
  ];
  const affected = named.length > 0 ? named : targets.map(({ name }) => name);
  const ofTargets = affected.flatMap(name =>
    links.filter(({ target }) => target === name),
  );
  const selected = [...new Set(ofTargets), ...links.filter(it => !it.target)]
    .filter(({ url }) => url)
    .slice(0, MAX_LINKS_OF_FINDING);
  return selected.length > 0 ? selected : undefined;
}
