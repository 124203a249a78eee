import { EngineSnapshot } from '../../administration/rules';

/** Returns the name of a gate for messages: its ID, or the title of a freeze. */
export function gateName(
  { freezes }: EngineSnapshot,
  stage: string,
  id: string,
): string {
  const freeze = (Object.hasOwn(freezes, stage) ? freezes[stage] : []).find(
    ({ name }) => id === `freeze/${name}`,
  );
  return freeze ? `the freeze "${freeze.title ?? freeze.name}"` : id;
}
