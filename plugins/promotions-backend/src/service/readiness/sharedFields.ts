import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  fieldId,
  isSameBranch,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { DeclaredPush } from '../../execution/desiredState/declaredPushes';

/** Describes the other stages that have their version in a field that this stage writes. */
export function describeSharedFields(
  stage: Stage,
  all: Stage[],
  listPushes: (stage: Stage) => DeclaredPush[],
): string[] {
  const own = listFields(listPushes(stage));
  return all
    .filter(other => other.name !== stage.name)
    .flatMap(other =>
      listFields(listPushes(other))
        .filter(field =>
          own.some(it => it.id === field.id && isSameBranch(it, field)),
        )
        .map(
          ({ path }) =>
            `${other.name} has its version in the same key of ${path}, so a promotion to one of these stages also changes the other. Give each stage its own file.`,
        ),
    );
}

function listFields(pushes: DeclaredPush[]) {
  return pushes.flatMap(({ destination, fields }) =>
    destination
      ? fields.map(it => ({ ...destination, id: fieldId(it), path: it.path }))
      : [],
  );
}
