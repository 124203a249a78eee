import {
  Board,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';

/** Finds a stage by its name, or else by a former name, as in an old link. */
export function findStage(
  { stages }: Board,
  name: string,
): BoardStage | undefined {
  return (
    stages.find(it => it.name === name) ??
    stages.find(it => it.formerNames?.includes(name))
  );
}
