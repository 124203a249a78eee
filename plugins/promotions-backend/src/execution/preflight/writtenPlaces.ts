import {
  Stage,
  StepDefinition,
} from '@promotions/backstage-plugin-promotions-common';
import {
  DeclarationsOf,
  GIT_STEP,
  hasTemplate,
  knownSteps,
  knownValues,
  pathSegments,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { AccessSubject } from '../../engine/administration/rules';
import { stagesOf } from '../../outbound';
import { declaredPushes } from '../desiredState/declaredPushes';
import { pushesOf } from '../desiredState/destinations';

/** A place in git that a stage changes, as far as its document says. */
export interface WrittenPlace {
  repository: string;
  /** Absent for the default branch, and if it is unknown. */
  branch?: string;
  /** See `DeclaredWrite.files`. Empty if the steps do not name their files. */
  files: string[][];
  /** Whether the stage's promotions push their version there. */
  isDestination: boolean;
}

/** Lists the places that the promotions and the tasks of a stage change. */
export function listWrittenPlaces(
  runnerOf: DeclarationsOf,
  subject: AccessSubject,
  stage: Stage,
): WrittenPlace[] {
  const { entity } = subject;
  const { pipeline } = stagesOf(subject);
  const tasks = [
    ...(stage.verification?.tasks ?? []),
    ...(stage.promotionTasks ?? []),
  ].map(({ steps }) => steps);
  const ofPromotion = stage.external
    ? []
    : pushesOf(runnerOf, { ...subject, freight: [] }, stage);
  const ofTasks = tasks.flatMap(steps =>
    declaredPushes(runnerOf, stage, steps, { pipeline, entity, freight: [] }),
  );
  const resolve = (steps: StepDefinition[]) =>
    knownSteps(
      { ...stage, promotion: { ...stage.promotion, steps } },
      knownValues(stage, pipeline, entity),
    );
  return [
    ...[...ofPromotion, ...ofTasks].flatMap(push =>
      push.destination
        ? {
            ...push.destination,
            files: push.files,
            isDestination: ofPromotion.includes(push),
          }
        : [],
    ),
    ...[stage.promotion.steps, ...tasks]
      .filter(steps => steps.some(({ uses }) => WRITING_STEPS.includes(uses)))
      .flatMap(steps => listChangedRepositories(resolve(steps)))
      .map(repository => ({ repository, files: [], isDestination: false })),
  ];
}

const WRITING_STEPS = [
  GIT_STEP.push,
  GIT_STEP.tag,
  GIT_STEP.openRequest,
  GIT_STEP.merge,
];

/**
 * Also finds tags, pull requests without a push, and pushes to a branch whose
 * name depends on the version.
 */
function listChangedRepositories(
  steps: ReturnType<typeof knownSteps>,
): string[] {
  const known = steps.map(({ step: { uses, target }, config }) => {
    const { path = '', url, repository } = Object(config);
    const folder = pathSegments(String(path)).join('/');
    return { uses, target, folder, url, repository };
  });
  const clones = known.filter(({ uses }) => uses === GIT_STEP.clone);
  return known
    .filter(({ uses }) => WRITING_STEPS.includes(uses))
    .map(
      ({ repository, folder, target }) =>
        repository ??
        clones.find(it => it.folder === folder && it.target === target)?.url,
    )
    .filter(url => typeof url === 'string' && !hasTemplate(url));
}
