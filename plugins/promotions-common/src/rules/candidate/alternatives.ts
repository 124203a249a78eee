import type { SnapshotIndex } from '../lookup/SnapshotIndex';
import { compareFreight, isAlternative } from '../../versions';
import { Freight, FreightRequest, Stage } from '../../model';
import { own } from '../../lib/own';
import type { Choice } from './choose';
import type { Selection } from './Selection';
import { upToDate } from './whyNot';

/**
 * Whether following an upstream stage would replace a version of an alternative
 * origin with an older one, such as a hotfix with the release that it patches.
 */
export function undoesAlternative(
  freight: Freight,
  current: Freight | undefined,
): boolean {
  return (
    current !== undefined &&
    current.via !== freight.via &&
    compareFreight(freight, current) > 0
  );
}

/**
 * Returns a test for the releases that the stage's current hotfix has replaced,
 * even if they sort above it. A stage that passes the hotfix on may only be
 * testing it, so it can resume a newer release.
 */
export function replacedByHotfix(
  index: SnapshotIndex,
  { name }: Stage,
  origin: string,
): (freight: Freight) => boolean {
  const { pipeline } = index.snapshot;
  const current = index.currentFreight(name, origin);
  const isEndOfRoute =
    current !== undefined &&
    isAlternative(pipeline, current) &&
    !pipeline.stages
      .flatMap(stage => stage.freight)
      .some(it => it.via === current.via && it.sources.stages.includes(name));
  const replaced = (isEndOfRoute ? index.newestFirst(origin) : []).find(
    ({ via, status }) =>
      via === undefined &&
      own(status.verifiedIn, name) &&
      !own(status.rolledBackFrom ?? {}, name),
  );
  return freight =>
    replaced !== undefined &&
    freight.via === undefined &&
    compareFreight(freight, replaced) >= 0;
}

/** The choice of one of the requests for an origin. */
interface RequestChoice {
  request: FreightRequest;
  choice: Choice;
}

/**
 * Picks the newest of the choices that the requests for one origin made. If
 * none is newer than the current freight, the stage may follow its upstream back.
 */
export function bestChoice(
  selection: Selection,
  origin: string,
  all: RequestChoice[],
): Choice {
  const current = selection.current(origin);
  const isReplaced = replacedByHotfix(selection.index, selection.stage, origin);
  const choices = all.map(({ choice }) =>
    current &&
    choice.freight &&
    (compareFreight(choice.freight, current) > 0 || isReplaced(choice.freight))
      ? {
          freight: current,
          message: upToDate(selection.index.snapshot, selection.stage, current),
        }
      : choice,
  );
  const [newest] = choices
    .flatMap(({ freight }) => freight ?? [])
    .sort(compareFreight);
  const best = choices.find(({ freight }) => freight === newest) ?? choices[0];
  if (!current || newest !== current) {
    return best;
  }
  // The first request explains best what the stage is waiting for.
  return stepBack(all, current) ?? (choices[0].freight ? best : choices[0]);
}

/**
 * Only the request that brought the current freight can go back, and not while
 * another upstream runs that freight, or the stage would alternate between both.
 */
function stepBack(all: RequestChoice[], current: Freight): Choice | undefined {
  const following = all.filter(
    ({ request }) => request.sources.selection === 'MatchUpstream',
  );
  return following.some(({ choice }) => choice.freight === current)
    ? undefined
    : following.find(
        ({ request, choice }) => request.via === current.via && choice.freight,
      )?.choice;
}
