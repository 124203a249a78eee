import { compareFreight } from '../../versions';
import { FreightRequest, FreightWithStatus, Freight } from '../../model';
import { Selection } from './Selection';
import { upToDate } from './whyNot';
import { replacedByHotfix } from './alternatives';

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
 * Returns the choice that follows an upstream stage back to older freight. Only the request
 * that brought the current freight can do so, and only if no other followed upstream still runs
 * that freight. Otherwise, the stage would alternate between the two versions.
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

/** The freight that a policy would promote, or why there is none. */
export interface Choice {
  freight?: FreightWithStatus;
  /** Describes the choice, or why there is none. */
  message: string;
}
