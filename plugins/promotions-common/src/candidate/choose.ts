import { freightVersion, freightVersions, originName } from '../freight';
import { FreightRequest, FreightWithStatus } from '../model';
import { Selection } from './Selection';
import { openRequirement, upToDate, whyNot } from './whyNot';

/** The freight that a policy would promote, or why there is none. */
export interface Choice {
  freight?: FreightWithStatus;
  /** One sentence: what it is, or why there is none. */
  message: string;
}

/**
 * The candidate of one request, whatever may keep it from being promoted.
 */
export function chooseFreight(
  selection: Selection,
  request: FreightRequest,
): Choice {
  return request.sources.selection === 'MatchUpstream'
    ? matchUpstream(selection, request)
    : newestFreight(selection, request.origin);
}

/**
 * The newest eligible freight, never older than what the stage runs. Freight
 * that other stages have rolled back is skipped. Freight that this stage has
 * rolled back remains the choice, so that no older version takes its place.
 */
function newestFreight(selection: Selection, origin: string): Choice {
  const { index, stage } = selection;
  const current = selection.current(origin);
  const [latest] = selection.newer(origin);
  const newer = selection.newer(origin).filter(freight => {
    const rollbacks = index.rollbacks(freight);
    return (
      rollbacks.length === 0 ||
      rollbacks.some(each => each.stage === stage.name)
    );
  });
  if (latest && newer.length === 0) {
    return { freight: current, message: selection.whySuspect(latest) ?? '' };
  }
  for (const freight of newer) {
    if (selection.eligible(freight)) {
      return {
        freight,
        message: `${freightVersion(
          freight,
        )} is the newest version of ${originName(origin)} that may enter ${
          stage.name
        }.`,
      };
    }
  }
  const [newest] = newer;
  if (!current) {
    return {
      message: newest
        ? whyNot(freightVersion(newest), selection.decide(newest))
        : `There is no version of ${originName(origin)} yet.`,
    };
  }
  if (newest === undefined) {
    return { freight: current, message: upToDate(current, stage) };
  }
  const [running, next] = freightVersions([current, newest]);
  const why = whyNot(next, selection.decide(newest));
  return selection.eligible(current)
    ? {
        freight: current,
        message: `${running} is current in ${stage.name} already. ${why}`,
      }
    : { message: why };
}

/** What the one upstream runs now, older than the stage's own or not. */
function matchUpstream(
  selection: Selection,
  { origin, sources }: FreightRequest,
): Choice {
  const { stage } = selection;
  const [upstream, ...others] = new Set(sources.stages);
  if (upstream === undefined || others.length > 0) {
    return {
      message: `${stage.name} follows its upstream stage, but does not have exactly one.`,
    };
  }
  const name = selection.upstreamName(upstream);
  const freight = selection.runs(upstream, origin);
  if (!freight) {
    return {
      message: `There is no version of ${originName(origin)} in ${name}.`,
    };
  }
  const version = freightVersion(freight);
  const message = `${version} is current in ${name}`;
  if (freight.id === selection.current(origin)?.id) {
    return {
      freight,
      message: `${version} is current in ${stage.name}, as in ${name}.`,
    };
  }
  return selection.eligible(freight)
    ? { freight, message: `${message}.` }
    : {
        message: `${message}, but may not enter ${
          stage.name
        } now. ${openRequirement(selection.decide(freight))}`,
      };
}
