import {
  Stage,
  StepDefinition,
  StepVersionField,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import {
  DeclarationsOf,
  DeclaredWrite,
  declaredWrites,
  PromotionFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { parseKey } from '../steps/files/keyPath';
import { keyInFormat } from '../steps/formats/formats';
import { appliesToTarget } from '../appliesToTarget';

/** A `git-push` step, with the version fields that earlier steps name. */
export type DeclaredPush = Omit<DeclaredWrite, 'fields'> & {
  fields: VersionField[];
};

/**
 * Lists the pushes of a stage.
 *
 * @param images - repositories of images that the freight may not have yet
 */
export function declaredPushes(
  runnerOf: DeclarationsOf,
  stage: Stage,
  steps: StepDefinition[],
  { pipeline, entity, freight }: PromotionFacts,
  images: string[] = [],
): DeclaredPush[] {
  const repositories = freight
    .flatMap(({ artifacts }) => artifacts)
    .flatMap(artifact => (artifact.kind === 'image' ? artifact.repository : []))
    .concat(images)
    .map(repository => repository.replace(/^\w+:\/\//, ''));
  return declaredWrites({
    stage,
    steps,
    pipeline,
    entity,
    runnerOf,
    images: [...new Set(repositories)],
  }).map(push => ({ ...push, fields: push.fields.flatMap(parseField) }));
}

/** See `StepContext.declaredPushes`. */
export function pushesForTarget(pushes: DeclaredPush[], target?: string) {
  return pushes
    .filter(appliesToTarget(target))
    .flatMap(({ destination, isProposal, fields }) =>
      destination ? { ...destination, isProposal, fields } : [],
    );
}

function parseField({ key: keyPath, below = [], ...field }: StepVersionField) {
  try {
    const segments = keyInFormat(field.format, parseKey(keyPath));
    const key = [...segments.map(segment => segment.key), ...below];
    return [{ ...field, key }];
  } catch {
    // The step reports an invalid key.
    return [];
  }
}
