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
  NamedPlaces,
  pathSegments,
  placesNamed,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { posix } from 'node:path';
import { AccessSubject } from '../../engine/administration/rules';
import { stagesOf } from '../../outbound';
import { findReferencedPart } from '../../outbound/environments/ownership';
import { DeclaredPush, declaredPushes } from '../desiredState/declaredPushes';
import { pushesOf } from '../desiredState/destinations';

const OTHER_WRITES = [GIT_STEP.tag, GIT_STEP.openRequest, GIT_STEP.merge];

/** A file in which a step writes the version. */
interface WrittenFile {
  /** The step changes one of these, such as `kustomization.yaml` or `kustomization.yml`. */
  candidates: string[];
  /**
   * The path to grant or to own. It is the folder if the step names that, because
   * it may then change other files there, such as a chart's lock file.
   */
  path: string;
}

/** A place in git that a stage changes, as far as its document says. */
export interface WrittenPlace {
  repository: string;
  /** Absent for the default branch, and if it is unknown. */
  branch?: string;
  /** Empty if the steps do not name their files. */
  files: WrittenFile[];
  /** Identifies each version field, with its repository and branch. */
  fields: string[];
  /** Whether the stage deploys its version there. */
  isDestination: boolean;
  /** Whether only a task writes it, after the promotion. */
  isTask: boolean;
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
  const known = knownValues(stage, pipeline, entity);
  const named = placesNamed(stage, pipeline);
  const listPlaces = (
    steps: StepDefinition[],
    pushes: DeclaredPush[],
    isTask: boolean,
  ): WrittenPlace[] => {
    const pushed = pushes.flatMap(
      ({ repository, destination, files, fields }) =>
        repository
          ? {
              repository,
              branch: destination?.branch,
              files: files.map(it => toWrittenFile(repository, it, named)),
              fields: fields.map(it =>
                identifyField(repository, destination?.branch, it),
              ),
              isDestination: !isTask || files.length > 0,
              isTask,
            }
          : [],
    );
    const others = steps.some(({ uses }) => OTHER_WRITES.includes(uses))
      ? listOtherRepositories(
          knownSteps(
            { ...stage, promotion: { ...stage.promotion, steps } },
            known,
          ),
        )
      : [];
    return pushed.concat(
      others.map(repository => ({
        repository,
        branch: undefined,
        files: [],
        fields: [],
        isDestination: false,
        isTask,
      })),
    );
  };
  const facts = { pipeline, entity, freight: [] };
  const pushes = stage.external
    ? []
    : pushesOf(runnerOf, { ...subject, freight: [] }, stage);
  return [
    ...listPlaces(stage.promotion.steps, pushes, false),
    ...tasks.flatMap(steps =>
      listPlaces(steps, declaredPushes(runnerOf, stage, steps, facts), true),
    ),
  ];
}

/** @param branch - undefined for the default branch, and if it is unknown */
export function identifyField(
  repository: string,
  branch: string | undefined,
  { path, key }: { path: string; key?: string[] },
): string {
  return JSON.stringify([repositoryKey(repository), branch, path, key]);
}

function toWrittenFile(
  url: string,
  candidates: string[],
  named: NamedPlaces,
): WrittenFile {
  const [file] = candidates;
  const folder = posix.dirname(file);
  const isNamed =
    findReferencedPart({ url, paths: [file] }, named) !== undefined;
  return { candidates, path: isNamed || folder === '.' ? file : folder };
}

/** Lists the repositories in which the steps create tags, or open or merge pull requests. */
function listOtherRepositories(steps: ReturnType<typeof knownSteps>): string[] {
  const known = steps.map(({ step: { uses, target }, config }) => {
    const { path = '', url, repository } = Object(config);
    const folder = pathSegments(String(path)).join('/');
    return { uses, target, folder, url, repository };
  });
  const clones = known.filter(({ uses }) => uses === GIT_STEP.clone);
  return known
    .filter(({ uses }) => OTHER_WRITES.includes(uses))
    .map(
      ({ repository, folder, target }) =>
        repository ??
        clones.find(it => it.folder === folder && it.target === target)?.url,
    )
    .filter(url => typeof url === 'string' && !hasTemplate(url));
}
