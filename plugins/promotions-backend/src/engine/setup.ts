import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { isDeepStrictEqual } from 'node:util';
import { EngineSnapshot } from './administration/rules';

/** Finds and stores the reasons why promotions would fail. See `SetupChecker`. */
export interface SetupChecks {
  problemsOf(snapshot: EngineSnapshot): EngineSnapshot['setupProblems'];
  check(
    snapshot: EngineSnapshot,
    stages: readonly Stage[],
    options?: { again?: boolean },
  ): Promise<void>;
  refresh(snapshot: EngineSnapshot, stages: readonly Stage[]): void;
}

/**
 * Checks the setup of the named stages, which can take requests to their clusters.
 * Returns the same snapshot if that reveals nothing new.
 */
export async function withSetupChecked(
  setup: SetupChecks | undefined,
  snapshot: EngineSnapshot,
  names: string[],
  options?: { again?: boolean },
): Promise<EngineSnapshot> {
  if (!setup || snapshot.archivedAt) {
    return snapshot;
  }
  const stages = snapshot.pipeline.stages.filter(it => names.includes(it.name));
  await setup.check(snapshot, stages, options);
  const setupProblems = setup.problemsOf(snapshot);
  return isDeepStrictEqual(setupProblems, snapshot.setupProblems)
    ? snapshot
    : { ...snapshot, setupProblems };
}

/**
 * Adds the setup checks of all stages, for display. Expired results are
 * refreshed in the background.
 */
export function withSetupShown(
  setup: SetupChecks | undefined,
  snapshot: EngineSnapshot,
): Promise<EngineSnapshot> {
  const stages = snapshot.archivedAt ? [] : snapshot.pipeline.stages;
  setup?.refresh(snapshot, stages);
  return withSetupChecked(
    setup,
    snapshot,
    stages.map(({ name }) => name),
  );
}

/** Lists the stages in which a result of the setup check can change a pass. */
export function listActiveStages(
  before: EngineSnapshot,
  after: EngineSnapshot,
): string[] {
  const wasRunning = (id: string) =>
    before.promotions.some(it => it.id === id && it.phase === 'Running');
  return [
    ...after.promotions.filter(
      ({ id, phase, rollback }) =>
        !rollback &&
        (phase === 'Pending' || (phase === 'Running' && !wasRunning(id))),
    ),
    ...after.waits,
    ...(before.incidents ?? []),
  ].flatMap(({ stage }) => stage ?? []);
}
