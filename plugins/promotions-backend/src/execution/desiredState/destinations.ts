import {
  Stage,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import {
  DeclarationsOf,
  GIT_STEP,
  PipelineSnapshot,
  repositoryKey,
  withDescribingSteps,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { promotionSteps } from '../../planner/pass/promotions';
import { WritingStep } from '../../database/promotions/versionFields';
import { DeclaredPush, declaredPushes } from './declaredPushes';
import { distinctFields } from './fieldValues';

/** A branch that a stage writes. Without `branch`, it is the default branch. */
export interface Destination {
  target?: string;
  repository: string;
  branch?: string;
  declared: VersionField[];
}

/** Whether a stage pushes to git or, if it is external, names a file there. */
export function hasVersionInGit(stage: Stage): boolean {
  const { steps } = withDescribingSteps(stage).promotion;
  return steps.some(({ uses }) => uses === GIT_STEP.push);
}

/** Lists the pushes of a stage, for any freight that it may receive. */
export function pushesOf(
  runnerOf: DeclarationsOf,
  snapshot: Pick<
    PipelineSnapshot,
    'pipelineId' | 'entityRef' | 'entity' | 'pipeline' | 'freight'
  >,
  stage: Stage,
): DeclaredPush[] {
  const { pipelineId: id, entityRef, entity, pipeline } = snapshot;
  const isRequested = (origin: string) =>
    stage.freight.some(request => request.origin === origin);
  return declaredPushes(
    runnerOf,
    stage,
    promotionSteps(withDescribingSteps(stage)),
    {
      pipeline: { id, name: pipeline.name, entityRef },
      entity,
      freight: snapshot.freight.filter(({ origin }) => isRequested(origin)),
    },
    pipeline.origins
      .filter(({ name }) => isRequested(name))
      .flatMap(({ subscriptions }) => subscriptions)
      .filter(({ uses }) => uses === 'image')
      .map(({ config }) => String(config.repository)),
  );
}

/** Lists the branches in which a stage has, or may have, version fields. */
export function destinationsOf(
  runnerOf: DeclarationsOf,
  snapshot: PipelineSnapshot,
  stage: Stage,
  steps: WritingStep[],
): Destination[] {
  const pushes = pushesOf(runnerOf, snapshot, stage);
  const all = pushes.flatMap(({ target, destination, fields, step }) => {
    // A branch that depends on the version is that of the last push.
    const last = steps.find(
      each => each.target === target && each.index === step && each.record,
    );
    const { repository, branch } = destination ?? last?.record ?? {};
    return repository && (fields.length > 0 || steps.length > 0)
      ? { target, repository, branch, declared: fields }
      : [];
  });
  const byKey = new Map<string, Destination>();
  for (const each of all) {
    const { target, repository, branch } = each;
    const key = JSON.stringify([target, repositoryKey(repository), branch]);
    const earlier = byKey.get(key)?.declared ?? [];
    const declared = distinctFields([...earlier, ...each.declared]);
    byKey.set(key, { ...each, declared });
  }
  return [...byKey.values()];
}
